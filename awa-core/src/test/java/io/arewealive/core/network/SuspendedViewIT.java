package io.arewealive.core.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.transport.TcpTransport;
import io.arewealive.node.NodeId;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Channels that find each other by the addresses of the node table, over real sockets. */
class SuspendedViewIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final UUID CLUSTER = new UUID(7, 7);

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost"})
    void firstFrameReachesNodeAtTheAddressOfItsRow(String host) {
        try (TestChannels all = TestChannels.overTcp(3)) {
            openSuspended(all, host, 0, 1, 2);

            send(all, 0, 2, "first");

            await().atMost(SOON).until(() -> all.received(2).texts().contains("first"));
            assertEquals(List.of(), all.channel(1).connectedNodes());
        }
    }

    @Test
    void viewDissolvesAndFormsAgainWhileFramesKeepArriving() {
        try (TestChannels all = TestChannels.overTcp(3).openAll()) {
            await().atMost(SOON).until(all::allSeeAll);

            List.of(0, 1, 2).forEach(i -> all.channel(i).setMemberAddresses(others(all, i, "127.0.0.1"), true));
            await().atMost(SOON).until(() -> all.seeEachOther(0) && all.seeEachOther(1) && all.seeEachOther(2));
            send(all, 1, 2, "without a view");
            await().atMost(SOON).until(() -> all.received(2).texts().contains("without a view"));
            assertEquals(List.of(), all.received(2).closed());

            List.of(0, 1, 2).forEach(i -> all.channel(i).setMemberAddresses(others(all, i, "127.0.0.1"), false));
            await().atMost(SOON).untilAsserted(() -> assertEquals(true, all.allSeeAll(), all.views()));
        }
    }

    @Test
    void endOfProcessIsReportedAndItsSuccessorIsReached() {
        try (TestChannels all = TestChannels.overTcp(2)) {
            openSuspended(all, "127.0.0.1", 0, 1);
            send(all, 1, 0, "hello");
            await().atMost(SOON).until(() -> all.received(0).texts().contains("hello"));

            all.channel(1).close();
            await().atMost(SOON).until(() -> all.received(0).closed().contains(all.id(1)));
            all.add(all.options().as(all.id(1)).listenOn("127.0.0.1", all.port(1), true));
            all.open(2);
            await().atMost(SOON).until(() -> all.seeEachOther(2));

            send(all, 0, 1, "again");
            await().atMost(SOON).until(() -> all.received(2).texts().contains("again"));
        }
    }

    @Test
    void anotherNodeAtTheAddressOfTheRowGetsNothing() {
        try (TestChannels all = TestChannels.overTcp(2)) {
            openSuspended(all, "127.0.0.1", 0, 1);
            NodeId previous = NodeId.random();
            String address = "127.0.0.1:" + all.port(1);
            all.channel(0).setMemberAddresses(Map.of(previous, address, all.id(1), address), true);

            all.channel(0).send(previous, Bytes.owning("for another".getBytes(UTF_8)));
            send(all, 0, 1, "for you");

            await().atMost(SOON).until(() -> all.received(1).texts().contains("for you"));
            assertEquals(List.of("for you"), all.received(1).texts());
        }
    }

    /** The node has lost its data, and so has a new id. */
    @Test
    void nodeWithoutClusterAtTheAddressOfTheRowLearnsOfTheCluster() {
        try (TestChannels all = TestChannels.overTcp(1)) {
            all.add(all.options().listenOn("127.0.0.1", Ports.free(1).get(0), true));
            all.open(1);
            await().atMost(SOON).until(() -> all.seeEachOther(1));
            NodeId previous = NodeId.random();
            open(all, 0, Map.of(previous, "127.0.0.1:" + all.port(1)));

            all.channel(0).send(previous, Bytes.owning("ping".getBytes(UTF_8)));

            await().atMost(SOON).until(() -> all.received(1).reachedMembers().contains(all.id(0)));
        }
    }

    @Test
    void newNodeReachesSeedThatHasNoView() {
        try (TestChannels all = TestChannels.overTcp(2)) {
            open(all, 0, Map.of());
            all.open(1);

            await().atMost(SOON).until(() -> all.received(1).reachedMembers().contains(all.id(0)));
            send(all, 1, 0, "join");
            await().atMost(SOON).until(() -> all.received(0).texts().contains("join"));
            send(all, 0, 1, "welcome");
            await().atMost(SOON).until(() -> all.received(1).texts().contains("welcome"));
            assertEquals(Set.of(all.id(0)), all.received(0).lastView());
        }
    }

    @Test
    void copyOfRunningNodeLeavesBeforeItHasContactedOthers() {
        try (TestChannels all = TestChannels.overTcp(2)) {
            openSuspended(all, "127.0.0.1", 0, 1);
            all.add(all.options()
                    .as(all.id(1))
                    .listenOn("127.0.0.1", Ports.free(1).get(0), true));
            open(all, 2, others(all, 2, "127.0.0.1"));
            send(all, 2, 0, "from the copy");

            await().atMost(SOON).until(() -> !all.received(2).duplicateNodes().isEmpty());
            send(all, 1, 0, "from the original");
            await().atMost(SOON).until(() -> all.received(0).texts().contains("from the original"));
            assertEquals(List.of("from the original"), all.received(0).texts());
            assertEquals(List.of(), all.received(1).duplicateNodes());
        }
    }

    /** Three handshakes time out one after the other on a node with a view, which takes longer than the limit for a whole handshake. */
    @Test
    void waitsLongerForHandshakeThanNodeWithView() throws IOException {
        try (TestChannels large = TestChannels.overTcp(1);
                TestChannels small = TestChannels.overTcp(1).openAll()) {
            openSuspended(large, "127.0.0.1", 0);
            try (var slow = new Socket(InetAddress.getLoopbackAddress(), large.port(0))) {
                for (int i = 0; i < 3; i++) {
                    try (var silent = new Socket(InetAddress.getLoopbackAddress(), small.port(0))) {
                        silent.setSoTimeout((int) SOON.toMillis());
                        assertEquals(-1, silent.getInputStream().read());
                    }
                }

                slow.setSoTimeout(1);
                assertThrows(SocketTimeoutException.class, slow.getInputStream()::read);
            }
        }
    }

    @Tag("long")
    @Test
    void idleConnectionIsClosedWithoutAlarmAndOpenedAgain() {
        try (TestChannels all = TestChannels.overTcp(3)) {
            openSuspended(all, "127.0.0.1", 0, 1, 2);
            send(all, 1, 0, "once");
            await().atMost(SOON).until(() -> all.received(0).texts().contains("once"));

            await().atMost(TcpTransport.IDLE_INTERVAL.multipliedBy(5)).until(() -> {
                send(all, 2, 0, "often");
                return all.channel(0).connectedNodes().equals(List.of(all.id(2)));
            });

            send(all, 0, 1, "again");
            await().atMost(SOON).until(() -> all.received(1).texts().contains("again"));
            assertFalse(all.received(0).closed().contains(all.id(1)));
            assertEquals(List.of(), all.received(1).closed());
        }
    }

    private static void openSuspended(TestChannels all, String host, int... indexes) {
        for (int index : indexes) {
            open(all, index, others(all, index, host));
        }
        for (int index : indexes) {
            await().atMost(SOON).until(() -> all.seeEachOther(index));
        }
    }

    /** Opens a channel in the order of a node that finds a large table in its log. */
    private static void open(TestChannels all, int index, Map<NodeId, String> addresses) {
        JGroupsChannel channel = all.channel(index);
        channel.setClusterId(CLUSTER);
        channel.open(all.received(index));
        channel.setMemberAddresses(addresses, true);
        channel.join();
    }

    private static Map<NodeId, String> others(TestChannels all, int index, String host) {
        Map<NodeId, String> addresses = new HashMap<>();
        for (int i = 0; i < all.size(); i++) {
            if (i != index) {
                addresses.put(all.id(i), host + ":" + all.port(i));
            }
        }
        return addresses;
    }

    private static void send(TestChannels all, int from, int to, String text) {
        all.channel(from).send(all.id(to), Bytes.owning(text.getBytes(UTF_8)));
    }
}
