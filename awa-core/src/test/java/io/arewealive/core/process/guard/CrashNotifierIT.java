package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.node.LogLines;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The shell that reports the end of a process, with processes that end in different ways. */
@Tag("C2")
@Timeout(300)
@EnabledOnOs(OS.LINUX)
class CrashNotifierIT {

    private static final String SECRET = "ab".repeat(32);

    @TempDir
    Path directory;

    private ServerSocketChannel listener;

    @BeforeEach
    void listen() throws IOException {
        listener = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bash", "busybox"})
    void reportsEndOfProcessThatNoParentHasReaped(String shell) throws Exception {
        Process parent = new ProcessBuilder("sh", "-c", "sleep 600 & echo $!; exec sleep 600").start();
        try {
            long pid = Long.parseLong(parent.inputReader(US_ASCII).readLine());
            Process guard = watch(OneShell.in(directory, shell), pid);
            ProcessHandle.of(pid).orElseThrow().destroyForcibly();
            guard.getOutputStream().close();

            assertEquals("AWA-ENDED " + SECRET + "\n", received());
            assertTrue(guard.waitFor(1, MINUTES), "the guard ends after its report");
        } finally {
            parent.destroyForcibly();
        }
    }

    @Test
    void reportsNothingWhenPipeClosesWhileProcessLives() throws Exception {
        Process guard =
                watch(OneShell.in(directory, "bash"), ProcessHandle.current().pid());
        guard.getOutputStream().close();

        assertTrue(guard.waitFor(1, MINUTES));
        assertNothingReported();
    }

    @Test
    void replacesEndedGuardAndStopsItSilentlyOnClose() throws Exception {
        var guard = new CrashNotifier(
                new Threads("g", System::nanoTime), OneShell.in(directory, "bash"), Duration.ofMillis(50));
        assertTrue(shells().isEmpty(), "no guard runs without recipients");
        guard.setRecipients(List.of(endpoint()));
        ProcessHandle first = awaitShell();

        first.destroyForcibly();
        await().atMost(Duration.ofMinutes(1)).until(() -> !first.isAlive());
        ProcessHandle second = awaitShell();

        guard.close();
        await().atMost(Duration.ofMinutes(1)).until(() -> !second.isAlive());
        assertNothingReported();
    }

    @Test
    void leavesNoThreadBehindAfterClose() throws Exception {
        var guard = new CrashNotifier(
                new Threads("g", System::nanoTime), OneShell.in(directory, "bash"), Duration.ofHours(1));
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        guard.setRecipients(List.of(endpoint()));
        awaitShell();
        Thread thread = Thread.getAllStackTraces().keySet().stream()
                .filter(each -> each.getName().equals("awa-guard-g") && !before.contains(each))
                .findFirst()
                .orElseThrow();
        await().atMost(Duration.ofMinutes(1)).until(() -> thread.getState() == Thread.State.TIMED_WAITING);

        guard.close();

        await().atMost(Duration.ofMinutes(1)).until(() -> !thread.isAlive());
    }

    @Test
    void logsMissingShellOnce() {
        try (var threads = new Threads("without-shell", System::nanoTime);
                var lines = new LogLines("node=without-shell no helper shell watches this process")) {
            threads.start();
            var guard = new CrashNotifier(threads, new ShellFinder("/nowhere"), Duration.ofMillis(1));
            guard.setRecipients(List.of(endpoint()));
            await().atMost(Duration.ofMinutes(1)).until(() -> lines.count() > 0);
            guard.close();

            assertEquals(1, lines.count());
        }
    }

    private GuardEndpoint endpoint() {
        return new GuardEndpoint("127.0.0.1", listener.socket().getLocalPort());
    }

    private Process watch(ShellFinder shells, long pid) throws IOException {
        Process guard = CrashNotifier.start(shells, "a test");
        OutputStream pipe = guard.getOutputStream();
        pipe.write(("watch " + pid + " " + SECRET + "\ntell " + endpoint() + "\n").getBytes(US_ASCII));
        pipe.flush();
        return guard;
    }

    private String received() throws IOException {
        try (SocketChannel caller = listener.accept()) {
            return new String(caller.socket().getInputStream().readAllBytes(), US_ASCII);
        }
    }

    private void assertNothingReported() throws IOException {
        listener.configureBlocking(false);
        assertNull(listener.accept());
    }

    private static ProcessHandle awaitShell() {
        return await().atMost(Duration.ofMinutes(1))
                .until(() -> shells().stream().findFirst(), Optional::isPresent)
                .orElseThrow();
    }

    private static List<ProcessHandle> shells() {
        try (Stream<ProcessHandle> children = ProcessHandle.current().children()) {
            return children.filter(child -> child.info()
                            .arguments()
                            .filter(words -> List.of(words).contains("awa-guard of g"))
                            .isPresent())
                    .toList();
        }
    }
}
