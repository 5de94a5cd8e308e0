package io.arewealive.core.alerts.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAlertsTest {

    private static ObservedProblems at(long second, Problem... problems) {
        return new ObservedProblems(
                List.of(problems), Duration.ofSeconds(5), second * 1_000_000_000, Instant.ofEpochSecond(second));
    }

    @ParameterizedTest
    @CsvSource({"HOOK_NOT_STOPPED, 1", "HOOK_FAILED, 0"})
    void onlyAProblemWithoutHoldIsReportedAfterItHasEndedWithoutAQuorum(ProblemCode code, int reports) {
        var alerts = new OwnAlerts();
        alerts.cannotStore(at(0, new Problem(code, Severity.CRITICAL, "driver vip", "it fails", "stop it")));
        alerts.cannotStore(at(1));

        List<Report> stored = alerts.step(at(60), List.of());
        assertEquals(reports, stored.size());

        alerts.step(at(61), stored);
        assertEquals(List.of(), alerts.step(at(100), stored));
    }
}
