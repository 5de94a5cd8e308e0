package io.arewealive.standalone.elsewhere;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.StatusCodec;
import io.arewealive.core.network.transport.PeerUsers;
import io.arewealive.core.network.transport.StatusClient;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.testkit.Statuses;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Polls sockets that respond like a node, too late, with invalid data, or not at all. */
class PeerPollIT {

    private static final int RESPONSE_MAGIC = 0x41574161;
    private static final int REQUEST_BYTES = 21;
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);
    private static final ClusterStatus WITH_QUORUM =
            Statuses.cluster(List.of(Statuses.node("db-1", NodeState.ONLINE, "")));
    private static final ClusterStatus WITHOUT_QUORUM =
            Statuses.cluster(List.of(Statuses.node("db-1", NodeState.OFFLINE, "")), false, false);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> sockets = new ArrayList<>();
    private final List<KnownNodes.Row> rows = new ArrayList<>();
    private final CountDownLatch finished = new CountDownLatch(1);

    private interface Responder {
        void respond(DataOutputStream caller) throws Exception;
    }

    @AfterEach
    void close() throws IOException {
        finished.countDown();
        threads.shutdownNow();
        for (ServerSocket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void prefersStatusOfNodeWithQuorum() throws Exception {
        CountDownLatch minorityResponded = new CountDownLatch(1);
        node("lesser", out -> {
            sendStatus(out, WITHOUT_QUORUM);
            minorityResponded.countDown();
        });
        node("greater", out -> {
            minorityResponded.await();
            sendStatus(out, WITH_QUORUM);
        });
        node("silent", out -> finished.await());

        assertEquals(WITH_QUORUM, pollWithLongTimeout().answer().orElseThrow().status());
    }

    @Test
    void returnsMinorityStatusWithoutWaitingForSilentNode() throws Exception {
        node("lesser", out -> sendStatus(out, WITHOUT_QUORUM));
        node("silent", out -> finished.await());
        long begin = System.nanoTime();

        assertEquals(
                WITHOUT_QUORUM, pollWithLongTimeout().answer().orElseThrow().status());

        assertTrue(System.nanoTime() - begin < LONG_TIMEOUT.toNanos());
    }

    @Test
    @Tag("A20")
    void reportsInvalidAndMissingResponsesInTime() throws Exception {
        node("dead", out -> {});
        sockets.get(0).close();
        node("mute", out -> {});
        node("web", out -> out.writeBytes("HTTP/1.1 400 Bad Request\r\n\r\n"));
        node("liar", out -> {
            out.writeInt(RESPONSE_MAGIC);
            out.writeByte(1);
            out.writeInt(1_900_000_000);
        });
        node("newer", out -> {
            out.writeInt(RESPONSE_MAGIC);
            out.writeByte(2);
        });
        node("garbled", out -> {
            out.writeInt(RESPONSE_MAGIC);
            out.writeByte(1);
            out.writeInt(3);
            out.write(new byte[] {1, 2, 3});
        });
        node("silent", out -> finished.await());
        node("dripping", out -> {
            out.writeInt(RESPONSE_MAGIC);
            out.writeByte(1);
            out.writeInt(1_000);
            while (!finished.await(100, TimeUnit.MILLISECONDS)) {
                out.writeByte(1);
            }
        });
        long begin = System.nanoTime();

        PeerPoll poll = poll();

        assertTrue(
                System.nanoTime() - begin < LONG_TIMEOUT.toNanos(),
                "the poll takes about two seconds, plus a margin for a busy machine");
        assertEquals(Optional.empty(), poll.answer());
        assertFailed(poll, "dead", "connection refused");
        assertFailed(poll, "mute", "it closed the connection");
        assertFailed(poll, "web", "its response is not a status");
        assertFailed(poll, "liar", "it claims a status of 1900000000 bytes");
        assertFailed(poll, "newer", "another protocol: a status response of version 2");
        assertFailed(poll, "garbled", "its response cannot be read");
        assertFailed(poll, "silent", "no answer within 1000 ms");
        assertFailed(poll, "dripping", "no response within 2 s");
    }

    @Test
    void skipsOwnServerAndReportsNoFailure() throws Exception {
        node("self", out -> sendStatus(out, WITH_QUORUM));

        PeerPoll poll = poll();

        assertEquals(Optional.empty(), poll.answer());
        assertTrue(poll.failures().isEmpty());
    }

    private static void assertFailed(PeerPoll poll, String name, String why) {
        String failure = poll.failures().getOrDefault(name, "");
        assertTrue(failure.startsWith(why), name + ": " + failure);
    }

    private PeerPoll poll() throws InterruptedException {
        return PeerPoll.of(known(), new StatusClient(Optional.empty(), PeerUsers.ANY, Duration.ofSeconds(1)));
    }

    /** The timeout is so long that a poll which waits for the silent node fails the test. */
    private PeerPoll pollWithLongTimeout() throws InterruptedException {
        return PeerPoll.of(known(), new StatusClient(Optional.empty(), PeerUsers.ANY, LONG_TIMEOUT), LONG_TIMEOUT);
    }

    private KnownNodes known() {
        return new KnownNodes(new UUID(4, 2), "orders", "self", 3, Instant.EPOCH, "loopback", rows);
    }

    private static void sendStatus(DataOutputStream out, ClusterStatus status) throws IOException {
        byte[] bytes = StatusCodec.encode(status).array();
        out.writeInt(RESPONSE_MAGIC);
        out.writeByte(1);
        out.writeInt(bytes.length);
        out.write(bytes);
        out.flush();
    }

    /** Adds a known node whose socket reads a request and then calls the responder. */
    private void node(String name, Responder responder) throws IOException {
        ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        sockets.add(socket);
        rows.add(new KnownNodes.Row(NodeId.random(), name, "127.0.0.1", socket.getLocalPort(), Lifetime.PERMANENT));
        Future<?> unused = threads.submit(() -> {
            try (Socket caller = socket.accept()) {
                new DataInputStream(caller.getInputStream()).readFully(new byte[REQUEST_BYTES]);
                responder.respond(new DataOutputStream(caller.getOutputStream()));
            }
            return null;
        });
    }
}
