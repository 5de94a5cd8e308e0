package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Complete nodes in a cluster that is too large for a JGroups view. */
@Tag("long")
class TwentyTwoNodesIT {
    private static final int SIZE = 22;

    @TempDir
    Path directory;

    @Test
    void nodesJoinReturnMoveAndAreRestartedTogether() throws InterruptedException {
        List<Integer> ports = Ports.free(SIZE + 1);
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongTimeout()) {
            for (int i = 0; i < SIZE; i++) {
                Awa node = cluster.start("n" + i, ports.get(i), i == 0, ports.get(Math.max(0, i - 1)));
                assertTrue(node.awaitJoined(Duration.ofSeconds(30)), "n" + i);
            }
            awaitAllOnline(cluster);

            for (int port : List.of(ports.get(10), ports.get(SIZE))) {
                cluster.node("n10").close();
                awaiting().until(() -> cluster.sees("n15", "n10", NodeState.LEFT));
                cluster.start("n10", port, false, ports.get(0));
                awaitAllOnline(cluster);
                awaiting().until(() -> cluster.seen("n15", "n10").port() == port);
            }

            IntStream.range(0, SIZE)
                    .parallel()
                    .forEach(i -> cluster.node("n" + i).close());
            for (int i = SIZE - 1; i >= 0; i--) {
                cluster.start("n" + i, ports.get(i == 10 ? SIZE : i), false, ports.get(0));
            }
            awaitAllOnline(cluster);
        }
    }

    @Test
    void deletedNodeReturnsWithTheTableOfASmallCluster() throws InterruptedException {
        List<Integer> ports = Ports.free(SIZE);
        try (var cluster = new TestCluster(directory, Transport.TCP).withLongTimeout()) {
            for (int i = 0; i < SIZE; i++) {
                assertTrue(cluster.start("n" + i, ports.get(i), i == 0, ports.get(0))
                        .awaitJoined(Duration.ofSeconds(30)));
                if (i == 5) {
                    NodeId id = cluster.node("n5").status().viewerId();
                    cluster.node("n5").close();
                    awaiting()
                            .until(() ->
                                    cluster.node("n0").nodes().delete(id, false).isDone());
                }
            }
            awaiting().until(() -> cluster.node("n0").status().summary().online() == SIZE - 1);

            cluster.start("n5", ports.get(5), false, ports.get(0));

            awaitAllOnline(cluster);
        }
    }

    private static void awaitAllOnline(TestCluster cluster) {
        awaiting().untilAsserted(() -> {
            for (int i = 0; i < SIZE; i++) {
                ClusterStatus status = cluster.node("n" + i).status();
                assertTrue(status.synced(), status.viewer());
                assertEquals(SIZE, status.summary().online(), status.viewer());
            }
        });
    }
}
