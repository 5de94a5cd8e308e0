package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.testkit.Processes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("R16")
@EnabledOnOs(OS.LINUX)
class StopSupervisorIT {

    private static final String HERE = "here";
    private static final String STOP_FAILURE_SECRET = "5a".repeat(32);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private final Threads threads = new Threads("n1", System::nanoTime);
    private StopSupervisor supervisor;

    @BeforeEach
    void open() throws IOException {
        supervisor = new StopSupervisor(threads, directory, HERE);
        supervisor.extendPermission(() -> Optional.of(MINUTE));
    }

    @AfterEach
    void close() {
        supervisor.close();
        threads.close();
    }

    @Test
    void stopsPackageWithAllItsProcesses() throws Exception {
        Process service = start(7, "sleep 97540 & setsid sleep 97540 & wait");
        supervisor.register(
                7,
                Duration.ofSeconds(20),
                STOP_FAILURE_SECRET,
                "[ -n \"$AWA_LOOK\" ] || echo stopping; touch " + directory.resolve("did") + "; exit 3");

        assertEquals(3, supervisor.stop(7, Duration.ofSeconds(20)));

        assertEquals("stopping\n", supervisor.output(7));
        assertTrue(Files.exists(directory.resolve("did")));
        assertTrue(Processes.hasEnded(service.toHandle()));
        assertEquals(List.of(), sleeping());
        supervisor.unregister(7);
        assertFalse(Files.exists(supervisor.mark(7, "closed")));
    }

    /** Registers a package whose stop fails until its unit is killed. */
    private Path registerSlowUnit() throws IOException {
        Path killed = directory.resolve("unit-killed");
        supervisor.register(7, Duration.ofSeconds(2), STOP_FAILURE_SECRET, "test -e " + killed);
        supervisor.registerKill(7, "touch " + killed + "; echo db.service");
        return killed;
    }

    @Test
    void killsUnitsByItselfAfterThePermissionHasExpired() throws Exception {
        Path killed = registerSlowUnit();

        supervisor.extendPermission(() -> Optional.of(Duration.ZERO));

        await().atMost(MINUTE).until(() -> supervisor.killedUnits(7), List.of("db.service")::equals);
        assertTrue(Files.exists(killed));
    }

    @Test
    void repeatsAKillThatTimesOut() throws Exception {
        Path killed = registerSlowUnit();
        supervisor.registerKill(
                7,
                "mkdir %s && exec tail -f /dev/null; touch %s; echo db.service"
                        .formatted(directory.resolve("tried"), killed));

        supervisor.extendPermission(() -> Optional.of(Duration.ZERO));

        await().atMost(MINUTE).until(() -> Files.exists(killed));
    }

    @Test
    void killsUnitsOnlyAtTheDeadlineOfTheServerAndThenCompletesTheStop() throws Exception {
        Path killed = registerSlowUnit();
        for (Optional<Duration> time : List.of(Optional.<Duration>empty(), Optional.of(Duration.ofHours(1)))) {
            supervisor.setKillDeadline(7, () -> time);
            assertEquals(1, supervisor.stop(7, MINUTE));
            assertFalse(Files.exists(killed));
        }

        supervisor.setKillDeadline(7, () -> Optional.of(Duration.ZERO));

        assertEquals(0, supervisor.stop(7, MINUTE));
    }

    /** Nodes of different clusters may use the same token on one host. */
    @Test
    void doesNotStopPackageOfAnotherNodeWithSameToken() throws Exception {
        Process service = start("there", 7, "exec sleep 97541");
        try {
            supervisor.register(7, Duration.ofSeconds(20), STOP_FAILURE_SECRET, "true");

            assertEquals(0, supervisor.stop(7, Duration.ofSeconds(20)));

            assertTrue(service.isAlive());
        } finally {
            service.destroyForcibly().waitFor();
        }
    }

    @Test
    void killsHangingStopCommand() throws Exception {
        supervisor.register(7, Duration.ofSeconds(1), STOP_FAILURE_SECRET, "trap '' TERM; sleep 97540");

        assertEquals(137, supervisor.stop(7, Duration.ofSeconds(1)));

        assertEquals(List.of(), sleeping());
    }

    @Test
    void stopsPackagesAndNotifiesWhenPermissionExpires() throws Exception {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            supervisor.notifySuccessors(List.of(new GuardEndpoint("127.0.0.1", listener.getLocalPort())));
            Process service = start(7, "sleep 97540");
            supervisor.register(7, Duration.ofSeconds(20), STOP_FAILURE_SECRET, "true");

            supervisor.extendPermission(() -> Optional.of(Duration.ofMillis(300)));

            try (Socket connection = listener.accept()) {
                assertTrue(Processes.hasEnded(service.toHandle()), "the package is stopped before the notification");
                await().atMost(MINUTE).until(supervisor::hasExpired);
                String line = new String(
                                connection.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.US_ASCII)
                        .strip();
                assertEquals(
                        supervisor.exitProofDigest(), CrashNotifier.digestOf(line.substring("AWA-ENDED ".length())));
            }
            await().atMost(MINUTE).until(() -> !supervisor.isAlive());
        }
    }

    /**
     * Connecting to a network that drops packets takes two minutes to fail. Here the kernel drops them, because the queue of the server socket
     * is full.
     */
    @Test
    void unresponsiveNodeDelaysNeitherNotificationsNorExit() throws Exception {
        try (var unresponsive = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var first = new Socket(unresponsive.getInetAddress(), unresponsive.getLocalPort());
                var second = new Socket(unresponsive.getInetAddress(), unresponsive.getLocalPort());
                var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            assertThrows(
                    SocketTimeoutException.class,
                    () -> {
                        try (var third = new Socket()) {
                            third.connect(unresponsive.getLocalSocketAddress(), 300);
                        }
                    },
                    () -> "the queue is not full after " + first + " and " + second);
            supervisor.notifySuccessors(List.of(
                    new GuardEndpoint("127.0.0.1", unresponsive.getLocalPort()),
                    new GuardEndpoint("127.0.0.1", listener.getLocalPort())));
            supervisor.register(7, Duration.ofSeconds(20), STOP_FAILURE_SECRET, "true");

            supervisor.abandon();

            listener.setSoTimeout((int) MINUTE.toMillis());
            listener.accept().close();
            await().atMost(MINUTE).until(() -> !supervisor.isAlive());
        }
    }

    @Test
    void repeatsHangingStopAfterEndOfProcess() throws Exception {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            supervisor.notifySuccessors(List.of(new GuardEndpoint("127.0.0.1", listener.getLocalPort())));
            Path mark = directory.resolve("hung");
            supervisor.register(
                    7,
                    Duration.ofSeconds(1),
                    STOP_FAILURE_SECRET,
                    "[ -e " + mark + " ] || { touch " + mark + "; sleep 97540; }");

            supervisor.abandon();

            listener.accept().close();
        }
    }

    /** An operator resolves the cause later, for example by closing a file that prevented an unmount. */
    @Test
    void repeatsFailedStopAndNotifiesOfSuccess() throws Exception {
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            supervisor.notifySuccessors(List.of(new GuardEndpoint("127.0.0.1", listener.getLocalPort())));
            Path free = directory.resolve("free");
            supervisor.register(7, Duration.ofSeconds(20), STOP_FAILURE_SECRET, "test -e " + free);

            supervisor.abandon();

            listener.accept().close(); // the notification that the stop has failed
            Files.createFile(free);
            listener.setSoTimeout((int) MINUTE.toMillis());
            listener.accept().close();
            await().atMost(MINUTE).until(() -> !supervisor.isAlive());
        }
    }

    @Test
    void notifiesOfFailedStopInsteadOfSuccess() throws Exception {
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            supervisor.notifySuccessors(List.of(new GuardEndpoint("127.0.0.1", listener.getLocalPort())));
            supervisor.register(7, Duration.ofSeconds(20), STOP_FAILURE_SECRET, "false");

            boolean isExtended = supervisor.extendPermission(() -> Optional.of(Duration.ofMillis(1)));

            assertTrue(isExtended);
            try (Socket connection = listener.accept()) {
                assertEquals(
                        "AWA-ENDED " + STOP_FAILURE_SECRET + "\n",
                        new String(
                                connection.getInputStream().readAllBytes(),
                                java.nio.charset.StandardCharsets.US_ASCII));
            }
            await().atMost(MINUTE).until(() -> !supervisor.isAlive());
            listener.setSoTimeout(200);
            assertThrows(SocketTimeoutException.class, listener::accept);
        }
    }

    @Test
    void findsProcessWithoutMarkByItsControlGroup() throws Exception {
        Path group = Files.createDirectory(directory.resolve("group")); // looks like a control group
        Process service = new ProcessBuilder("/usr/bin/setsid", "/bin/sleep", "97540").start();
        Files.writeString(group.resolve("cgroup.procs"), service.pid() + "\n");
        Files.writeString(supervisor.mark(7, "start"), "1 " + group + "\n");
        var groupRemoved = service.onExit()
                .thenRun(() -> assertTrue(group.resolve("cgroup.procs").toFile().delete()));
        supervisor.register(7, Duration.ofSeconds(20), STOP_FAILURE_SECRET, "true");

        assertEquals(0, supervisor.stop(7, Duration.ofSeconds(20)));

        assertTrue(Processes.hasEnded(service.toHandle()));
        groupRemoved.get();
    }

    @Test
    void stopsInOrderAfterTheEndOfTheProcess() throws Exception {
        Path calls = directory.resolve("calls");
        Files.writeString(supervisor.mark(8, "start"), "");
        supervisor.register(7, MINUTE, STOP_FAILURE_SECRET, "echo files >>" + calls);
        supervisor.register(8, MINUTE, STOP_FAILURE_SECRET, "sleep 0.3; echo database >>" + calls);
        supervisor.setOrder(7, new StopSupervisor.Order(List.of(supervisor.mark(8, "start")), MINUTE));
        assertEquals(Optional.empty(), supervisor.stoppedFor(7));

        supervisor.abandon();

        await().atMost(MINUTE).until(() -> supervisor.stoppedFor(7).isPresent() && !supervisor.isAlive());
        assertEquals(List.of("database", "files"), Files.readAllLines(calls));
    }

    @Test
    void successorDoesNotRepeatAStopThatHasSucceeded() throws Exception {
        supervisor.register(7, MINUTE, STOP_FAILURE_SECRET, "true");
        supervisor.abandon();
        await().atMost(MINUTE).until(() -> !supervisor.isAlive());
        open();

        supervisor.register(7, MINUTE, STOP_FAILURE_SECRET, "false");

        assertEquals(0, supervisor.stop(7, MINUTE));
    }

    @Test
    void stopsPackagesIfTheProcessEndsBeforeItHasReadAConfirmation() throws Exception {
        Path own = Files.createDirectory(directory.resolve("own"));
        Process shell = ShellFinder.ofDefaultPath()
                .start(
                        "test",
                        StopSupervisor.class,
                        "stop-supervisor.sh",
                        own.toString(),
                        ProcessBuilder.Redirect.PIPE);
        shell.getInputStream().close();

        try (var commands = shell.outputWriter()) {
            commands.write("watch here 00\nheld 7 60 00 touch " + own.resolve("did") + "\n");
        }

        assertTrue(shell.waitFor(1, TimeUnit.MINUTES));
        assertTrue(Files.exists(own.resolve("did")));
    }

    @Test
    void waitsOnlyALimitedTimeForPackagesThatStopBefore() throws Exception {
        Files.writeString(supervisor.mark(8, "start"), "");
        supervisor.register(7, MINUTE, STOP_FAILURE_SECRET, "true");
        supervisor.setOrder(7, new StopSupervisor.Order(List.of(supervisor.mark(8, "start")), Duration.ofMillis(100)));

        assertEquals(0, supervisor.stop(7, MINUTE));
    }

    @Test
    void notifiesOfFailedStopWhileAnotherPackageIsStillStopping() throws Exception {
        Path free = directory.resolve("free");
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout((int) MINUTE.toMillis());
            supervisor.notifySuccessors(List.of(new GuardEndpoint("127.0.0.1", listener.getLocalPort())));
            supervisor.register(7, MINUTE, STOP_FAILURE_SECRET, "test -e " + free);
            supervisor.register(8, MINUTE.multipliedBy(2), "00", "until [ -e " + free + " ]; do sleep 0.05; done");

            supervisor.abandon();

            try (Socket connection = listener.accept()) {
                assertEquals(
                        "AWA-ENDED " + STOP_FAILURE_SECRET + "\n",
                        new String(connection.getInputStream().readAllBytes(), US_ASCII));
            } finally {
                Files.createFile(free);
                await().atMost(MINUTE).until(() -> !supervisor.isAlive());
            }
        }
    }

    /** On a full disk, new files stay empty, or cannot be created. */
    @Test
    void provesAStopWhoseExitCodeCannotBeStored() throws Exception {
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout((int) MINUTE.toMillis());
            supervisor.notifySuccessors(List.of(new GuardEndpoint("127.0.0.1", listener.getLocalPort())));
            supervisor.register(7, MINUTE, STOP_FAILURE_SECRET, "true");
            Files.createSymbolicLink(supervisor.mark(7, "code"), Path.of("/dev/null"));
            Files.createSymbolicLink(supervisor.mark(7, "stopped"), directory.resolve("missing/file"));

            supervisor.extendPermission(() -> Optional.of(Duration.ofMillis(300)));

            try (Socket connection = listener.accept()) {
                String line = new String(connection.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
                assertEquals(
                        supervisor.exitProofDigest(), CrashNotifier.digestOf(line.substring("AWA-ENDED ".length())));
            }
        }
    }

    private static Process start(long token, String script) throws IOException {
        return start(HERE, token, script);
    }

    private static Process start(String where, long token, String script) throws IOException {
        var builder = new ProcessBuilder("/usr/bin/setsid", "/bin/bash", "-c", script);
        builder.environment().put("AWA_PACKAGE_RUN", where + "-" + token);
        return builder.start();
    }

    private static List<String> sleeping() {
        return ProcessHandle.allProcesses()
                .flatMap(each -> each.info().commandLine().stream())
                .filter(line -> line.endsWith("sleep 97540"))
                .toList();
    }

    @Test
    void an_extended_stop_outlasts_its_limit_until_the_extensions_end() throws Exception {
        Path done = directory.resolve("done");
        supervisor.register(
                7,
                Duration.ofSeconds(1),
                STOP_FAILURE_SECRET,
                "[ -n \"$AWA_LOOK\" ] && exit 1; sleep 2; touch " + done + "; sleep 97540");
        supervisor.extendStop(7, () -> Duration.ofSeconds(5));

        assertEquals(1, supervisor.stop(7, Duration.ofSeconds(1)));

        assertTrue(Files.exists(done));
        assertFalse(supervisor.isExtended(7));
        assertEquals(List.of(), sleeping());
    }
}
