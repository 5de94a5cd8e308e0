package io.arewealive.core.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import io.arewealive.testkit.Ports;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Processes that are killed or suspended, as observed by two nodes in this JVM. */
@Timeout(300)
@EnabledOnOs(OS.LINUX)
class ProcessEndIT {

    private static final Duration SOON = Duration.ofSeconds(60);

    @Test
    void detectsKilledProcessThatHadConnectedToThisNode() {
        try (Trio trio = Trio.withChildLast()) {
            trio.awaitView();

            trio.killAndMeasure("it had connected");
        }
    }

    @Test
    void detectsKilledProcessThatThisNodeHadConnectedTo() {
        try (Trio trio = Trio.withChildFirst()) {
            trio.awaitView();

            trio.killAndMeasure("this node had connected");
        }
    }

    @Test
    void detectsKilledProcessWithoutAnyPreviousMessage() {
        try (Trio trio = Trio.withChildThatKnowsOne()) {
            trio.awaitViewOnly();
            await().pollDelay(Duration.ofSeconds(2)).atMost(SOON).until(() -> true);

            trio.killAndMeasure("idle");
        }
    }

    @Test
    void restartedProcessReplacesKilledOneInTheView() {
        try (Trio trio = Trio.withChildLast()) {
            trio.awaitView();
            trio.child.kill();

            try (ChildNode again = trio.startChild(2)) {
                await().atMost(SOON).until(() -> again.lines().contains("view 3"));
                trio.all.channel(0).send(again.id(), Bytes.owning("you".getBytes(UTF_8)));
                await().atMost(SOON)
                        .until(() -> trio.all.received(0).frames().stream()
                                .anyMatch(frame ->
                                        frame.incarnation() == 2 && frame.text().equals("echo you")));
            }
        }
    }

    @Test
    void suspendedProcessDelaysNoOtherNodeAndReturns() {
        try (Trio trio = Trio.withChildLast()) {
            trio.awaitView();
            JGroupsChannel sender = trio.all.channel(0);
            Heard other = trio.all.received(1);
            trio.child.suspend();
            Bytes large = Bytes.owning(new byte[1 << 20]);

            long slowestSend = 0;
            long slowestDelivery = 0;
            for (int i = 0; i < 60; i++) {
                String ping = "ping " + i;
                long start = System.nanoTime();
                sender.send(trio.child.id(), large);
                sender.send(trio.all.id(1), Bytes.owning(ping.getBytes(UTF_8)));
                long sent = System.nanoTime();
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .atMost(SOON)
                        .until(() -> other.texts().contains(ping));
                slowestSend = Math.max(slowestSend, sent - start);
                slowestDelivery = Math.max(slowestDelivery, System.nanoTime() - start);
            }
            report(String.format(
                    "with a suspended process: slowest send %d us, slowest delivery to another node %d us, dropped %d",
                    TimeUnit.NANOSECONDS.toMicros(slowestSend),
                    TimeUnit.NANOSECONDS.toMicros(slowestDelivery),
                    sender.dropped()));
            assertTrue(sender.dropped() > 0, "the queue of the suspended process never filled up");
            assertTrue(
                    slowestDelivery < TimeUnit.SECONDS.toNanos(10),
                    "a frame to another node took " + slowestDelivery + " ns");

            sender.setSuspectedNodes(Set.of(trio.child.id()));
            trio.all.channel(1).setSuspectedNodes(Set.of(trio.child.id()));
            await().atMost(SOON).until(() -> trio.all.seeEachOther(0, 1));
            trio.child.resume();
            sender.setSuspectedNodes(Set.of());
            trio.all.channel(1).setSuspectedNodes(Set.of());
            long start = System.nanoTime();
            trio.awaitView();
            report(String.format(
                    "after resuming: one view in %d ms", TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)));
        }
    }

    @Test
    void channelClosesInTimeDespiteSuspendedProcess() {
        try (Trio trio = Trio.withChildLast()) {
            trio.awaitView();
            trio.child.suspend();
            for (int i = 0; i < 30; i++) {
                trio.all.channel(0).send(trio.child.id(), Bytes.owning(new byte[1 << 20]));
            }

            long start = System.nanoTime();
            trio.all.channel(0).close();
            long took = System.nanoTime() - start;

            report(String.format("closed with a suspended process in %d ms", TimeUnit.NANOSECONDS.toMillis(took)));
            assertTrue(took < TimeUnit.SECONDS.toNanos(30), "closing took " + took + " ns");
            await().atMost(SOON).until(() -> threadsOf("n0").isEmpty());
        }
    }

    static List<String> threadsOf(String node) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("awa-channel-" + node + "-"))
                .sorted()
                .toList();
    }

    private static void report(String figures) {
        System.out.println("measured: " + figures);
    }

    /** Two nodes in this JVM, and one in a separate process. */
    private static final class Trio implements AutoCloseable {

        private final TestChannels all = TestChannels.overTcp(2);
        private final NodeId childId = NodeId.random();
        private final int port = Ports.free();
        private ChildNode child;

        static Trio withChildLast() {
            Trio trio = new Trio();
            trio.all.openAll();
            await().atMost(SOON).until(trio.all::allSeeAll);
            trio.child = trio.startChild(1);
            return trio;
        }

        static Trio withChildThatKnowsOne() {
            Trio trio = new Trio();
            trio.all.open(0);
            await().atMost(SOON).until(() -> trio.all.seeEachOther(0));
            trio.all.open(1);
            await().atMost(SOON).until(trio.all::allSeeAll);
            trio.child = trio.startChild(1, List.of("127.0.0.1:" + trio.all.port(0)));
            return trio;
        }

        static Trio withChildFirst() {
            Trio trio = new Trio();
            trio.child = trio.startChild(1);
            await().atMost(SOON).until(() -> trio.child.lines().contains("view 1"));
            List<String> childToo = List.of("127.0.0.1:" + trio.port);
            trio.all.channel(0).setPeers(childToo);
            trio.all.channel(1).setPeers(childToo);
            trio.all.openAll();
            return trio;
        }

        ChildNode startChild(long incarnation) {
            List<String> peers = List.of("127.0.0.1:" + all.port(0), "127.0.0.1:" + all.port(1));
            return startChild(incarnation, peers);
        }

        ChildNode startChild(long incarnation, List<String> peers) {
            return ChildNode.start(all.clusterName(), childId, incarnation, port, peers);
        }

        void awaitViewOnly() {
            Set<NodeId> expected = Set.of(all.id(0), all.id(1), childId);
            await().atMost(SOON)
                    .until(() -> all.received(0).lastView().equals(expected)
                            && all.received(1).lastView().equals(expected));
        }

        void awaitView() {
            awaitViewOnly();
            for (int i = 0; i < 2; i++) {
                JGroupsChannel from = all.channel(i);
                Heard heard = all.received(i);
                await().atMost(SOON).until(() -> {
                    from.send(childId, Bytes.owning("hello".getBytes(UTF_8)));
                    return heard.texts().contains("echo hello");
                });
            }
        }

        void killAndMeasure(String how) {
            // A connection may have closed before: if two nodes connect to each other at once, one connection is
            // dropped.
            List<Integer> before = List.of(closedConnections(0), closedConnections(1));
            long start = System.nanoTime();
            child.kill();
            for (int i = 0; i < 2; i++) {
                int node = i;
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .atMost(SOON)
                        .until(() -> closedConnections(node) > before.get(node));
            }
            report(String.format(
                    "killed (%s): both other nodes noticed after %d ms, %s events before",
                    how, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start), before));
        }

        private int closedConnections(int node) {
            return Collections.frequency(all.received(node).closed(), childId);
        }

        @Override
        public void close() {
            child.close();
            all.close();
        }
    }
}
