package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * A cluster of Raft state machines on one thread, with virtual time, a single source of randomness, and a simulated network and disks with
 * configurable faults.
 */
final class SimCluster {

    static final long MILLI = 1_000_000;

    private record Event(long at, long number, Runnable action) implements Comparable<Event> {
        @Override
        public int compareTo(Event other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(number, other.number);
        }
    }

    /** Is notified of the moments at which a fault is most likely to reveal a bug. */
    interface Nemesis {
        /** Causes no faults. */
        Nemesis NONE = new Nemesis() {};

        /** The node has just become the leader. */
        default void becameLeader(SimNode node) {}

        /** The node has just voted for another one. */
        default void voted(SimNode node) {}
    }

    /** The behavior of the network, the disks and the failure detectors. */
    record Behavior(
            RaftTiming timing,
            long delayNanos,
            double drop,
            double duplicated,
            boolean inOrder,
            boolean encode,
            long syncNanos,
            int snapshotEvery,
            int padding,
            long lostAfterNanos,
            boolean files) {

        /** Returns a copy in which the failure detectors run only once, at the start. */
        Behavior blind() {
            return new Behavior(
                    timing,
                    delayNanos,
                    drop,
                    duplicated,
                    inOrder,
                    encode,
                    syncNanos,
                    snapshotEvery,
                    padding,
                    3_600_000 * MILLI,
                    files);
        }

        /** No random faults, and the timing of a real cluster. */
        static Behavior steady(int snapshotEvery) {
            var timing = new RaftTiming(
                    Duration.ofMillis(100),
                    Duration.ofMillis(1_000),
                    Duration.ofMillis(2_000),
                    Duration.ofMillis(20),
                    Duration.ofMillis(70),
                    Duration.ofMillis(500),
                    4_096,
                    8,
                    1_000,
                    1 << 20,
                    10);
            return new Behavior(timing, MILLI / 2, 0, 0, true, true, MILLI / 4, snapshotEvery, 100, 10 * MILLI, true);
        }
    }

    final SplittableRandom random;
    final Behavior behavior;
    final Oracle oracle = new Oracle();
    final SimNetwork network;
    final List<SimNode> nodes = new ArrayList<>();
    Nemesis nemesis = Nemesis.NONE;
    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final ArrayDeque<String> trace = new ArrayDeque<>();
    private final boolean tracing = Boolean.getBoolean("test.sim.trace");
    private long now;
    private long number;
    private long token;

    SimCluster(long seed, Behavior habits) {
        this.random = new SplittableRandom(seed);
        this.behavior = habits;
        this.network = new SimNetwork(this);
    }

    static NodeId idOf(int number) {
        return new NodeId(new UUID(0, number + 1));
    }

    static int numberOf(NodeId id) {
        return (int) id.value().getLeastSignificantBits() - 1;
    }

    static Set<NodeId> idsOf(int... numbers) {
        var ids = new TreeSet<NodeId>();
        for (int each : numbers) {
            ids.add(idOf(each));
        }
        return ids;
    }

    /** Starts the nodes. The first ones are voters from the start, the others have empty disks. */
    SimCluster start(int size, int voters) {
        var initialVoters = new TreeSet<NodeId>();
        for (int i = 0; i < voters; i++) {
            initialVoters.add(idOf(i));
        }
        var meta = new SnapshotMeta(1, 1, Membership.of(initialVoters));
        oracle.bootstrapped(1, 1, 0);
        for (int i = 0; i < size; i++) {
            var disk = random.split();
            var node = new SimNode(this, i, behavior.files() ? new FileStore(disk) : new MemoryStore(disk));
            nodes.add(node);
            if (i < voters) {
                node.store.initialize(new RecoveredState(
                        new HardState(1, Optional.empty()), 1, meta, new SimNode.State(1, 0).toBytes(0), List.of()));
            }
        }
        network.connect(size);
        nodes.forEach(SimNode::start);
        nodes.forEach(node -> scheduleFailureDetector(node.number));
        return this;
    }

    long now() {
        return now;
    }

    void after(long nanos, Runnable action) {
        events.add(new Event(now + nanos, number++, action));
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** A random duration around the given one. */
    long about(long nanos) {
        return nanos / 2 + random.nextLong(nanos + 1);
    }

    void runFor(long nanos) {
        long until = now + nanos;
        while (!events.isEmpty() && events.peek().at() <= until) {
            next();
        }
        now = until;
    }

    /** Runs until the condition is true. It is a violation if that takes too long. */
    void runUntil(String description, long limitNanos, BooleanSupplier condition) {
        long until = now + limitNanos;
        while (!condition.getAsBoolean()) {
            if (now > until) {
                throw Violation.stuck("not within " + limitNanos / MILLI + " ms: " + description + "; " + describe());
            }
            runFor(20 * MILLI);
        }
    }

    /** Waits until there is one leader and all nodes are up to date, and returns the leader. */
    SimNode settle() {
        runUntil("one leader and all nodes up to date", 10_000 * MILLI, this::isSettled);
        return leader().orElseThrow();
    }

    /** Writes commands one after the other and waits for each to be applied by the leader. */
    void write(int commands) {
        for (int i = 0; i < commands; i++) {
            long before = oracle.acknowledged();
            leader().orElseThrow().propose(++token, token, 10);
            runUntil("a command is acknowledged", 10_000 * MILLI, () -> oracle.acknowledged() > before);
        }
    }

    SimNode node(int which) {
        return nodes.get(which);
    }

    /** A node other than this one. */
    SimNode otherThan(SimNode node) {
        return nodes.get((node.number + 1) % nodes.size());
    }

    Optional<SimNode> leader() {
        return nodes.stream()
                .filter(node -> node.role() == RaftRole.LEADER)
                .max((one, other) ->
                        Long.compare(one.view().term(), other.view().term()));
    }

    /** Whether there is one leader and all nodes have applied all entries. */
    boolean isSettled() {
        List<SimNode> leaders =
                nodes.stream().filter(node -> node.role() == RaftRole.LEADER).toList();
        if (leaders.size() != 1) {
            return false;
        }
        RaftView leading = leaders.get(0).view();
        return !leading.membership().isJoint()
                && leading.commit() == leading.lastIndex()
                && nodes.stream().allMatch(node -> isUpToDate(node, leading));
    }

    private static boolean isUpToDate(SimNode node, RaftView leading) {
        if (!node.isUp()) {
            return false;
        }
        RaftView view = node.view();
        return node.applied() == leading.commit()
                && view.membership().equals(leading.membership())
                && view.quorum()
                && view.leader().equals(leading.leader())
                && view.role() != RaftRole.HALTED;
    }

    void trace(int node, Object what) {
        if (tracing) {
            trace.add(String.format("%10.3f ms  %d  %s", now / 1e6, node, brief(what)));
            if (trace.size() > Integer.getInteger("test.sim.lines", 400)) {
                trace.removeFirst();
            }
        }
    }

    String traced() {
        return String.join("\n", trace);
    }

    String describe() {
        var text = new StringBuilder("committed " + oracle.committed());
        for (SimNode node : nodes) {
            text.append("\n  ").append(node.describe());
        }
        return brief(text);
    }

    private void next() {
        Event event = events.poll();
        now = event.at();
        event.action().run();
    }

    /** Runs the failure detector of a node at intervals, so that it notices changes with a delay. */
    private void scheduleFailureDetector(int node) {
        nodes.get(node).runFailureDetector();
        after(about(behavior.lostAfterNanos()), () -> scheduleFailureDetector(node));
    }

    private String brief(Object what) {
        String text = String.valueOf(what);
        for (int i = 0; i < nodes.size(); i++) {
            text = text.replace("NodeId[value=" + idOf(i).value() + "]", "n" + i);
        }
        return text;
    }
}
