package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimHost;
import io.arewealive.core.storage.log.MemoryDisk;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All servers of a cluster are stopped gracefully, in any order, while a client writes. Then some of them are started again. */
class PowerOffTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private LocalCluster cluster = new LocalCluster(1);
    private boolean witness;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void everyQuorumOfTheLastVotersContinues(int size) {
        orders(size).forEach(this::stopAllAndStartEachQuorum);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {4, 5})
    void lastVotersContinueIfOtherNodesCouldReplaceThem(int size) {
        List<List<Integer>> orders = new ArrayList<>(orders(size));
        Collections.shuffle(orders, new Random(size));
        orders.subList(0, 6).forEach(this::stopAllAndStartEachQuorum);
    }

    @Test
    @Tag("slow")
    void anyTwoOfTwoNodesAndWitnessContinue() {
        witness = true;
        orders(3).forEach(this::stopAllAndStartEachQuorum);
    }

    @Test
    void rollingRestartDelaysNoWrite() {
        for (int number = 1; number <= 3; number++) {
            cluster.start(number, number == 1);
            cluster.settle(TIMEOUT, number);
        }
        cluster.runUntil(TIMEOUT, "three voters", () -> voters(1).size() == 3);

        for (int round = 0; round < 9; round++) {
            int stopped = 1 + round % 3;
            int other = 1 + stopped % 3;
            cluster.stop(stopped);
            long begin = cluster.nanos();
            assertInstanceOf(Outcome.Done.class, cluster.client.writeAndWait(other, set(round)));
            Duration took = Duration.ofNanos(cluster.nanos() - begin);
            assertTrue(took.toMillis() < 100, () -> "a write took " + took);
            assertEquals(List.of(1, 2, 3), voters(other));
            cluster.boot(cluster.host(stopped));
            cluster.settle(TIMEOUT, 1, 2, 3);
        }
    }

    /** When the power fails, no disk contains yet that the last edit is committed. */
    @Test
    @Tag("slow")
    void currentNodeHasAllAcknowledgedEditsAfterPowerLoss() {
        for (int seed = 0; seed < 20; seed++) {
            cluster = new LocalCluster(seed);
            for (int number = 1; number <= 3; number++) {
                cluster.start(number, number == 1);
                cluster.settle(TIMEOUT, number);
            }
            cluster.runUntil(TIMEOUT, "three voters", () -> voters(1).size() == 3);
            cluster.run(Duration.ofSeconds(1));
            assertInstanceOf(
                    Outcome.Done.class, cluster.client.editAndWait(1, new TableEdit.Add(LocalCluster.node(50))));
            IntStream.rangeClosed(1, 3).forEach(cluster::kill);

            cluster.hosts.values().forEach(cluster::boot);
            for (SimHost host : cluster.hosts.values()) {
                cluster.runUntil(
                        TIMEOUT,
                        host.self.name() + " is current",
                        () -> host.published.filter(NodeSnapshot::joined).isPresent());
                assertTrue(host.snapshot().table().find("n50").isPresent(), host.self.name() + ", seed " + seed);
            }
        }
    }

    @Test
    @Tag("long")
    void everyQuorumContinuesForAllOrdersOfFourAndFiveNodes() {
        orders(4).forEach(this::stopAllAndStartEachQuorum);
        orders(5).forEach(this::stopAllAndStartEachQuorum);
    }

    private void stopAllAndStartEachQuorum(List<Integer> order) {
        cluster = new LocalCluster(order.hashCode());
        int size = order.size();
        for (int number = 1; number <= size; number++) {
            cluster.start(witness && number == 3 ? LocalCluster.witness(3) : LocalCluster.node(number), number == 1);
            cluster.settle(TIMEOUT, number);
        }
        int voterCount = size < 3 ? 1 : 3;
        cluster.runUntil(TIMEOUT, voterCount + " voters", () -> voters(1).size() == voterCount);
        cluster.run(Duration.ofSeconds(1));
        List<Integer> before = voters(1);

        int written = 0;
        for (int i = 0; i < size; i++) {
            int last = order.get(size - 1);
            Outcome outcome = cluster.client.writeAndWait(last, set(written));
            boolean hasQuorum = size - i > voterCount / 2;
            assertEquals(hasQuorum, outcome instanceof Outcome.Done, () -> order + ": " + outcome + cluster.describe());
            written += hasQuorum ? 1 : 0;
            Duration took = cluster.stop(order.get(i));
            assertTrue(took.toMillis() < 1_000, () -> order + ": a stop took " + took);
            boolean losesQuorum = hasQuorum && size - i - 1 <= voterCount / 2 && i < size - 1;
            List<String> notes = cluster.host(order.get(i)).logLines;
            assertEquals(
                    losesQuorum,
                    notes.stream()
                            .anyMatch(
                                    note -> note.startsWith("stopping this node leaves the cluster without a quorum")),
                    () -> order + ": " + notes + cluster.describe());
            // The next node can only warn once the notice of this stop has reached it.
            cluster.run(Duration.ofMillis(1 + 300L * (order.get(0) % 3)));
        }

        List<Integer> voters = voters(order.get(size - 1));
        assertEquals(voterCount, voters.size(), () -> order + ": " + voters);
        if (size == voterCount) {
            assertEquals(before, voters);
        }
        Map<Integer, MemoryDisk> disks = new HashMap<>();
        Map<Integer, IncarnationHistory> starts = new HashMap<>();
        cluster.hosts.values().forEach(host -> {
            int number = (int) host.id.value().getLeastSignificantBits();
            disks.put(number, ((MemoryDisk) host.disk).copy());
            starts.put(number, host.starts);
        });
        for (int without : voterCount == 1 ? List.of(0) : voters) {
            disks.forEach((number, disk) -> {
                cluster.host(number).disk = disk.copy();
                cluster.host(number).starts = starts.get(number);
            });
            startAllVotersBut(without, voters, written, order);
        }
    }

    private void startAllVotersBut(int without, List<Integer> voters, int written, List<Integer> order) {
        List<Integer> started =
                voters.stream().filter(number -> number != without).toList();
        started.forEach(number -> cluster.boot(cluster.host(number)));
        cluster.settle(TIMEOUT, started.stream().mapToInt(i -> i).toArray());

        String how = "stopped " + order + ", started " + started + ": ";
        for (int number : started) {
            for (int i = 0; i < written; i++) {
                String key = "k" + i;
                var found = assertInstanceOf(
                        Reading.Found.class, cluster.client.read(number, key, TIMEOUT), () -> how + key);
                assertNotEquals(Optional.empty(), found.value(), () -> how + "lost " + key);
            }
        }
        assertInstanceOf(Outcome.Done.class, cluster.client.writeAndWait(started.get(0), set(99)), () -> how);
        IntStream.rangeClosed(1, order.size())
                .filter(number -> !cluster.host(number).isUp())
                .forEach(number -> cluster.boot(cluster.host(number)));
        cluster.settle(TIMEOUT, IntStream.rangeClosed(1, order.size()).toArray());
        IntStream.rangeClosed(1, order.size()).forEach(cluster::kill);
        cluster.run(Duration.ofMillis(100));
    }

    private List<Integer> voters(int viewer) {
        return cluster.host(viewer).snapshot().status().voters().stream()
                .map(name -> Integer.parseInt(name.substring(1)))
                .sorted()
                .toList();
    }

    private static KvWrite set(int number) {
        return new KvWrite.Set("k" + number, KvValue.of("v"), 0);
    }

    private static List<List<Integer>> orders(int size) {
        if (size == 0) {
            return List.of(List.of());
        }
        List<List<Integer>> orders = new ArrayList<>();
        for (List<Integer> shorter : orders(size - 1)) {
            for (int at = 0; at <= shorter.size(); at++) {
                List<Integer> order = new ArrayList<>(shorter);
                order.add(at, size);
                orders.add(order);
            }
        }
        return List.copyOf(orders);
    }
}
