package io.arewealive.core.alerts.rules;

import static io.arewealive.testkit.Statuses.NOON;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutageReportTest {
    private static final Event GAP = event(
            2, NOON, EventType.QUORUM, Map.of("from", NOON.minusSeconds(55).toString(), "to", NOON.toString()));

    @Test
    void reportsTheWholePeriodWithoutALeader() {
        assertEquals("all nodes were down for up to 55s", lengthOfOutage(List.of(GAP)));
    }

    @Test
    void outageBeginsAfterTheLastEventOfThePreviousLeader() {
        Event last = event(1, NOON.minusSeconds(35), EventType.LEADERSHIP, Map.of());

        assertEquals("all nodes were down for up to 35s", lengthOfOutage(List.of(last, GAP)));
    }

    private static String lengthOfOutage(List<Event> events) {
        ClusterStatus status = Statuses.cluster(List.of());
        var report = new OutageReport(true, 0);
        var unused = report.find(status, events, Duration.ofSeconds(2).toNanos(), NOON);
        Problem problem = report.find(status, events, Duration.ofSeconds(6).toNanos(), NOON.plusSeconds(4))
                .orElseThrow();
        return problem.message().substring(0, problem.message().indexOf(';'));
    }

    private static Event event(long number, Instant time, EventType type, Map<String, String> details) {
        return new Event(EventStream.CLUSTER, number, time, type, Severity.INFO, "cluster", "", details);
    }
}
