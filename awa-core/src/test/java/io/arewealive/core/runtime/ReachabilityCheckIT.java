package io.arewealive.core.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.node.NodeId;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks whether the port of a node accepts connections, with real sockets and real processes. */
@Timeout(300)
public class ReachabilityCheckIT {

    private static final NodeId PEER = new NodeId(new UUID(0, 7));
    private static final int KILLS = 5;
    private static final int TIMEOUT_MILLIS = 30_000;

    private final Mailbox mailbox = new Mailbox();
    private final ReachabilityCheck reachability =
            new ReachabilityCheck(new Threads("dialer-it", System::nanoTime), mailbox, InetAddress::getByName);

    @AfterEach
    void close() {
        reachability.close();
    }

    @Test
    void reportsRefusedConnection() throws Exception {
        int port;
        try (ServerSocket once = listen()) {
            port = once.getLocalPort();
        }

        reachability.check(dial(port));

        awaitRefused();
    }

    /** For a process with another locale. */
    public static void assertRefusalIsRecognized() throws Exception {
        var test = new ReachabilityCheckIT();
        test.reportsRefusedConnection();
        test.close();
    }

    @Test
    void closesAcceptedConnectionWithoutReport() throws Exception {
        try (ServerSocket listener = listen()) {
            reachability.check(dial(listener.getLocalPort()));

            try (Socket connection = listener.accept()) {
                assertEquals(-1, connection.getInputStream().read(), "the check sends nothing");
            }
            reachability.close();
            await().atMost(Duration.ofMinutes(1)).until(ReachabilityCheckIT::isQuiet);
            assertEquals(List.of(), receivedInputs());
        }
    }

    /** On a busy machine, the test may reset a connection so late that the check takes the silence for a live node. The test then tries again. */
    @Test
    void stopsAfterRepeatedResets() throws Exception {
        try (ServerSocket listener = listen()) {
            listener.setSoTimeout(1_000);
            int attempts = 0;
            for (int i = 0; i < 10 && attempts < 8; i++) {
                reachability.check(dial(listener.getLocalPort()));
                attempts = Math.max(attempts, resetAll(listener));
            }
            assertEquals(8, attempts);
            reachability.close();
            await().atMost(Duration.ofMinutes(1)).until(ReachabilityCheckIT::isQuiet);
            assertEquals(List.of(), receivedInputs());
        }
    }

    /** Resets all connections until no new one arrives, and returns their number. */
    private static int resetAll(ServerSocket listener) throws IOException {
        int connections = 0;
        while (connections < 20) {
            try {
                reset(listener.accept());
                connections++;
            } catch (SocketTimeoutException none) {
                return connections;
            }
        }
        return connections;
    }

    @Test
    void repeatsCheckWhenPortClosesAfterAccept() throws Exception {
        ServerSocket listener = listen();
        reachability.check(dial(listener.getLocalPort()));

        Socket call = listener.accept();
        listener.close();
        reset(call);

        awaitRefused();
    }

    /**
     * When a process is killed, the kernel closes its connections first and its listening port last. Most connections in between are still
     * accepted.
     */
    @Test
    @Tag("A15")
    void reportsKilledProcessRightAfterItsConnectionEnds() throws Exception {
        for (int i = 0; i < KILLS; i++) {
            try (var victim = new Victim();
                    Socket connection = victim.connect()) {
                victim.process.destroyForcibly();
                awaitEnd(connection);

                reachability.check(dial(victim.port));

                awaitRefused();
            }
        }
    }

    private static Effect.Dial dial(int port) {
        return new Effect.Dial(PEER, InetAddress.getLoopbackAddress().getHostAddress(), port);
    }

    private static ServerSocket listen() throws IOException {
        var listener = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        listener.setSoTimeout(TIMEOUT_MILLIS);
        return listener;
    }

    private static void reset(Socket call) throws IOException {
        call.setSoLinger(true, 0);
        call.close();
    }

    private static void awaitEnd(Socket connection) {
        try {
            assertEquals(-1, connection.getInputStream().read());
        } catch (IOException e) {
            assertTrue(String.valueOf(e.getMessage()).contains("reset"), e.toString());
        }
    }

    private static boolean isQuiet() {
        return Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("awa-reachability-dialer-it"));
    }

    private void awaitRefused() {
        List<Input> inputs = new ArrayList<>();
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMillis(TIMEOUT_MILLIS))
                .until(() -> {
                    inputs.addAll(receivedInputs());
                    return !inputs.isEmpty();
                });
        assertEquals(List.of(new Input.DialRefused(PEER)), inputs);
    }

    private List<Input> receivedInputs() throws InterruptedException {
        List<Input> inputs = new ArrayList<>();
        mailbox.take(inputs, 10, 0, false);
        return inputs;
    }

    /** A process that listens and accepts one connection. */
    private static final class Victim implements AutoCloseable {

        private final Process process;
        private final BufferedReader output;
        private final int port;

        Victim() throws IOException {
            process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-Xshare:auto",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Listening.class.getName())
                    .redirectErrorStream(true)
                    .start();
            output = process.inputReader(UTF_8);
            port = Integer.parseInt(output.readLine());
        }

        Socket connect() throws IOException {
            var socket = new Socket(InetAddress.getLoopbackAddress(), port);
            assertEquals("accepted", output.readLine());
            return socket;
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }

    /** The program of that process. It runs until its standard input ends. */
    static final class Listening {

        private Listening() {}

        public static void main(String[] arguments) throws IOException {
            try (ServerSocket listener = listen()) {
                System.out.println(listener.getLocalPort());
                try (Socket caller = listener.accept()) {
                    System.out.println("accepted");
                    while (System.in.read() >= 0) {
                        // the test ends this process
                    }
                    caller.getOutputStream().flush();
                }
            }
        }
    }
}
