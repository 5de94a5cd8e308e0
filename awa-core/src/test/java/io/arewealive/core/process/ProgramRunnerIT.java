package io.arewealive.core.process;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("C9")
@EnabledOnOs(OS.LINUX)
class ProgramRunnerIT {

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(300);

    private final Threads threads = new Threads("n1", System::nanoTime);
    private final ProgramRunner runner = new ProgramRunner(threads, System::nanoTime);

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        runner.close();
        threads.close();
    }

    /** The recommended form of a command line that starts a daemon. */
    @Test
    void backgroundProgramCanContinueToWrite() throws Exception {
        Path end = directory.resolve("end");
        String writes =
                "(i=0; while [ $i -lt 40 ]; do echo line $i; echo line $i >&2; i=$((i+1)); sleep 0.02; done; touch "
                        + end + ") & echo started";

        ExecutionResult ran = runner.run(new ProgramCall(
                List.of("/bin/sh", "-c", writes), Optional.empty(), Optional.empty(), Map.of(), MINUTE, true));

        assertTrue(ran.isSuccessful());
        assertTrue(ran.out().startsWith("started\n") || ran.out().contains("\nstarted\n"), ran::out);
        await().atMost(MINUTE).until(() -> Files.exists(end));
    }

    @Test
    void keepsOutputOfBackgroundProgramThatFails() throws Exception {
        ExecutionResult ran = runner.run(new ProgramCall(
                List.of("/bin/sh", "-c", "echo out; echo no licence >&2; exit 3"),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                MINUTE,
                true));

        assertEquals("out\n", ran.out());
        assertEquals("no licence\n", ran.err());
    }

    @Test
    void programsGetTheirOwnOomScoreAndPriority() throws Exception {
        ExecutionResult ran = runner.run(new ProgramCall(
                List.of("/bin/sh", "-c", "cat /proc/self/oom_score_adj; nice"),
                Optional.empty(),
                Optional.empty(),
                Map.of("PROGRAM_OOM_SCORE_ADJUST", "1000", "PROGRAM_NICE", "19"),
                MINUTE,
                false));

        assertEquals("1000\n19\n", ran.out());
    }

    /** Simulates many slow checks. */
    @Test
    void reservesCapacityForPackages() throws Exception {
        List<CompletableFuture<Void>> slow = new ArrayList<>();
        Path release = directory.resolve("go");
        Path begun = Files.createDirectory(directory.resolve("begun"));
        for (int i = 0; i < 64; i++) {
            String wait = "touch " + begun + "/$$; until [ -e " + release + " ]; do sleep 0.05; done";
            slow.add(CompletableFuture.runAsync(
                    () -> {
                        try {
                            assertTrue(runner.run(ProgramCall.of(List.of("/bin/sh", "-c", wait), MINUTE))
                                    .isSuccessful());
                        } catch (IOException | InterruptedException e) {
                            throw new AssertionError(e);
                        }
                    },
                    command -> new Thread(command).start()));
        }
        await().atMost(MINUTE).until(() -> begun.toFile().list().length == 64);

        ProgramCall call = ProgramCall.of(List.of("true"), MINUTE);
        assertThrows(RejectedExecutionException.class, () -> runner.run(call));
        assertTrue(runner.run(call.forPackage()).isSuccessful());

        Files.createFile(release);
        slow.forEach(CompletableFuture::join);
        assertTrue(runner.run(call).isSuccessful());
    }

    @Test
    void passesArgumentsAndEnvironmentUnchanged() throws Exception {
        ExecutionResult ran = runner.run(new ProgramCall(
                List.of(
                        "/bin/sh",
                        "-c",
                        "printf '%s|' \"$@\" \"$MY_VAR\" \"$PWD\" \"$AWA_HOME\"; echo bad >&2; exit 3",
                        "sh",
                        "a b",
                        "$(id)",
                        "-x;",
                        ""),
                Optional.empty(),
                Optional.of(directory),
                Map.of("MY_VAR", "2"),
                MINUTE,
                false));

        assertEquals("a b|$(id)|-x;||2|" + directory.toRealPath() + "||", ran.out());
        assertEquals("bad\n", ran.err());
        assertEquals(OptionalInt.of(3), ran.exitCode());
        assertEquals(0, ran.survivors());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sleep 999",
                "trap '' TERM HUP INT; sleep 999 & wait; sleep 999",
                "sleep 999 & sleep 999 & sleep 999",
                "setsid sleep 999 & sleep 999",
                "(setsid sh -c 'sleep 999 & sleep 999' &) ; sleep 999",
                "env -i setsid sleep 999 & sleep 999",
                "while :; do (sleep 999 &) ; sleep 0.01; done"
            })
    void killsProgramWithAllDescendantsOnTimeout(String script) throws Exception {
        String marked = script.replace("999", "98" + Math.abs(script.hashCode() % 100_000));

        ExecutionResult ran = runner.run(ProgramCall.of(List.of("/bin/sh", "-c", marked), SHORT));

        assertEquals(OptionalInt.empty(), ran.exitCode());
        assertEquals(0, ran.survivors());
        assertEquals(List.of(), sleeping(marked.replaceAll("(?s).*sleep (98\\d+).*", "$1")));
    }

    /** Starts processes faster than the JDK can list them. The program ends itself after 20 s, in case nothing else ends it. */
    @Test
    @Tag("long")
    void killsProgramThatKeepsStartingProcesses() throws Exception {
        Path late = directory.resolve("late");
        String script = "(sleep 20; touch " + late + "; kill -9 $$) & while :; do (sleep 97533 &) ; done";

        ExecutionResult ran = runner.run(ProgramCall.of(List.of("/bin/sh", "-c", script), Duration.ofSeconds(8)));

        assertEquals(0, ran.survivors());
        assertEquals(List.of(), sleeping("97533"));
        assertFalse(Files.exists(late), "it was not killed in time");
    }

    @Test
    void keepsDescendantsOnlyOnRequest() throws Exception {
        Path file = directory.resolve("pid");
        String start = "sleep 97531 & echo $! >" + file;
        assertTrue(runner.run(ProgramCall.of(List.of("/bin/sh", "-c", start), MINUTE))
                .isSuccessful());
        assertEquals(List.of(), sleeping("97531"));

        var staying = new ProgramCall(
                List.of("/bin/sh", "-c", start), Optional.empty(), Optional.empty(), Map.of(), MINUTE, true);
        assertTrue(runner.run(staying).isSuccessful());
        long pid = Long.parseLong(Files.readString(file).strip());
        assertTrue(ProcessHandle.of(pid).orElseThrow().destroyForcibly());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsFirstLineAndEndOfLongOutput(boolean mayLeaveProcesses) throws Exception {
        ExecutionResult ran = runner.run(new ProgramCall(
                List.of("/bin/sh", "-c", "echo; echo DISK CRITICAL; seq 1 200000; echo end >&2"),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                MINUTE,
                mayLeaveProcesses));

        assertTrue(ran.isSuccessful());
        assertEquals(
                List.of("DISK CRITICAL", "(1273550 bytes before this)"),
                ran.out().lines().limit(2).toList());
        assertTrue(ran.out().endsWith("\n200000\n"));
        assertEquals("end\n", ran.err());
    }

    @Test
    void killsProgramWhenCallerIsInterrupted() throws Exception {
        var thrown = new CompletableFuture<Throwable>();
        var waiting = new Thread(() -> {
            try {
                runner.run(ProgramCall.of(List.of("/bin/sleep", "97532"), MINUTE));
            } catch (Exception e) {
                thrown.complete(e);
            }
        });
        waiting.start();
        await().atMost(MINUTE).until(() -> sleeping("97532").size() == 1);

        waiting.interrupt();

        assertEquals(InterruptedException.class, thrown.get().getClass());
        assertEquals(List.of(), sleeping("97532"));
    }

    @Test
    void reportsMissingProgram() throws Exception {
        ExecutionResult ran = runner.run(ProgramCall.of(List.of("/no/such"), MINUTE));

        assertEquals(OptionalInt.of(127), ran.exitCode());
        assertTrue(ran.err().contains("/no/such"), ran.err());
        runner.close();
        assertThrows(
                java.util.concurrent.RejectedExecutionException.class,
                () -> runner.run(ProgramCall.of(List.of("/bin/true"), MINUTE)));
    }

    /** The processes that sleep for this number of seconds. */
    private static List<String> sleeping(String seconds) throws IOException {
        return ProcessHandle.allProcesses()
                .flatMap(each -> each.info().commandLine().stream())
                .filter(line -> line.equals("sleep " + seconds) || line.endsWith("/sleep " + seconds))
                .toList();
    }
}
