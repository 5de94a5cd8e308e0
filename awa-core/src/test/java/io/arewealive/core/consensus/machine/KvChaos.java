package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.keyvalue.KvView;
import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.storage.log.SimDisk;
import io.arewealive.kv.KvEntry;
import io.arewealive.status.ClusterStatus;
import io.arewealive.testkit.Answer;
import io.arewealive.testkit.History;
import io.arewealive.testkit.Linearizability;
import io.arewealive.testkit.Operation;
import io.arewealive.testkit.Revisions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * One random run of a cluster of complete nodes. The seed determines their number and timing, the faults, and the requests of clients and
 * lease holders.
 *
 * <p>At the end, all responses must be linearizable, all copies equal, and all leases expired.
 */
final class KvChaos {

    private static final Duration SLICE = Duration.ofMillis(8);
    private static final Duration RUN = Duration.ofSeconds(4);
    /** Leases of leaderships must outlive their last renewal in the log. */
    private static final Duration RUN_WITH_LEADERSHIPS = Duration.ofSeconds(30);

    private static final Duration SETTLE = Duration.ofSeconds(60);
    private static final int MAX_NODES = 6;
    private static final int CLIENTS = 4;
    private static final int HOLDERS = 2;

    private final SplittableRandom random;
    private final LocalCluster cluster;
    private final History history = new History();
    private final List<KvClient> clients = new ArrayList<>();
    private final List<LeaseHolder> holders = new ArrayList<>();
    private final List<LeadershipHolder> leadershipHolders = new ArrayList<>();
    private final List<Revisions.Observation> tokens = new ArrayList<>();
    private final Map<Long, String> leaders = new HashMap<>();
    private final Map<Integer, Long> downUntil = new HashMap<>();
    private final Map<Integer, Long> frozenUntil = new HashMap<>();
    private final Map<Integer, Long> leaving = new HashMap<>();
    private final long faultsEvery;
    /** The tie-breaker, in a run with two nodes. */
    private final Optional<SimTieBreaker> tieBreaker;

    /** Whether the nodes only renew leaderships, so that the log is idle most of the time. */
    private final boolean onlyLeaderships;

    private boolean isOver;
    private int nodes;
    private int crashes;

    /** Counters of a run. */
    record Outcome(int operations, long unknown, int tokens, int crashes, int terms) {}

    private KvChaos(long seed, boolean twoNodes, boolean onlyLeaderships) {
        this.onlyLeaderships = onlyLeaderships;
        random = new SplittableRandom(seed);
        cluster = new LocalCluster(random.nextLong());
        var disks = new SplittableRandom(random.nextLong());
        cluster.disks = () -> new SimDisk(new Random(disks.nextLong()));
        cluster.syncNanos = random.nextInt(4) == 0 ? 0 : 200_000 + random.nextLong(6_000_000);
        cluster.snapshots = NodeSetup.Snapshots.every(15 + random.nextInt(80));
        cluster.raft = smallChunks(LocalCluster.RAFT, 300 + random.nextInt(4_000));
        tieBreaker = twoNodes ? Optional.of(new SimTieBreaker(random.nextLong())) : Optional.empty();
        cluster.witness = tieBreaker;
        tieBreaker.ifPresent(
                each -> each.onChange = () -> cluster.after(random.nextInt(12_000_000), this::faultAfterRecordChange));
        faultsEvery = Duration.ofMillis(100 + random.nextInt(700)).toNanos() * (onlyLeaderships ? 4 : 1);
    }

    /** Splits snapshots into several messages, so that their installation can be interrupted. */
    private static RaftTiming smallChunks(RaftTiming timing, int bytes) {
        return new RaftTiming(
                timing.heartbeat(),
                timing.electionMin(),
                timing.electionMax(),
                timing.jitterMin(),
                timing.jitterMax(),
                timing.pullWait(),
                bytes,
                timing.maxInFlight(),
                timing.maxUncommitted(),
                timing.maxSnapshotBytes(),
                timing.promoteWithin());
    }

    /** Runs one seed. */
    static Outcome run(long seed) {
        return run(seed, new KvChaos(seed, false, false));
    }

    /** Runs one seed with two nodes and a tie-breaker outside of the cluster. */
    static Outcome runTwoNodes(long seed) {
        return run(seed, new KvChaos(seed, true, false));
    }

    /** Runs one seed in which the nodes only renew leaderships. Every third one has two nodes and a tie-breaker. */
    static Outcome runLeaderships(long seed) {
        return run(seed, new KvChaos(seed, seed % 3 == 0, true));
    }

    /** Returns the message of the violation that a run finds, if there is one. */
    static Optional<String> findViolation(Runnable run) {
        try {
            run.run();
            return Optional.empty();
        } catch (AssertionError e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private static Outcome run(long seed, KvChaos chaos) {
        try {
            return chaos.run();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "seed " + seed + " at " + chaos.cluster.nanos() / 1_000_000 + " ms: " + e.getMessage() + "\n"
                            + chaos.cluster.describe(),
                    e);
        }
    }

    private Outcome run() {
        start(tieBreaker.isPresent() ? 2 : 3 + random.nextInt(3));
        cluster.lossPercent = random.nextInt(3) * random.nextInt(3);
        cluster.slowPercent = random.nextInt(3);
        tieBreaker.ifPresent(each -> each.faultPercent = random.nextInt(3) * random.nextInt(10));
        long end = cluster.nanos() + (onlyLeaderships ? RUN_WITH_LEADERSHIPS : RUN).toNanos();
        long nextFault = cluster.nanos() + faultsEvery;
        while (cluster.nanos() < end) {
            advance(true);
            if (cluster.nanos() >= nextFault) {
                nextFault = cluster.nanos() + random.nextLong(2 * faultsEvery);
                fault();
            }
        }
        settle();
        check();
        return new Outcome(history.size(), history.unknown(), tokens.size(), crashes, leaders.size());
    }

    private void start(int size) {
        nodes = size;
        Map<String, Integer> requestsPerKey = new HashMap<>();
        for (int i = 1; i <= CLIENTS; i++) {
            clients.add(new KvClient(i, cluster, random.split(), history, requestsPerKey));
        }
        for (int i = 1; i <= HOLDERS; i++) {
            holders.add(new LeaseHolder(i, cluster, random.split(), tokens));
        }
        for (int number = 1; number <= size; number++) {
            cluster.start(number, number == 1);
            if (onlyLeaderships && number <= HOLDERS) {
                leadershipHolders.add(new LeadershipHolder(cluster, number));
            }
        }
        cluster.settle(SETTLE, all());
    }

    private int[] all() {
        return IntStream.rangeClosed(1, nodes).toArray();
    }

    private void advance(boolean startRequests) {
        cluster.run(SLICE);
        clients.forEach(client -> client.tick(startRequests && !onlyLeaderships));
        holders.forEach(holder -> holder.tick(startRequests && !onlyLeaderships));
        leadershipHolders.forEach(holder -> holder.tick(startRequests));
        checkLeaders();
        long now = cluster.nanos();
        leaving.entrySet().removeIf(each -> {
            boolean isReady = cluster.host(each.getKey()).answers.containsKey(each.getValue());
            if (isReady) {
                takeDown(each.getKey(), false);
            }
            return isReady || !cluster.host(each.getKey()).isUp();
        });
        downUntil.entrySet().removeIf(each -> each.getValue() <= now && boot(each.getKey()));
        frozenUntil.entrySet().removeIf(each -> {
            cluster.host(each.getKey()).frozen &= each.getValue() > now;
            return each.getValue() <= now;
        });
    }

    /** Checks that no term has two leaders. */
    private void checkLeaders() {
        cluster.hosts.values().stream()
                .filter(SimHost::isUp)
                .forEach(host -> host.published.ifPresent(snapshot -> {
                    ClusterStatus status = snapshot.status();
                    if (status.leader().equals(Optional.of(host.self.name()))) {
                        String other = leaders.putIfAbsent(status.term(), host.self.name());
                        if (other != null && !other.equals(host.self.name())) {
                            throw new AssertionError(
                                    "two led in term " + status.term() + ": " + other + " and " + host.self.name());
                        }
                    }
                }));
    }

    private boolean boot(int number) {
        if (!cluster.host(number).isUp()) {
            ((SimDisk) cluster.host(number).disk).cancelFaults();
            cluster.boot(cluster.host(number));
        }
        return true;
    }

    private void fault() {
        if (tieBreaker.isPresent() && random.nextInt(5) == 0) {
            tieBreaker.get().isUnavailable = !tieBreaker.get().isUnavailable && random.nextBoolean();
            return;
        }
        int node = random.nextInt(3) == 0 ? leaderOrAny() : 1 + random.nextInt(nodes);
        int other = 1 + random.nextInt(nodes);
        switch (random.nextInt(20)) {
            case 0, 1, 2 -> takeDown(node, true);
            case 3, 4 -> takeDown(node, false);
            case 5 -> IntStream.rangeClosed(1, nodes).forEach(each -> takeDown(each, true));
            case 6, 7 -> cluster.cut(node, other);
            case 8, 9 -> cluster.cutOneWay(node, other);
            case 10 ->
                IntStream.rangeClosed(1, nodes).filter(each -> each != node).forEach(each -> cluster.cut(node, each));
            case 11 ->
                IntStream.rangeClosed(1, nodes)
                        .filter(each -> each != node)
                        .forEach(each -> cluster.cutOneWay(node, each));
            case 12 -> freeze(node);
            case 13 -> jumpClock(node);
            case 14 -> failDisk(node);
            case 15 -> join();
            case 16 -> leave(node);
            default -> cluster.heal();
        }
    }

    /**
     * Called right after the record of the tie-breaker has changed: crashes a node, cuts or restores the connection, or restores a backup
     * of the record.
     */
    private void faultAfterRecordChange() {
        if (isOver) {
            return;
        }
        switch (random.nextInt(8)) {
            case 0, 1 -> takeDown(leaderOrAny(), random.nextBoolean());
            case 2, 3 -> cluster.cut(1, 2);
            case 4 -> cluster.heal();
            case 5 -> cluster.after(random.nextInt(1_500_000_000), this::restoreBackup);
            default -> {}
        }
    }

    /** Restores an older record, but only if both nodes know the newest one and can therefore detect it. */
    private void restoreBackup() {
        SimTieBreaker it = tieBreaker.orElseThrow();
        if (!isOver && cluster.hosts.values().stream().allMatch(host -> host.seenRecord.equals(it.record))) {
            it.restoreBackup();
        }
    }

    private int leaderOrAny() {
        return cluster.hosts.values().stream()
                .filter(SimHost::isUp)
                .flatMap(host -> host.published.stream())
                .flatMap(snapshot -> snapshot.status().leader().stream())
                .findFirst()
                .map(name -> Integer.parseInt(name.substring(1)))
                .orElseGet(() -> 1 + random.nextInt(nodes));
    }

    private void takeDown(int number, boolean powerLoss) {
        if (!cluster.host(number).isUp()) {
            return;
        }
        crashes++;
        if (powerLoss) {
            cluster.powerLoss(number);
        } else {
            cluster.kill(number);
        }
        downUntil.put(
                number,
                cluster.nanos() + Duration.ofMillis(20 + random.nextInt(2_500)).toNanos());
    }

    private void freeze(int number) {
        cluster.host(number).frozen = true;
        frozenUntil.put(
                number,
                cluster.nanos() + Duration.ofMillis(random.nextInt(2_500)).toNanos());
    }

    private void jumpClock(int number) {
        long millis = random.nextLong(Duration.ofHours(10).toMillis())
                - Duration.ofHours(5).toMillis();
        if (random.nextBoolean()) {
            cluster.clockMillis += millis;
        } else {
            cluster.host(number).clockMillis += millis;
        }
    }

    /** The disk fails once, soon; the node is restarted later, as by an operator. */
    private void failDisk(int number) {
        if (cluster.host(number).isUp() && cluster.syncNanos > 0) {
            ((SimDisk) cluster.host(number).disk).failAfter(random.nextInt(12));
            downUntil.computeIfAbsent(
                    number, any -> cluster.nanos() + Duration.ofSeconds(2).toNanos());
        }
    }

    private void join() {
        if (nodes < (tieBreaker.isPresent() ? 2 : MAX_NODES)) {
            cluster.start(++nodes, false);
        }
    }

    private void leave(int number) {
        if (cluster.host(number).isUp() && !cluster.host(number).frozen && !leaving.containsKey(number)) {
            leaving.put(
                    number,
                    cluster.request(
                            number,
                            token -> new Input.Leave(
                                    token, Duration.ofMillis(1_500).toNanos())));
        }
    }

    /** Ends all faults, restarts all nodes, and waits until all requests are completed and all copies are equal. */
    private void settle() {
        isOver = true;
        cluster.lossPercent = 0;
        cluster.slowPercent = 0;
        tieBreaker.ifPresent(each -> {
            each.isUnavailable = false;
            each.faultPercent = 0;
        });
        cluster.heal();
        frozenUntil.keySet().forEach(number -> cluster.host(number).frozen = false);
        cluster.hosts.values().forEach(host -> ((SimDisk) host.disk).cancelFaults());
        downUntil.replaceAll((number, until) -> cluster.nanos());
        long end = cluster.nanos() + Duration.ofMillis(500).toNanos();
        while (cluster.nanos() < end
                || !leaving.isEmpty() // a node that has left must be restarted
                || clients.stream().anyMatch(KvCaller::isBusy)
                || holders.stream().anyMatch(KvCaller::isBusy)) {
            advance(false);
            if (cluster.nanos() > end + SETTLE.toNanos()) {
                throw new AssertionError("requests are still pending");
            }
        }
        Revisions.findViolation(tokens).ifPresent(fault -> {
            throw new AssertionError("fencing tokens: " + fault);
        });
        Linearizability.check(history.operations()).orThrow();
        for (int number : all()) {
            SimHost host = cluster.host(number);
            if (host.isUp() && host.diskFailed) {
                cluster.kill(number);
            }
            boot(number);
        }
        cluster.settle(SETTLE, all());
        cluster.runUntil(
                SETTLE, "all leases are over", () -> keysOf(1).leases(10).isEmpty());
        cluster.runUntil(
                SETTLE,
                "all copies are equal",
                () -> IntStream.of(all()).allMatch(number -> copyOf(number).equals(copyOf(1))));
    }

    private KvView keysOf(int number) {
        return cluster.host(number).snapshot().keys().view();
    }

    private List<Object> copyOf(int number) {
        var keys = keysOf(number);
        List<Object> copy = new ArrayList<>(List.of(keys.totals(), keys.leases(10)));
        for (int key = 0; key < 4; key++) {
            copy.add(keys.find(KvClient.key(key)));
        }
        return copy;
    }

    private void check() {
        for (int key = 0; key < 4; key++) {
            int reader = 1 + random.nextInt(nodes);
            clients.get(0).read(KvClient.key(key));
            while (clients.get(0).isBusy()) {
                advance(false);
            }
            Optional<KvEntry> copy = keysOf(reader).find(KvClient.key(key));
            history.add(Operation.read(99, cluster.nanos(), cluster.nanos(), KvClient.key(key), seen(copy)));
        }
        for (LeaseHolder holder : holders) {
            if (keysOf(1).find(holder.key()).isPresent()) {
                throw new AssertionError(holder.key() + " is bound to a lease that has ended");
            }
        }
        Linearizability.check(history.operations()).orThrow();
    }

    private Answer seen(Optional<KvEntry> entry) {
        return new Answer.ReadResult(
                entry.map(KvEntry::value),
                entry.map(KvEntry::revision).orElse(0L),
                keysOf(1).totals().revision());
    }
}
