package io.arewealive.core.fleet.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs next to a sleeping process whose child is a zombie. */
@Tag("G7")
@EnabledOnOs(OS.LINUX)
class ProcessProbeIT {

    private static final String ALIVE = "61.4321";
    private static final String ZOMBIE = "0.0004321";

    @TempDir
    static Path directory;

    private Process sleeper;

    @BeforeEach
    void start() throws IOException {
        sleeper = new ProcessBuilder("/bin/sh", "-c", "sleep " + ZOMBIE + " & exec sleep " + ALIVE).start();
        Awaitility.await()
                .until(() -> sleeper.toHandle()
                        .children()
                        .anyMatch(child -> stat(child).contains(") Z ")));
    }

    @AfterEach
    void end() {
        sleeper.destroyForcibly();
    }

    private static String stat(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
        } catch (IOException e) {
            return "";
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/bin/sleep,      ,           RUNNING",
        "/bin/sleep, " + ALIVE + ",  RUNNING",
        ",          " + ALIVE + ",   RUNNING",
        "LINK,      " + ALIVE + ",   RUNNING",
        "/bin/sleep, 61.4322,         STOPPED",
        "/bin/bash,  " + ALIVE + ",  STOPPED",
        "/bin/sleep, " + ZOMBIE + ",    STOPPED",
        ",          " + ZOMBIE + ",     STOPPED",
        "/bin/slee,      ,            STOPPED",
        ",          ProcessProbeIT.no_process_has_this, STOPPED"
    })
    void findsProcessByProgramAndCommandLine(String path, String text, StateCode code) throws Exception {
        Path link = directory.resolve("link");
        if (Files.notExists(link)) {
            Files.createSymbolicLink(link, Path.of("/bin/sleep"));
        }
        String program = "LINK".equals(path) ? link.toString() : path;

        Map<String, String> values = new HashMap<>();
        if (program != null) {
            values.put("path", program);
        }
        if (text != null) {
            values.put("check", text);
        }

        Probe probe = new ProcessProbe.Running().create(settings(values));

        assertEquals(code, probe.look(Instant.EPOCH, Duration.ofSeconds(5)).code());
    }

    /** The process of a script is its interpreter. A program that only reads the script does not count. */
    @ParameterizedTest
    @CsvSource({"'', RUNNING", "tail -f, STOPPED"})
    void findsScriptByItsInterpreter(String with, StateCode code) throws Exception {
        Path script = Files.writeString(
                directory.resolve("script-" + code),
                "#!/bin/sh\nread line\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING);
        assertTrue(script.toFile().setExecutable(true));
        Process running = new ProcessBuilder("/bin/sh", "-c", "exec " + with + " " + script).start();
        try {
            Awaitility.await()
                    .until(() -> running.info()
                            .arguments()
                            .filter(words -> List.of(words).contains(script.toString()))
                            .isPresent());

            for (String name : List.of(script.toString(), script.getFileName().toString())) {
                Probe probe = new ProcessProbe.Running().create(settings(Map.of("path", name)));
                assertEquals(
                        code, probe.look(Instant.EPOCH, Duration.ofSeconds(5)).code(), name);
            }
        } finally {
            running.destroyForcibly();
        }
    }

    @Test
    void detectsThatProcessesOfOtherUsersAreHidden() throws IOException {
        assertFalse(ProcessProbe.hidesOthers(Path.of("/proc")));

        Path hiding = Files.createDirectories(directory.resolve("proc"));
        Files.writeString(hiding.resolve("self"), "");
        assertTrue(ProcessProbe.hidesOthers(hiding));
    }

    @Test
    void ignoresTheRelaysOfAProgramThatHasEnded() throws Exception {
        Path pid = directory.resolve("pid");
        try (var threads = new Threads("n1", System::nanoTime);
                var runner = new ProgramRunner(threads, System::nanoTime)) {
            var exec = new NodeExec(threads, ExecSettings.NOTHING, runner, InstantSource.system());
            List<String> argv = List.of("/bin/sh", "-c", "sleep 60 & echo $! >" + pid);
            assertTrue(exec.run(
                            "repair",
                            new ProgramCall(
                                    argv, Optional.empty(), Optional.empty(), Map.of(), Duration.ofMinutes(1), true))
                    .isDone());

            Probe probe = new ProcessProbe.Running().create(settings(Map.of("check", pid.toString())));
            Awaitility.await()
                    .until(() ->
                            probe.look(Instant.EPOCH, Duration.ofSeconds(5)).code() == StateCode.STOPPED);
        } finally {
            ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).ifPresent(ProcessHandle::destroy);
        }
    }

    @Test
    void requiresProgramOrText() {
        assertThrows(IllegalArgumentException.class, () -> new ProcessProbe.Running().create(settings(Map.of())));
    }

    @Test
    void findsAProgramWhoseFileAnUpdateHasReplaced() throws Exception {
        Path program =
                Files.copy(Path.of("/bin/bash"), directory.resolve("daemon"), StandardCopyOption.COPY_ATTRIBUTES);
        Process daemon = new ProcessBuilder(
                        "/bin/bash", "-c", "exec -a 'daemon: master' " + program + " -c 'echo; read'")
                .start();
        try {
            assertEquals('\n', daemon.getInputStream().read());
            Files.move(Files.copy(program, directory.resolve("new")), program, StandardCopyOption.ATOMIC_MOVE);

            Probe probe = new ProcessProbe.Running().create(settings(Map.of("path", program.toString())));

            assertEquals(Finding.RUNNING, probe.look(Instant.EPOCH, Duration.ofMinutes(1)));
        } finally {
            daemon.destroyForcibly();
        }
    }

    private static PartSettings settings(Map<String, String> values) {
        return new PartSettings() {
            @Override
            public String name() {
                return "x";
            }

            @Override
            public String prefix() {
                return "x.";
            }

            @Override
            public Optional<String> find(String key) {
                return Optional.ofNullable(values.get(key));
            }
        };
    }
}
