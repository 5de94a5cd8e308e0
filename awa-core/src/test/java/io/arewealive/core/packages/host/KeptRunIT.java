package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.settings.ExecSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledOnOs(OS.LINUX)
class KeptRunIT {
    @ParameterizedTest
    @CsvSource({
        "echo degraded; exit 1, 60000, false",
        "echo stopping; exit 1, 60000, true",
        "exec tail -f /dev/null, 100, true"
    })
    void packageIsKeptOnlyIfSystemdHasAnswered(String script, long millis, boolean mayBeStopping)
            throws InterruptedException {
        var threads = new Threads("n1", System::nanoTime);
        try (var runner = new ProgramRunner(threads, System::nanoTime)) {
            var exec = new NodeExec(threads, ExecSettings.NOTHING, runner, InstantSource.system());

            assertEquals(
                    mayBeStopping,
                    KeptRun.mayHostBeStopping(
                            exec, ProgramCall.of(List.of("sh", "-c", script), Duration.ofMillis(millis))));
        }
    }
}
