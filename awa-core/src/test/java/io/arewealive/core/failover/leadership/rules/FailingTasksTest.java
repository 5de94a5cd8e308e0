package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the candidate record shows that a failure of the task has settled. */
class FailingTasksTest extends TenureFixture {

    @ParameterizedTest
    @CsvSource({"0, 60", "40, 60", "100, 150", "300, 450", "600, 60"})
    void failureSettlesWhenTheNextRunHasHadTimeToFailAgain(int ranSeconds, int testSeconds) {
        int pauseSeconds = 5;
        until(1);
        rules.taskFailed(TASK, "broken", Duration.ofSeconds(ranSeconds), Duration.ofSeconds(pauseSeconds), nanos);
        until(2);
        rules.stopped(TASK, 1, nanos);

        until(1 + pauseSeconds + testSeconds);
        assertFalse(state().candidates().get(0).isFailureSettled());

        until(2 + pauseSeconds + testSeconds);
        assertTrue(state().candidates().get(0).isFailureSettled());
    }
}
