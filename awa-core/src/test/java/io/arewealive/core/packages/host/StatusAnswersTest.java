package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.time.Duration;
import java.time.Instant;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("R16")
class StatusAnswersTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # outcome, code, of a script,  of an agent
            DONE,      0,    Running,      Running
            FAILED,    1,    Stopped,      Failed
            FAILED,    2,    Degraded,     NotInstalled
            FAILED,    3,    Failed,       NotInstalled
            FAILED,    4,    Failed,       NotInstalled
            FAILED,    5,    Failed,       NotInstalled
            FAILED,    6,    Failed,       NotInstalled
            FAILED,    7,    Failed,       Stopped
            FAILED,    8,    Failed,       Failed
            FAILED,    9,    Failed,       Failed
            FAILED,    126,  NotInstalled, NotInstalled
            FAILED,    127,  NotInstalled, NotInstalled
            FAILED,    137,  Failed,       Failed
            FAILED,    190,  Failed,       Degraded
            TIMED_OUT, ,     TimedOut,     TimedOut
            LEFT_OVER, ,     TimedOut,     TimedOut
            NOT_BEGUN, ,     Unknown,      Unknown
            """)
    void everyEndOfACommandHasItsState(ExecutionOutcome outcome, Long code, String ofScript, String ofAgent) {
        var call = new Execution(
                0,
                "status",
                Instant.EPOCH,
                Duration.ZERO,
                outcome,
                code == null ? OptionalLong.empty() : OptionalLong.of(code),
                "",
                "");
        assertEquals(ofScript, StatusAnswers.ofScript(call, "").getClass().getSimpleName());
        assertEquals(ofAgent, StatusAnswers.ofAgent(call, "").getClass().getSimpleName());
    }
}
