package io.arewealive.core.consensus.bootstrap;

import io.arewealive.core.consensus.step.BootstrapMessage;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The nodes of one list that bootstrap a cluster, in virtual time. Messages are lost, duplicated and reordered; nodes are isolated, crash
 * before and after their writes are on disk, and restart.
 */
final class BootstrapSimulation {

    private static final long STEP = Duration.ofMillis(20).toNanos();

    private static final String NAME = "orders.test:7800";

    private final Random random;
    private final boolean forgetful;
    private final Map<NodeId, Member> members = new LinkedHashMap<>();
    private final PriorityQueue<TimedAction> queue = new PriorityQueue<>();
    private final Set<Long> cuts = new HashSet<>();
    private final Set<NodeId> isolated = new HashSet<>();
    private final List<String> places = new ArrayList<>();
    private final Set<UUID> clusters = new TreeSet<>();
    private final Set<NodeId> bootstrapNodes = new TreeSet<>();
    private Optional<Integer> expected = Optional.empty();
    private int minResolved;
    private long now = 1;
    private long lastNumber;
    private int lossPercent;
    private boolean faulty;

    private record TimedAction(long at, long number, Runnable action) implements Comparable<TimedAction> {
        @Override
        public int compareTo(TimedAction other) {
            int byTime = Long.compare(at, other.at);
            return byTime != 0 ? byTime : Long.compare(number, other.number);
        }
    }

    /** A node with its disk. */
    private static final class Member {
        final NodeId id;
        final String place;
        Optional<BootstrapConsensus> consensus = Optional.empty();
        BootstrapPromise disk = BootstrapPromise.NONE;
        Optional<UUID> cluster = Optional.empty();
        int start;

        Member(NodeId id, String place) {
            this.id = id;
            this.place = place;
        }

        boolean isUp() {
            return start % 2 == 1;
        }
    }

    /** @param forgetful whether disks lose promises in a crash: a bug that the simulation must detect */
    BootstrapSimulation(long seed, int size, boolean forgetful) {
        this.random = new Random(seed);
        this.forgetful = forgetful;
        for (int i = 0; i < size; i++) {
            places.add("n" + i + ":7800");
        }
        for (String place : places) {
            var member = new Member(new NodeId(new UUID(random.nextLong(), random.nextLong())), place);
            members.put(member.id, member);
        }
    }

    /** Runs for this time with all kinds of faults. */
    void runWithFaults(Duration time) {
        lossPercent = random.nextInt(40);
        faulty = true;
        long end = now + time.toNanos();
        long nextFault = now;
        while (now < end) {
            if (now >= nextFault) {
                nextFault = now + Duration.ofMillis(50 + random.nextInt(400)).toNanos();
                causeFault();
            }
            step();
        }
    }

    private void causeFault() {
        List<Member> all = List.copyOf(members.values());
        Member one = all.get(random.nextInt(all.size()));
        switch (random.nextInt(6)) {
            case 0, 1 -> start(one);
            case 2 -> crash(one);
            case 3 -> cut(one.id, all.get(random.nextInt(all.size())).id);
            case 4 -> cuts.clear();
            default ->
                all.forEach(other -> {
                    if (random.nextBoolean()) {
                        cut(one.id, other.id);
                    }
                });
        }
    }

    /** Ends all faults. */
    void endFaults() {
        cuts.clear();
        lossPercent = 0;
        faulty = false;
    }

    /** Drops all packets between the first nodes and the remaining nodes. Call before any node starts. */
    void isolate(int count) {
        members.keySet().stream().limit(count).forEach(isolated::add);
    }

    void startAll() {
        members.values().forEach(this::start);
    }

    /** Starts all nodes except for this number of randomly chosen ones. */
    void startAllBut(int missing) {
        List<Member> all = new ArrayList<>(members.values());
        Collections.shuffle(all, random);
        all.subList(missing, all.size()).forEach(this::start);
    }

    void run(Duration time) {
        long end = now + time.toNanos();
        while (now < end) {
            step();
        }
    }

    Set<UUID> clusters() {
        return clusters;
    }

    Set<NodeId> bootstrapNodes() {
        return bootstrapNodes;
    }

    boolean allRunningNodesHaveJoined() {
        return members.values().stream().filter(Member::isUp).allMatch(m -> m.cluster.isPresent());
    }

    String describe() {
        var text = new StringBuilder();
        members.values()
                .forEach(m -> text.append(m.place)
                        .append(m.isUp() ? " up " : " down ")
                        .append(m.cluster
                                .map(UUID::toString)
                                .orElseGet(() -> m.consensus
                                        .map(BootstrapConsensus::progress)
                                        .orElse("-")))
                        .append('\n'));
        return text.toString();
    }

    private void start(Member m) {
        if (!m.isUp()) {
            m.start++;
            if (m.cluster.isEmpty()) {
                var consensus = new BootstrapConsensus(
                        m.id,
                        new BootstrapMembers(expected.isPresent() ? List.of(NAME) : places, expected, m.disk),
                        new SplittableRandom(random.nextLong()),
                        now);
                m.consensus = Optional.of(consensus);
                int start = m.start;
                after(random.nextInt(100), () -> ifUp(m, start, () -> resolve(m, consensus)));
            }
        }
    }

    /** Replaces the list by one DNS name, which resolves to this many hosts or more, differently for each node. */
    BootstrapSimulation expecting(int count, int resolved) {
        expected = Optional.of(count);
        minResolved = resolved;
        return this;
    }

    /** Only the addresses behind {@link #isolate} stay unanswered. Other cuts refuse connections, so that Paxos runs during faults. */
    private void resolve(Member m, BootstrapConsensus consensus) {
        Set<String> unanswered = members.values().stream()
                .filter(other -> arePartitioned(m, other))
                .map(other -> other.place)
                .collect(Collectors.toSet());
        if (expected.isPresent()) {
            consensus.setUnansweredAddresses(NAME, unanswered, now);
            consensus.nameResolved(NAME, random.nextInt(minResolved, members.size() + 1));
        } else {
            for (String place : places) {
                consensus.setUnansweredAddresses(place, unanswered.contains(place) ? Set.of(place) : Set.of(), now);
            }
            consensus.setOwnAddresses(Set.of(m.place));
        }
    }

    private void crash(Member m) {
        if (m.isUp()) {
            m.start++;
            m.consensus = Optional.empty();
            if (forgetful) {
                m.disk = BootstrapPromise.NONE;
            }
        }
    }

    private void ifUp(Member m, int start, Runnable action) {
        if (m.start == start) {
            action.run();
        }
    }

    private void step() {
        now += STEP;
        while (!queue.isEmpty() && queue.peek().at() <= now) {
            queue.remove().action().run();
        }
        for (Member m : members.values()) {
            if (m.isUp() && m.cluster.isEmpty()) {
                m.consensus.ifPresent(f -> execute(m, f.tick(now, reachable(m))));
            } else if (m.isUp() && random.nextInt(5) == 0) {
                reachable(m).forEach(other -> joinCluster(members.get(other), m.cluster.orElseThrow()));
            }
        }
    }

    /**
     * Lets the node that has just bootstrapped the cluster crash or lose its connections before another node could join, and restarts some
     * of the others.
     */
    private void failAfterBootstrap(Member bootstrapNode) {
        if (random.nextBoolean()) {
            crash(bootstrapNode);
        } else {
            members.keySet().stream()
                    .filter(id -> !id.equals(bootstrapNode.id))
                    .forEach(id -> cut(bootstrapNode.id, id));
        }
        members.values().stream()
                .filter(m -> m != bootstrapNode && random.nextBoolean())
                .forEach(m -> {
                    crash(m);
                    start(m);
                });
    }

    /** A node receives a message from a member of the cluster and joins it. */
    private void joinCluster(Member m, UUID cluster) {
        if (m.cluster.isEmpty()) {
            m.consensus.ifPresent(BootstrapConsensus::clusterSeen);
            m.cluster = Optional.of(cluster);
        }
    }

    private Set<NodeId> reachable(Member m) {
        Set<NodeId> reachable = new TreeSet<>();
        members.values().stream()
                .filter(other -> other != m && other.isUp() && !cuts.contains(pair(m.id, other.id)))
                .filter(other -> !arePartitioned(m, other))
                .forEach(other -> reachable.add(other.id));
        return reachable;
    }

    private boolean arePartitioned(Member one, Member other) {
        return isolated.contains(one.id) != isolated.contains(other.id);
    }

    private void execute(Member m, List<Effect> effects) {
        int start = m.start;
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send send) {
                send(m, send);
            } else if (effect instanceof Effect.StorePromise keep) {
                after(
                        1,
                        () -> ifUp(m, start, () -> {
                            m.disk = keep.promise();
                            after(
                                    1 + random.nextInt(3),
                                    () -> ifUp(
                                            m,
                                            start,
                                            () -> m.consensus.ifPresent(
                                                    f -> execute(m, f.promiseStored(keep.number())))));
                        }));
            } else if (effect instanceof Effect.Bootstrap found) {
                after(
                        1 + random.nextInt(60),
                        () -> ifUp(m, start, () -> {
                            clusters.add(found.clusterId());
                            bootstrapNodes.add(m.id);
                            m.cluster = Optional.of(found.clusterId());
                            if (faulty) {
                                failAfterBootstrap(m);
                            }
                        }));
            } else {
                throw new AssertionError("unexpected " + effect);
            }
        }
    }

    private void send(Member from, Effect.Send send) {
        int copies = random.nextInt(100) < lossPercent ? 0 : random.nextInt(10) == 0 ? 2 : 1;
        BootstrapMessage message =
                ((Message.Bootstrap) MessageCodec.decode(MessageCodec.encode(send.message()))).message();
        for (int i = 0; i < copies; i++) {
            after(random.nextInt(10) == 0 ? random.nextInt(2_000) : random.nextInt(20), () -> {
                Member to = members.get(send.to());
                boolean arrives = to.isUp() && !cuts.contains(pair(from.id, to.id)) && to.cluster.isEmpty();
                if (arrives) {
                    to.consensus.ifPresent(f -> execute(to, f.received(from.id, message, now)));
                }
            });
        }
    }

    private void after(int millis, Runnable action) {
        queue.add(new TimedAction(now + Duration.ofMillis(millis).toNanos(), ++lastNumber, action));
    }

    private void cut(NodeId a, NodeId b) {
        cuts.add(pair(a, b));
    }

    private static long pair(NodeId a, NodeId b) {
        return (long) a.hashCode() * b.hashCode();
    }
}
