package io.arewealive.core.consensus.machine.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.state.EventLog;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageCrashesTest {
    @ParameterizedTest
    @CsvSource({
        "running failing failed, 3, running, 599, 1",
        "running failing failed, 3, running, 600, 0",
        "running failing failed, 2, running, 1, 0",
        "running failing failed, 3, halted, 1, 0",
        "starting failing failed, 3, running, 1, 0",
        "running halting halted, 3, running, 1, 0"
    })
    void warnsOfThreeRecentCrashesOfARunningPackage(String cycle, int times, String last, int second, int problems) {
        var events = new EventLog(EventStream.CLUSTER, 0);
        for (String state : ((cycle + " ").repeat(times) + last).split(" ", -1)) {
            events.add(0, EventType.PACKAGE, Severity.INFO, "db", "db is " + state, Map.of("state", state));
        }
        List<Problem> found = new ArrayList<>();

        new PackageCrashes().addTo(found, events, Instant.ofEpochSecond(second));

        assertEquals(problems, found.size());
    }
}
