package io.arewealive.core.process;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.node.LogLines;
import io.arewealive.core.process.guard.OneShell;
import io.arewealive.core.process.guard.ShellFinder;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell that kills the programs of a node after its end, with real processes. To the shell, a closed pipe means that the node has ended. */
@Tag("C9")
@Timeout(300)
@EnabledOnOs(OS.LINUX)
class OrphanReaperIT {

    private static final String SLEEP = "sleep 97561";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final List<Process> started = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void endAll() {
        sleeping().forEach(ProcessHandle::destroyForcibly);
        started.forEach(Process::destroyForcibly);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "busybox"})
    void killsRegisteredProgramsWithDescendantsAndKeepsOthers(String shell) throws Exception {
        var reaper = new OrphanReaper("s", OneShell.in(directory, shell, "grep", "cut", "cat", "rmdir"));
        String finished = startProgram(reaper, SLEEP);
        reaper.unregister(finished);
        for (String script : List.of(
                SLEEP,
                "trap '' TERM HUP INT; " + SLEEP + "; " + SLEEP,
                "(" + SLEEP + " &); setsid " + SLEEP + " & wait",
                "env -i " + SLEEP + " & wait")) {
            String unused = startProgram(reaper, script);
        }
        await().atMost(MINUTE).until(() -> sleeping().size() == 6);

        reaper.close();

        await().atMost(MINUTE).until(() -> sleeping().size() == 1);
        await().atMost(MINUTE).until(() -> shell().isEmpty());
        assertEquals(1, sleeping().size());
        assertTrue(started.get(0).isAlive());
    }

    @ParameterizedTest
    @ValueSource(strings = {"KILL", "STOP"})
    void replacesKilledOrHangingShellWithoutSideEffects(String signal) throws Exception {
        var reaper = new OrphanReaper("s", ShellFinder.ofDefaultPath());
        String kept = startProgram(reaper, SLEEP);
        await().atMost(MINUTE)
                .until(() -> shell().isPresent()); // the process may not have replaced itself with the shell yet
        ProcessHandle first = shell().orElseThrow();
        assertTrue(Processes.signal(first.pid(), signal));

        for (int i = 0; i < 200 && first.isAlive(); i++) { // a hanging shell is noticed when its pipe is full
            String id = UUID.randomUUID().toString();
            reaper.register(id);
            reaper.unregister(id);
        }
        reaper.register(UUID.randomUUID().toString());

        await().atMost(MINUTE)
                .until(() -> shell().filter(each -> !each.equals(first)).isPresent());
        assertEquals(1, sleeping().size(), kept);
        reaper.close();
        await().atMost(MINUTE).until(() -> sleeping().isEmpty() && shell().isEmpty());
    }

    @Test
    void logsMissingShellOnce() throws Exception {
        try (var lines = new LogLines("node=bare no helper shell watches this process")) {
            var reaper = new OrphanReaper("bare", new ShellFinder("/nowhere"));
            for (String id : IntStream.range(0, 5).mapToObj(Integer::toString).toList()) {
                reaper.register(id);
                reaper.unregister(id);
            }
            reaper.close();

            await().atMost(MINUTE).until(() -> lines.count() > 0);
            assertEquals(1, lines.count());
        }
    }

    private String startProgram(OrphanReaper reaper, String script) throws IOException, InterruptedException {
        String id = UUID.randomUUID().toString();
        reaper.register(id);
        var program = new ProcessBuilder("setsid", "sh", "-c", script);
        program.environment().put(ProgramRunner.RUN_ID_VARIABLE, id);
        started.add(program.start());
        return id;
    }

    private static Optional<ProcessHandle> shell() {
        return ProcessHandle.current()
                .children()
                .filter(each -> each.info().commandLine().orElse("").contains("awa-reaper of s"))
                .findFirst();
    }

    private static List<ProcessHandle> sleeping() {
        return ProcessHandle.allProcesses()
                .filter(each -> each.info().commandLine().orElse("").endsWith(SLEEP))
                .filter(each -> !each.info().commandLine().orElse("").contains("-c"))
                .toList();
    }
}
