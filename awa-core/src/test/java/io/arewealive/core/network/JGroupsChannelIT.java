package io.arewealive.core.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.StartException;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.network.setup.ChannelTiming;
import io.arewealive.testkit.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The channel over real sockets of the loopback interface. */
class JGroupsChannelIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void nodesThatStartTogetherSeeEachOtherAndExchangeFrames() {
        try (TestChannels all = TestChannels.overTcp(3).openAll()) {
            awaitAll(all);

            all.channel(0).send(all.id(1), body("to one"));
            all.channel(2).broadcast(body("to all"));

            await().atMost(SOON).until(() -> all.received(1).texts().contains("to one"));
            await().atMost(SOON).until(() -> all.received(0).texts().contains("to all"));
            await().atMost(SOON).until(() -> all.received(1).texts().contains("to all"));
            assertEquals(List.of(), all.received(2).texts());
            Heard.Received frame = all.received(0).frames().get(0);
            assertEquals(all.id(2), frame.from());
            assertEquals(3, frame.incarnation());
            assertEquals(Channel.NO_CLUSTER, frame.clusterId());
        }
    }

    @Test
    void keepsTheOrderOfFramesFromOneSender() {
        try (TestChannels all = TestChannels.overTcp(2).openAll()) {
            awaitAll(all);

            for (int i = 0; i < 2_000; i++) {
                all.channel(0).send(all.id(1), body("" + i));
            }

            await().atMost(SOON).until(() -> all.received(1).frames().size() == 2_000);
            List<Integer> arrived =
                    all.received(1).texts().stream().map(Integer::valueOf).toList();
            assertEquals(arrived.stream().sorted().toList(), arrived);
        }
    }

    @Test
    void closedNodeLeavesTheViewAtOnce() {
        try (TestChannels all = TestChannels.overTcp(3).openAll()) {
            awaitAll(all);

            all.channel(0).close();

            await().atMost(SOON).until(() -> all.seeEachOther(1, 2));
        }
    }

    @Test
    @Tag("C11")
    void refusesFramesOfOtherClustersButNotOfJoiningNodes() {
        try (TestChannels all = TestChannels.overTcp(3).openAll()) {
            awaitAll(all);
            all.channel(0).setClusterId(UUID.randomUUID());
            all.channel(1).setClusterId(UUID.randomUUID());

            all.channel(0).broadcast(body("hello"));

            await().atMost(SOON).until(() -> all.received(2).texts().contains("hello"));
            await().atMost(SOON)
                    .until(() ->
                            all.received(1).refusals().stream().anyMatch(why -> why.startsWith("another cluster")));
            assertEquals(List.of(), all.received(1).texts());
        }
    }

    @Test
    void suspectedNodeLeavesTheViewAndReturns() {
        try (TestChannels all = TestChannels.overTcp(3).openAll()) {
            awaitAll(all);
            all.cuts().cut(all.id(2));
            all.channel(0).setSuspectedNodes(Set.of(all.id(2)));
            all.channel(1).setSuspectedNodes(Set.of(all.id(2)));
            all.channel(2).setSuspectedNodes(Set.of(all.id(0), all.id(1)));
            await().atMost(SOON).until(() -> all.seeEachOther(0, 1) && all.seeEachOther(2));

            all.cuts().heal();
            all.channel(0).setSuspectedNodes(Set.of());
            all.channel(1).setSuspectedNodes(Set.of());
            all.channel(2).setSuspectedNodes(Set.of());

            awaitAll(all);
        }
    }

    /** The caller is the node's loop, and a coordinator waits for the other members to acknowledge a view. */
    @Test
    void suspicionChangesTheViewOnAnotherThread() {
        try (TestChannels all = TestChannels.overTcp(2).openAll()) {
            awaitAll(all);
            all.cuts().cut(all.id(1));

            all.channel(0).setSuspectedNodes(Set.of(all.id(1)));

            await().atMost(SOON).until(() -> all.seeEachOther(0));
            assertEquals(false, all.received(0).viewThreads().contains(Thread.currentThread()));
        }
    }

    @Test
    void refusesConfiguredPortThatIsInUse() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestChannels all = new TestChannels(ChannelTiming.DEFAULT)) {
            JGroupsChannel channel = all.add(all.options().listenOn("127.0.0.1", taken.getLocalPort(), true));

            StartException refused = assertThrows(StartException.class, () -> channel.open(new Heard()));

            assertEquals(StartException.Reason.PORT_IN_USE, refused.reason());
            assertTrue(refused.getMessage().contains("127.0.0.1:" + taken.getLocalPort()), refused.getMessage());
        }
    }

    /** 192.0.2.1 belongs to no machine, and a name with an empty label is never valid. */
    @ParameterizedTest
    @CsvSource({"192.0.2.1, 127.0.0.1", "a..b, 127.0.0.1", "127.0.0.1, a..b"})
    void missingAddressIsReportedAsTemporary(String bindAddress, String advertisedAddress) {
        try (TestChannels all = new TestChannels(ChannelTiming.DEFAULT)) {
            ChannelOptions options = TestChannels.advertising(
                    advertisedAddress, 0, all.options().listenOn(bindAddress, Ports.free(), true));

            StartException refused =
                    assertThrows(StartException.class, () -> all.add(options).open(new Heard()));

            assertEquals(StartException.Reason.NOT_YET, refused.reason());
            String missing = bindAddress.equals("127.0.0.1") ? advertisedAddress : bindAddress;
            assertTrue(refused.getMessage().contains(missing), refused.getMessage());
        }
    }

    @Test
    void usesNextPortIfTheDefaultPortIsInUse() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestChannels all = new TestChannels(ChannelTiming.DEFAULT)) {
            JGroupsChannel channel = all.add(all.options().listenOn("127.0.0.1", taken.getLocalPort(), false));

            channel.open(new Heard());
            channel.join();

            int port = channel.port();
            assertTrue(port > taken.getLocalPort() && port <= taken.getLocalPort() + 9, "port " + port);
        }
    }

    /** An application may use JGroups itself, and configure it with system properties for the whole JVM. */
    @Test
    void ignoresSystemPropertiesForJGroupsOfTheApplication() {
        Map<String, String> properties = Map.of(
                "jgroups.bind_addr", "192.0.2.7",
                "jgroups.bind_port", "1",
                "jgroups.external_addr", "192.0.2.8",
                "jgroups.external_port", "2",
                "jgroups.tcp.client_bind_addr", "192.0.2.9");
        properties.forEach(System::setProperty);
        try (TestChannels all = TestChannels.overTcp(2).openAll()) {
            awaitAll(all);
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }
    }

    private static void awaitAll(TestChannels all) {
        await().atMost(SOON).until(all::allSeeAll);
    }

    private static Bytes body(String text) {
        return Bytes.owning(text.getBytes(UTF_8));
    }
}
