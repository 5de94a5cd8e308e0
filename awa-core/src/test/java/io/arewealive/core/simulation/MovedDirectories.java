package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * One run in which nodes are restarted with their data directories and either of two databases. Neither table may lose an acknowledged write that
 * it has stored.
 *
 * <p>The second database begins empty or as a copy of the first one. With a copy, logs are not compacted, and the first new epoch is the last
 * move, because docs/guarantees.md lists compacted copies as an exception.
 */
final class MovedDirectories {

    private static final int MOVES = 10;

    private final long seed;
    private final SplittableRandom random;
    private final LocalCluster cluster;
    private final Lifetime lifetime;
    private final boolean usesCopy;

    /** Whether only nodes with the same database can reach each other. */
    private final boolean separatesNetworks;

    private final List<SimDatabase> databases = new ArrayList<>();
    private final List<Integer> nodes = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    private final Map<SimDatabase, List<String>> stored = new HashMap<>();
    private final List<String> steps = new ArrayList<>();
    private int writes;

    /** The number of directories that were kept out of a database. */
    int refusals;

    MovedDirectories(long seed) {
        this.seed = seed;
        random = new SplittableRandom(seed);
        cluster = new LocalCluster(random.nextLong());
        lifetime = Plan.any(random, Lifetime.EPHEMERAL, Lifetime.EPHEMERAL, Lifetime.PERMANENT);
        usesCopy = random.nextInt(3) == 0;
        separatesNetworks = random.nextBoolean();
        cluster.clockMillis = Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
        cluster.useDefaultProfile(2_000);
        cluster.snapshots = NodeSetup.Snapshots.every(usesCopy ? 100_000 : random.nextInt(3, 40));
        var first = new SimDatabase(cluster, random.nextLong());
        first.quorum = Plan.any(random, QuorumSetting.MIXED, QuorumSetting.MIXED, QuorumSetting.DATABASE);
        databases.add(first);
    }

    /** Throws an {@link AssertionError} at the first lost write. */
    MovedDirectories run() {
        try {
            for (int left = random.nextInt(1, 4); left > 0; left--) {
                add();
            }
            work(Duration.ofSeconds(5));
            databases.add(usesCopy ? databases.get(0).copy() : databases.get(0).another());
            for (int move = 0; move < MOVES && !isCompactedCopy(); move++) {
                move(nodes.get(random.nextInt(nodes.size())));
                work(Duration.ofMillis(Plan.any(random, 0, 300, 3_000, 9_000, 16_000)));
                replaceRefusedNodes();
            }
            work(Duration.ofSeconds(16));
            return this;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "-Dtest.moves.seed=" + seed + ": " + e.getMessage() + "\n" + String.join("\n", steps) + "\n"
                            + cluster.describe(),
                    e);
        }
    }

    private boolean isCompactedCopy() {
        return usesCopy && cluster.hosts.values().stream().anyMatch(host -> host.epoch.number() > 1);
    }

    private void add() {
        int number = cluster.hosts.size() + 1;
        cluster.join(LocalCluster.node(number, lifetime), false);
        nodes.add(number);
        updateNetworks();
    }

    private void move(int number) {
        if (cluster.host(number).isUp()) {
            boolean isClean = random.nextBoolean();
            note("n" + number + (isClean ? " stops" : " is killed"));
            if (isClean) {
                cluster.stop(number);
            } else {
                cluster.kill(number);
            }
        }
        if (random.nextInt(4) > 0) {
            int target = random.nextInt(2);
            note("n" + number + " starts with database " + target);
            databases.get(target).boot(number);
            updateNetworks();
        }
    }

    private void updateNetworks() {
        if (separatesNetworks) {
            cluster.network.together(() -> {
                cluster.network.heal();
                nodes.forEach(one -> nodes.stream()
                        .filter(other -> !cluster.host(one).databaseCopy.equals(cluster.host(other).databaseCopy))
                        .forEach(other -> cluster.network.cut(one, other)));
            });
        }
    }

    /** Follows the remedy of the problem for about half of the nodes that have it. */
    private void replaceRefusedNodes() {
        for (int number : List.copyOf(nodes)) {
            SimHost host = cluster.host(number);
            if (host.isUp() && isRefused(host)) {
                refusals++;
                if (random.nextBoolean()) {
                    note(host + " is replaced by a node with an empty directory");
                    cluster.kill(number);
                    nodes.remove((Integer) number);
                    add();
                    cluster.host(cluster.hosts.size()).databaseCopy = host.databaseCopy;
                    updateNetworks();
                }
            }
        }
    }

    private static boolean isRefused(SimHost host) {
        return host.published.stream()
                .flatMap(snapshot -> snapshot.status().problems().stream())
                .anyMatch(problem -> problem.code() == ProblemCode.FOREIGN_CLUSTER);
    }

    /** Writes through all running nodes once a second. */
    private void work(Duration time) {
        for (long left = time.toMillis(); left > 0; left -= 1_000) {
            Map<Integer, Long> tokens = new LinkedHashMap<>();
            int first = writes;
            for (int number : nodes) {
                if (cluster.host(number).isUp()) {
                    var write = new KvWrite.Set("key" + writes++, KvValue.of("value"), 0);
                    tokens.put(
                            number,
                            cluster.client.write(
                                    number, cluster.client.newCommandId(number), write, Duration.ofMillis(250)));
                }
            }
            cluster.run(Duration.ofMillis(Math.min(left, 1_000)));
            for (Map.Entry<Integer, Long> each : tokens.entrySet()) {
                if (cluster.host(each.getKey()).answers.remove(each.getValue()) instanceof Outcome.Done) {
                    acknowledged.add("key" + first);
                }
                first++;
            }
            databases.forEach(this::check);
        }
    }

    private void check(SimDatabase database) {
        List<String> now = database.storedKeys(acknowledged);
        List<String> lost = new ArrayList<>(stored.getOrDefault(database, List.of()));
        lost.removeAll(now);
        assertEquals(List.of(), lost, "database " + databases.indexOf(database) + " has lost acknowledged writes");
        stored.put(database, now);
    }

    private void note(String step) {
        steps.add(cluster.nanos() / Simulation.MILLI + " ms: " + step);
    }
}
