package io.arewealive.standalone;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.StatusCodec;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code awa status} beside a server that does not respond for a while. Another node is a socket that responds when the test allows it. */
@Tag("A17")
@Timeout(120)
class SlowServerIT {

    private static final int RESPONSE_MAGIC = 0x41574161;
    private static final int REQUEST_BYTES = 21;
    private static final ClusterStatus PEER_STATUS =
            Statuses.cluster(List.of(Statuses.node("db-1", NodeState.OFFLINE, "unreachable")));

    private final CountDownLatch localMayRespond = new CountDownLatch(1);
    private final CountDownLatch peerWasQueried = new CountDownLatch(1);
    private final CountDownLatch peerMayRespond = new CountDownLatch(1);
    private CommandFixture awa;
    private ServerSocket peer;
    private volatile boolean peerDisconnects;

    @BeforeEach
    void startPeer(@TempDir Path home) throws IOException {
        awa = new CommandFixture(home);
        awa.servers.hangingUntil(localMayRespond);
        peer = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        var rows = List.of(
                new KnownNodes.Row(NodeId.random(), "db-2", "127.0.0.1", peer.getLocalPort(), Lifetime.PERMANENT));
        new KnownNodes(new UUID(4, 2), "orders", "db-1", 3, Instant.EPOCH, "loopback", rows)
                .write(Files.createDirectories(home.resolve("data")));
        inBackground(this::servePeer);
    }

    @AfterEach
    void close() throws IOException {
        localMayRespond.countDown();
        peerMayRespond.countDown();
        peer.close();
    }

    @Test
    void queriesPeerSoonWhenServerHangs() {
        peerMayRespond.countDown();
        long begin = System.nanoTime();

        var run = awa.run("status");

        assertTrue(System.nanoTime() - begin < Duration.ofSeconds(8).toNanos(), run::toString);
        assertEquals(2, run.code(), run::toString);
        assertTrue(run.err().contains("has not responded yet and may be hung"), run::toString);
        assertTrue(run.err().contains("awa: asked db-1 at 127.0.0.1:" + peer.getLocalPort()), run::toString);
    }

    @Test
    void prefersLocalServerThatRespondsFirst() {
        inBackground(() -> {
            peerWasQueried.await();
            localMayRespond.countDown();
        });

        var run = awa.run("status");

        assertEquals(0, run.code(), run::toString);
        assertEquals("", run.err());
        assertEquals(0, peerWasQueried.getCount(), "the peer was queried, too");
    }

    @Test
    void waitsForLocalServerWhenNoPeerResponds() throws Exception {
        peerDisconnects = true;
        inBackground(() -> {
            peerWasQueried.await();
            await().atMost(Duration.ofMinutes(1)).until(() -> !isQueryingPeers());
            localMayRespond.countDown();
        });

        var run = awa.run("status");

        assertEquals(0, run.code(), run::toString);
        assertEquals("", run.err());
    }

    private static boolean isQueryingPeers() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("awa-peer-status"));
    }

    private interface Work {
        void run() throws Exception;
    }

    private static void inBackground(Work work) {
        var thread = new Thread(() -> {
            try {
                work.run();
            } catch (Exception e) {
                // the test has ended
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void servePeer() throws Exception {
        try (Socket caller = peer.accept()) {
            new DataInputStream(caller.getInputStream()).readFully(new byte[REQUEST_BYTES]);
            peerWasQueried.countDown();
            if (peerDisconnects) {
                return;
            }
            peerMayRespond.await();
            byte[] status = StatusCodec.encode(PEER_STATUS).array();
            var out = new DataOutputStream(caller.getOutputStream());
            out.writeInt(RESPONSE_MAGIC);
            out.writeByte(1);
            out.writeInt(status.length);
            out.write(status);
            out.flush();
        }
    }
}
