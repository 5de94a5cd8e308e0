package io.arewealive.core.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.network.setup.ChannelTiming;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import org.jgroups.JChannel;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A JGroups channel of the embedding application. */
class HostChannelIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    private final String clusterName = "host-" + UUID.randomUUID();
    private final TestChannels all = new TestChannels(ChannelTiming.DEFAULT);
    private final List<JChannel> applicationChannels = new ArrayList<>();

    @AfterEach
    void close() {
        all.close();
        applicationChannels.forEach(JChannel::close);
    }

    @Test
    void identifiesNodesAndExchangesFrames() throws Exception {
        for (int i = 0; i < 3; i++) {
            all.add(TestChannels.overHostChannel(connected(), all.options()));
            all.open(i);
        }

        await().atMost(SOON).until(all::allSeeAll);
        all.channel(0).send(all.id(2), Bytes.owning("hello".getBytes(UTF_8)));
        await().atMost(SOON).until(() -> all.received(2).texts().contains("hello"));
        all.channel(1).broadcast(Bytes.owning("all".getBytes(UTF_8)));
        await().atMost(SOON)
                .until(() -> all.received(0).texts().contains("all")
                        && all.received(2).texts().contains("all"));
    }

    @Test
    void closeLeavesTheChannelOfTheApplicationOpen() throws Exception {
        JChannel applicationChannel = connected();
        all.add(TestChannels.overHostChannel(applicationChannel, all.options()));
        all.open(0);

        all.channel(0).close();

        assertTrue(applicationChannel.isConnected());
    }

    @Test
    void refusesObjectThatIsNoChannel() {
        ChannelOptions options =
                TestChannels.overHostChannel("a text", ChannelOptions.of(clusterName, NodeId.random(), "n", 1));

        IllegalArgumentException refused = assertThrows(
                IllegalArgumentException.class,
                () -> JGroupsChannel.create(options, new SplittableRandom(), new Threads("n", System::nanoTime)));

        assertEquals(
                "the application's channel is a java.lang.String, not an org.jgroups.JChannel", refused.getMessage());
    }

    private JChannel connected() throws Exception {
        JChannel channel = new JChannel(
                new SHARED_LOOPBACK(),
                new SHARED_LOOPBACK_PING(),
                new MERGE3(),
                new NAKACK2().useMcastXmit(false),
                new UNICAST3(),
                new STABLE(),
                new GMS().printLocalAddress(false).setJoinTimeout(200));
        applicationChannels.add(channel);
        return channel.connect(clusterName);
    }
}
