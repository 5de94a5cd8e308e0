package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.PackageDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("R16")
@EnabledOnOs(OS.LINUX)
class PreviousSupervisorsIT {
    @TempDir
    Path directory;

    private final AtomicLong nanos = new AtomicLong();
    private final Threads threads = new Threads("n1", nanos::get);
    private Process shell;

    /** Starts a shell with the arguments of a supervisor on a host without busybox, one of which is empty. */
    private void startShell(Path argument) throws IOException {
        shell = new ProcessBuilder("bash", "-c", "echo; read -r line", "awa-packages of n1", "", argument.toString())
                .start();
        assertEquals('\n', shell.getInputStream().read());
        Files.writeString(directory.resolve("pid"), Long.toString(shell.pid()));
    }

    @AfterEach
    void close() {
        shell.destroyForcibly();
        threads.close();
    }

    private static boolean waits(PreviousSupervisors previous) {
        previous.update(List.of(PackageDefinition.DEFAULT));
        return previous.isAnyRunning();
    }

    @Test
    void waitsForTheFormerSupervisorButNotForItsOwn() throws Exception {
        startShell(directory);
        var previous = new PreviousSupervisors(threads, List.of(directory));
        assertTrue(waits(previous));

        shell.destroyForcibly().waitFor();
        startShell(directory);

        assertFalse(waits(previous));
    }

    @Test
    void ignoresAnotherProcessWithThatId() throws IOException {
        startShell(directory.resolve("other"));

        assertFalse(waits(new PreviousSupervisors(threads, List.of(directory))));
    }

    @Test
    void givesUpOnASupervisorThatHangs() throws IOException {
        startShell(directory);
        var previous = new PreviousSupervisors(threads, List.of(directory));

        nanos.set(Duration.ofSeconds(160).toNanos());
        assertTrue(waits(previous));
        nanos.incrementAndGet();
        assertFalse(waits(previous));
    }
}
