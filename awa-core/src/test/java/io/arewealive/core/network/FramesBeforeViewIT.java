package io.arewealive.core.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.testkit.Ports;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A starting node that reaches a member, but not the coordinator of the view. */
@Timeout(120)
class FramesBeforeViewIT {

    private static final Duration SOON = Duration.ofSeconds(30);
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final int COORDINATOR = 0;
    private static final int SEED = 1;
    private static final int OTHER = 2;
    private static final int STARTING = 3;

    private final TestChannels all = TestChannels.overTcp(3);

    @BeforeEach
    void formView() {
        for (int i = 0; i < 3; i++) {
            int[] members = IntStream.rangeClosed(0, i).toArray();
            all.channel(i).setClusterId(CLUSTER);
            all.open(i);
            await().atMost(SOON).until(() -> all.seeEachOther(members));
        }
    }

    @AfterEach
    void close() {
        all.close();
    }

    @Test
    void newNodeExchangesFramesWithMembers() {
        add(all.options());
        all.open(STARTING);

        await().atMost(SOON).until(() -> all.received(STARTING).reachedMembers().contains(all.id(SEED)));
        for (int member : List.of(SEED, OTHER)) {
            sendUntilReceived(STARTING, member, "from the new node");
            sendUntilReceived(member, STARTING, "from member " + member);
        }
        assertFalse(all.received(SEED).lastView().contains(all.id(STARTING)));
    }

    @Test
    void nodeWithClusterWaitsForTheViewBecauseItMayBeACopy() {
        add(all.options()).setClusterId(CLUSTER);
        all.open(STARTING);

        await().during(Duration.ofSeconds(2)).atMost(SOON).until(() -> {
            send(STARTING, SEED, "from the copy");
            return all.received(SEED).texts().isEmpty();
        });
    }

    @Test
    void newNodeWithTheIdOfAMemberIsNotHeard() {
        add(all.options().as(all.id(OTHER)));
        all.open(STARTING);
        await().atMost(SOON).until(() -> all.received(STARTING).reachedMembers().contains(all.id(SEED)));

        await().during(Duration.ofMillis(500)).atMost(SOON).until(() -> {
            send(STARTING, SEED, "from the copy");
            return all.received(SEED).texts().isEmpty();
        });
        send(SEED, OTHER, "for the original");
        await().atMost(SOON)
                .untilAsserted(() -> assertEquals(
                        List.of("for the original"), all.received(OTHER).texts()));
    }

    private JGroupsChannel add(ChannelOptions options) {
        JGroupsChannel channel = all.add(
                options.listenOn("127.0.0.1", Ports.free(), true).withPeers(List.of("127.0.0.1:" + all.port(SEED))));
        all.cuts().cutOneWay(all.id(STARTING), all.id(COORDINATOR));
        return channel;
    }

    private void sendUntilReceived(int from, int to, String text) {
        await().atMost(SOON).until(() -> {
            send(from, to, text);
            return all.received(to).texts().contains(text);
        });
    }

    private void send(int from, int to, String text) {
        all.channel(from).send(all.id(to), Bytes.owning(text.getBytes(UTF_8)));
    }
}
