package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.kv.KvWrite;
import io.arewealive.testkit.Effort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Clusters that recover automatically, under random faults of processes, network and database. All nodes request leases all the time. Those
 * of different epochs must never overlap, fencing tokens must never decrease, and one cluster must remain when the faults end.
 */
class DiscoverySimulationTest {
    private static final Duration LEASE = SimDatabase.TIMEOUT.dividedBy(3);

    @Test
    void epochsNeverOverlap() {
        int seeds = Integer.getInteger("test.discovery.seeds", Effort.of(15, 200));
        int recoveries = 0;
        for (int seed = 0; seed < seeds; seed++) {
            try {
                recoveries += new SeedRun(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed + ": " + e, e);
            }
        }
        assertTrue(recoveries > seeds / 4, "the faults must cause recoveries: " + recoveries);
    }

    private record Request(SimHost host, long number, long sentNanos) {
        Object answer() {
            return host.answers.get(number);
        }

        long token() {
            return ((Outcome.Done) answer()).lease();
        }
    }

    private static final class SeedRun {
        private final LocalCluster cluster;
        private final SimDatabase database;
        private final SplittableRandom random;
        private final List<Integer> running = new ArrayList<>();
        private final List<Integer> stopped = new ArrayList<>();
        private final List<Request> requests = new ArrayList<>();

        SeedRun(int seed) {
            cluster = new LocalCluster(seed);
            cluster.syncNanos = 2_000_000;
            cluster.witness = Optional.of(new SimTieBreaker(seed));
            database = new SimDatabase(cluster, seed);
            database.recover = true;
            random = new SplittableRandom(seed);
        }

        /** Returns the number of recoveries. */
        int run() {
            int size = random.nextInt(2, 6);
            for (int round = 0; round < 3; round++) {
                repair(size);
                database.faultPercent = random.nextInt(3);
                for (int faults = random.nextInt(1, 4); faults > 0; faults--) {
                    causeFault();
                    requestLeases(random.nextInt(30));
                }
            }
            repair(size);
            return verify();
        }

        private void repair(int size) {
            cluster.heal();
            database.cutOff.clear();
            database.faultPercent = 0;
            while (running.size() < size) {
                if (!stopped.isEmpty() && random.nextBoolean()) {
                    running.add(stopped.get(0));
                    cluster.boot(cluster.host(stopped.remove(0)));
                } else {
                    running.add(cluster.hosts.size() + 1);
                    database.start(cluster.hosts.size() + 1);
                }
            }
            requestLeases(6);
            cluster.settle(
                    Duration.ofSeconds(40),
                    running.stream().mapToInt(Integer::intValue).toArray());
            requestLeases(4);
        }

        private void causeFault() {
            List<Integer> affected =
                    running.stream().filter(number -> random.nextInt(5) < 3).toList();
            int kind = random.nextInt(6);
            for (int number : affected) {
                if (kind == 0) {
                    cluster.kill(number);
                    running.remove((Integer) number);
                    stopped.add(number);
                } else if (kind != 1) {
                    database.disconnect(number);
                }
                running.stream().filter(other -> !affected.contains(other)).forEach(other -> {
                    if (kind == 1 || kind == 2 || kind == 3) {
                        cluster.cutOneWay(number, other);
                    }
                    if (kind == 1 || kind == 2 || kind == 4) {
                        cluster.cutOneWay(other, number);
                    }
                });
            }
        }

        private void requestLeases(int times) {
            for (int i = 0; i < times; i++) {
                for (int number : running) {
                    long request = cluster.write(
                            number,
                            new CommandId(new UUID(0, requests.size())),
                            new KvWrite.Grant(LEASE),
                            Duration.ofMillis(400));
                    requests.add(new Request(cluster.host(number), request, cluster.nanos()));
                }
                cluster.run(Duration.ofMillis(500));
            }
        }

        private int verify() {
            List<Request> granted = requests.stream()
                    .filter(request -> request.answer() instanceof Outcome.Done)
                    .sorted(Comparator.comparingLong(Request::token))
                    .toList();
            int recoveries = 0;
            for (int i = 1; i < granted.size(); i++) {
                Request lower = granted.get(i - 1);
                Request higher = granted.get(i);
                boolean isNewEpoch = higher.token() - lower.token() > KvState.MAX_LOST_GRANTS / 2;
                long distance = higher.host().answeredAt.get(higher.number()) - lower.sentNanos();
                assertNotEquals(lower.token(), higher.token());
                assertTrue(
                        distance > (isNewEpoch ? LEASE.toNanos() : 0),
                        () -> "token " + higher.token() + " came " + distance + " ns after " + lower.token());
                recoveries += isNewEpoch ? 1 : 0;
            }
            return recoveries;
        }
    }
}
