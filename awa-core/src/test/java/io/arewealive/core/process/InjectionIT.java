package io.arewealive.core.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.hook.ScriptDriver;
import io.arewealive.core.failover.hook.ScriptDriver.Script;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import io.arewealive.exec.NamedCommand;
import io.arewealive.failover.Takeover;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Names, paths and values are never interpreted as code, and the node runs only what it allows. */
@EnabledOnOs(OS.LINUX)
class InjectionIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final String PRINT = "printf '%s|' \"$1\" \"$AWA_NODE\" \"$AWA_BEFORE\" \"$MY_VAR\"";

    private final Threads threads = new Threads("n1", System::nanoTime);
    private final ProgramRunner runner = new ProgramRunner(threads, System::nanoTime);
    private final NodeExec exec = new NodeExec(
            threads,
            new ExecSettings(
                    ExecMode.NAMED,
                    List.of(new NamedCommand(
                            "x", List.of("/usr/bin/touch", "ran"), Optional.empty(), Duration.ofMinutes(1)))),
            runner,
            InstantSource.system());

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        runner.close();
        threads.close();
    }

    @ParameterizedTest
    @MethodSource("io.arewealive.core.process.Hostile#texts")
    void rejectsUnknownCommandIds(String text) {
        assertThrows(IllegalArgumentException.class, () -> exec.run(text));

        assertEquals(List.of(), exec.past());
    }

    @ParameterizedTest
    @MethodSource("io.arewealive.core.process.Hostile#texts")
    void passesArgumentsAndVariablesUnchanged(String text) throws IOException {
        var script = new Script(
                List.of("/bin/sh", "-c", PRINT, "sh", text),
                List.of("/bin/true"),
                Optional.of(directory),
                Map.of("MY_VAR", text),
                MINUTE);

        boolean hasStarted =
                start(script, new Takeover("master", text, 7, Instant.EPOCH, Optional.of(text), List.of()));

        Execution execution = exec.past().get(0);
        assertEquals(!text.contains("\0"), hasStarted, execution::toString);
        assertEquals(hasStarted ? (text + "|").repeat(4) : "", execution.out());
        assertNothingElseRan();
    }

    @ParameterizedTest
    @MethodSource("io.arewealive.core.process.Hostile#names")
    void runsProgramByExactNameWithOneArgument(String name) throws IOException {
        Path program = Files.writeString(directory.resolve(name), "#!/bin/sh\nprintf '%s|' \"$#\" \"$@\"");
        assertTrue(program.toFile().setExecutable(true));

        assertTrue(start(
                new Script(
                        List.of(program.toString(), "start"),
                        List.of("/bin/true"),
                        Optional.of(directory),
                        Map.of(),
                        MINUTE),
                new Takeover("master", "n1", 7, Instant.EPOCH, Optional.empty(), List.of())));

        assertEquals("1|start|", exec.past().get(0).out());
        assertNothingElseRan();
    }

    @ParameterizedTest
    @MethodSource("io.arewealive.core.process.Hostile#texts")
    void runsNothingForInvalidUser(String user) throws InterruptedException {
        Execution execution = exec.run(
                "x",
                new ProgramCall(
                        List.of("/usr/bin/touch", "ran"),
                        Optional.of(user),
                        Optional.of(directory),
                        Map.of(),
                        MINUTE,
                        false));

        assertFalse(execution.isDone());
        assertNothingElseRan();
    }

    @Test
    void reportsInvalidVariableName() throws IOException {
        var script =
                new Script(List.of("/bin/true"), List.of("/bin/true"), Optional.empty(), Map.of("A=B", "c"), MINUTE);

        assertFalse(start(script, new Takeover("master", "n1", 7, Instant.EPOCH, Optional.empty(), List.of())));

        assertEquals(ExecutionOutcome.NOT_BEGUN, exec.past().get(0).outcome());
        assertTrue(exec.past().get(0).err().contains("A=B"), exec.past()::toString);
    }

    private boolean start(Script script, Takeover takeover) {
        var driver = new ScriptDriver("d", script);
        driver.setExecutor(exec);
        try {
            driver.start(takeover);
            return true;
        } catch (Exception e) {
            return false;
        }
    }

    private void assertNothingElseRan() {
        assertFalse(Files.exists(directory.resolve("ran")));
        assertFalse(Files.exists(directory.resolveSibling("ran")));
    }
}
