package io.arewealive.core.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.setup.ChannelOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two processes with the same node id, as after copying a data directory. */
class DuplicateNodesIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void laterDuplicateIsRejectedAndFirstNodeGetsTheFrames() {
        try (TestChannels all = TestChannels.inMemory(2)) {
            all.openAll();
            await().atMost(SOON).until(all::allSeeAll);
            ChannelOptions twin = all.options();
            all.add(new ChannelOptions(
                    twin.clusterName(),
                    all.id(1),
                    "twin",
                    1_000,
                    twin.listen(),
                    twin.advertised(),
                    twin.peers(),
                    twin.timing(),
                    ChannelOptions.Transport.SHARED_LOOPBACK,
                    twin.hostChannel(),
                    twin.keys(),
                    twin.isInsecure()));
            all.open(2);

            await().atMost(SOON).until(() -> !all.received(2).duplicateNodes().isEmpty());
            await().atMost(SOON).until(() -> {
                all.channel(0).send(all.id(1), Bytes.owning("who".getBytes(UTF_8)));
                return all.received(1).texts().contains("who");
            });
            assertEquals(List.of(), all.received(1).duplicateNodes());
            assertLinesMatch(
                    List.of(".* so the one at .* is rejected; .*"),
                    all.received(2).duplicateNodes());
        }
    }
}
