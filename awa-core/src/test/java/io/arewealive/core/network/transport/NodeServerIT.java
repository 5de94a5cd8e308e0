package io.arewealive.core.network.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.DataInput;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.DefaultThreadFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

class NodeServerIT {

    private static final byte[] HELLO = "hello".getBytes(StandardCharsets.US_ASCII);

    private final List<NodeServer> servers = new CopyOnWriteArrayList<>();

    /** Records received packets as text. */
    private static final class Inbox implements NodeServer.Uplink {
        private final List<String> packets = new CopyOnWriteArrayList<>();
        private final List<Address> ended = new CopyOnWriteArrayList<>();

        @Override
        public void receive(NodeConnection from, DataInput in, int length) throws IOException {
            byte[] packet = new byte[length];
            in.readFully(packet);
            packets.add(new String(packet, StandardCharsets.US_ASCII) + " from " + from.peer());
        }

        @Override
        public void connectionEnded(Address peer) {
            ended.add(peer);
        }

        @Override
        public boolean isMember(Address peer) {
            return true;
        }
    }

    @AfterEach
    void close() {
        servers.forEach(NodeServer::close);
    }

    /** The later connection of one side must not close the one that the other side keeps. */
    @RepeatedTest(20)
    void simultaneousConnectionsAreReducedToTheSameOne() throws Exception {
        var first = new Inbox();
        var second = new Inbox();
        NodeServer one = server(first);
        NodeServer other = server(second);
        var barrier = new CyclicBarrier(2);

        var sent = CompletableFuture.allOf(
                CompletableFuture.runAsync(() -> send(barrier, one, other)),
                CompletableFuture.runAsync(() -> send(barrier, other, one)));

        sent.get();
        await().until(() ->
                one.allConnections().size() == 1 && other.allConnections().size() == 1);
        one.send(other.localAddress(), List.of(ByteBuffer.wrap(HELLO)));
        other.send(one.localAddress(), List.of(ByteBuffer.wrap(HELLO)));
        await().until(() -> second.packets.contains("hello from " + one.localAddress()));
        await().until(() -> first.packets.contains("hello from " + other.localAddress()));
        assertEquals(1, one.allConnections().size());
        assertEquals(1, other.allConnections().size());
    }

    private static void send(CyclicBarrier barrier, NodeServer from, NodeServer to) {
        try {
            barrier.await();
            from.send(to.localAddress(), List.of(ByteBuffer.wrap(HELLO)));
        } catch (IOException e) {
            // its connection was the one that was closed; JGroups retransmits what was lost
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void reportsConnectionThatEndsAtOnceAndDoesNotKeepIt() throws Exception {
        var inbox = new Inbox();
        NodeServer server = server(inbox);
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            var peer = new IpAddress(InetAddress.getLoopbackAddress(), listener.getLocalPort());
            server.send(peer, List.of(ByteBuffer.wrap(HELLO)));
            assertTrue(server.isConnectedTo(peer));

            listener.accept().close();

            await().until(() -> inbox.ended.contains(peer));
            assertFalse(server.isConnectedTo(peer));
        }
    }

    @Test
    void skipsPortInUseAndFailsIfNoneIsLeft() throws Exception {
        int taken = server(new Inbox()).port();

        assertNotEquals(taken, server(new Inbox(), taken, taken + 50).port());
        assertThrows(BindException.class, () -> server(new Inbox(), taken, taken));
    }

    /** As when a whole cluster starts. With the usual backlog of 50, most of the connections would be refused. */
    @Test
    void acceptsManySimultaneousConnectionsIntoTheBacklog() throws Exception {
        int port = bound(new Inbox(), 0, 0).port();
        List<Socket> clients = new ArrayList<>();
        try {
            while (clients.size() < 120) { // below the limits of current operating systems
                var client = new Socket();
                clients.add(client);
                client.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 500);
            }
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    @Test
    void keepsAConnectionOpenUntilASlowPeerHasReadTheLastPacket() throws Exception {
        NodeServer leaving = server(new Inbox());
        var inbox = new Inbox();
        NodeServer slow = bound(inbox, 0, 0);
        leaving.send(slow.localAddress(), List.of(ByteBuffer.wrap(HELLO)));
        var closing = new Thread(() -> leaving.closeWhenRead(600_000));

        closing.start();
        await().atMost(1, TimeUnit.MINUTES).until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        assertTrue(leaving.isConnectedTo(slow.localAddress()));

        slow.start();
        await().atMost(1, TimeUnit.MINUTES).until(() -> !closing.isAlive());
        assertEquals(List.of("hello from " + leaving.localAddress()), inbox.packets);
    }

    private NodeServer server(Inbox inbox) throws IOException {
        return server(inbox, 0, 0);
    }

    private NodeServer server(Inbox inbox, int firstPort, int lastPort) throws IOException {
        NodeServer server = bound(inbox, firstPort, lastPort);
        server.start();
        return server;
    }

    private NodeServer bound(Inbox inbox, int firstPort, int lastPort) throws IOException {
        var rules = new InboundHandshake.Rules(
                Runnable::run,
                10,
                new NonMemberLimits(renewal -> {}),
                end -> CompletableFuture.completedFuture(null),
                () -> 2_000,
                Optional.empty(),
                secret -> {});
        var server = new NodeServer(
                new DefaultThreadFactory("awa-test", true),
                new NodeServer.ListenAddress(InetAddress.getLoopbackAddress(), firstPort, lastPort, null, 0, true),
                new NodeConnection.DialOptions(null, 2_000, () -> 2_000, Optional.empty()),
                rules,
                (from, cluster) -> Optional.empty(),
                inbox,
                new HandshakeErrors((from, why) -> {}));
        servers.add(server);
        return server;
    }
}
