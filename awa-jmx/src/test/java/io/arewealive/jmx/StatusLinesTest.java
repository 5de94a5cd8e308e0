package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.jmx.shape.StatusView;
import io.arewealive.status.Section;
import io.arewealive.testkit.fake.FakeAwa;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusLinesTest {

    private static final StatusView VIEW = new StatusView(FakeAwa.threeNodes().status());

    @Test
    void equalsOutputOfAwaStatus() {
        assertEquals(
                List.of(
                        "Cluster demo: 1 of 3 online, leader web-1, master web-1, table version 3;",
                        "  seen by web-1 at 2026-01-02T12:00:00Z",
                        "Name   Host       Port  Status   Role    Table version   Since                 Reason",
                        "web-1  127.0.0.1  7800  Online   leader  3               2026-01-02T11:59:00Z",
                        "web-2  127.0.0.1  7801  Suspect  voter   2, behind by 1  2026-01-02T11:59:00Z  silent for 3.1 s",
                        "web-3  127.0.0.1  7802  Unknown  none    -               2026-01-02T11:59:00Z",
                        "Zones: east (web-1)",
                        "WARNING web-2: silent for 3.1 s [node-suspect]",
                        "  -> look whether its process is paused"),
                VIEW.lines());
    }

    @Test
    void printsLeadershipsAsTable() {
        assertEquals(
                List.of(
                        "Name    Leader  Token  Since                 Candidates",
                        "master  web-1   17     2026-01-02T12:00:00Z  web-1, web-2",
                        "report  -       -      -                     web-3"),
                VIEW.of(Section.LEADERSHIPS).lines());
    }

    @Test
    void printsProblemWithRemedyInOneLine() {
        assertEquals(
                List.of("warning  web-2: silent for 3.1 s; look whether its process is paused"), VIEW.problemLines());
    }
}
