package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.LeadershipOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManyLeadershipsIT {

    private static final int PARTITIONS = 64;

    private final Map<Integer, String> consumers = new ConcurrentHashMap<>();
    private final AtomicInteger overlaps = new AtomicInteger();

    @TempDir
    Path directory;

    @Test
    void partitionsSpreadOverAllNodesWithoutThreadsForListenersBesideOneThatBlocks() {
        var release = new CompletableFuture<Boolean>();
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(18_993, "many-a", "many-b", "many-c")) {
            cluster.node("many-a").leadership("slow").addListener((leads, token) -> release.join());
            consume(cluster, "many-a");
            awaiting().until(this::shares, List.of(64L)::equals);

            consume(cluster, "many-b");
            consume(cluster, "many-c");
            awaiting().until(this::shares, List.of(21L, 21L, 22L)::equals);
            awaiting().until(ManyLeadershipsIT::listenerThreads, List.of("awa-leader-many-a-slow")::equals);

            cluster.node("many-c").close();
            awaiting().until(this::shares, List.of(32L, 32L)::equals);
            assertEquals(0, overlaps.get());
            release.complete(true);
        }
    }

    private void consume(TestCluster cluster, String node) {
        LeadershipOptions options = LeadershipOptions.DEFAULT.withBalancingGroup("orders");
        IntStream.range(0, PARTITIONS)
                .forEach(partition -> cluster.node(node)
                        .leadership("orders-" + partition, options)
                        .whileLeader(token -> {
                            overlaps.addAndGet(consumers.put(partition, node) == null ? 0 : 1);
                            try {
                                new CountDownLatch(1).await();
                            } finally {
                                consumers.remove(partition, node);
                            }
                        }));
    }

    private List<Long> shares() {
        return consumers.values().stream()
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()))
                .values()
                .stream()
                .sorted()
                .toList();
    }

    private static List<String> listenerThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("awa-leader-many-"))
                .toList();
    }
}
