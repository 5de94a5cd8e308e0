package io.arewealive.core.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import io.arewealive.exec.NamedCommand;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("C9")
@EnabledOnOs(OS.LINUX)
class NodeExecIT {

    private final Threads threads = new Threads("n1", System::nanoTime);
    private final ProgramRunner runner = new ProgramRunner(threads, System::nanoTime);

    @AfterEach
    void close() {
        runner.close();
        threads.close();
    }

    @Test
    void recordsExitCodeAndOutputOfCommands() {
        NodeExec exec = with(ExecMode.NAMED);

        Execution good = exec.run("hello");
        Execution bad = exec.run("bad");
        Execution slow = exec.run("slow");

        assertEquals("$HOME\n", good.out());
        assertTrue(good.isDone());
        assertEquals(OptionalLong.of(3), bad.exitCode());
        assertEquals("no\n", bad.err());
        assertEquals(
                List.of(ExecutionOutcome.DONE, ExecutionOutcome.FAILED, ExecutionOutcome.TIMED_OUT),
                exec.past().stream().map(Execution::outcome).toList());
        assertEquals(List.of(good, bad, slow), exec.past());
    }

    @Test
    void runsRepeatedAttemptOnce() {
        NodeExec exec = with(ExecMode.NAMED);
        var attempt = UUID.randomUUID();

        assertSame(exec.run(attempt, "hello"), exec.run(attempt, "hello"));
        assertEquals(1, exec.past().size());
    }

    @Test
    void rejectsCommandsThatNodeDoesNotAllow() {
        assertThrows(IllegalArgumentException.class, () -> with(ExecMode.NONE).run("hello"));
        for (String id : List.of("", "rm -rf /", "hello;id", "../bad", "HELLO")) {
            assertThrows(
                    IllegalArgumentException.class, () -> with(ExecMode.NAMED).run(id));
        }
    }

    @Test
    void runsNothingForUnknownUser() {
        var command =
                new NamedCommand("x", List.of("/bin/echo", "ran"), Optional.of("no-such-user"), Duration.ofMinutes(1));
        var exec = new NodeExec(
                threads, new ExecSettings(ExecMode.NAMED, List.of(command)), runner, InstantSource.system());

        Execution execution = exec.run("x");

        assertEquals(OptionalLong.of(126), execution.exitCode());
        assertEquals("", execution.out());
    }

    private NodeExec with(ExecMode mode) {
        return new NodeExec(
                threads,
                new ExecSettings(
                        mode,
                        List.of(
                                command("bad", Duration.ofMinutes(1), "/bin/sh", "-c", "echo no >&2; exit 3"),
                                command("hello", Duration.ofMinutes(1), "/bin/echo", "$HOME"),
                                command("slow", Duration.ofMillis(200), "/bin/sleep", "97530"))),
                runner,
                InstantSource.system());
    }

    private static NamedCommand command(String id, Duration timeout, String... argv) {
        return new NamedCommand(id, List.of(argv), Optional.empty(), timeout);
    }

    @Test
    void masksHistoryAndDescriptionButNotTheOutputThatCallersParse() throws InterruptedException {
        NodeExec exec = with(ExecMode.NONE);

        Execution run = exec.run(
                "hook", ProgramCall.of(List.of("/bin/sh", "-c", "echo password=p4ss; exit 1"), Duration.ofMinutes(1)));

        assertEquals("password=p4ss\n", run.out());
        assertEquals("password=******\n", exec.past().get(0).out());
        assertEquals("ended with exit code 1: password=******", ExitDescriptions.describe(run));
    }

    @Test
    void keepsOutputOfRequestedCommand() {
        NamedCommand command = command("x", Duration.ofMinutes(1), "/bin/echo", "password=p4ss");
        var exec = new NodeExec(
                threads, new ExecSettings(ExecMode.NAMED, List.of(command)), runner, InstantSource.system());

        assertEquals("password=p4ss\n", exec.run("x").out());
        assertEquals("password=p4ss\n", exec.past().get(0).out());
    }
}
