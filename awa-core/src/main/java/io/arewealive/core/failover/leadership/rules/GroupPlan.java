package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.PreviousHolder;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/**
 * Distributes the leaderships of each balancing group evenly, with as few moves as possible. Every node computes the
 * plan itself. The plan only decides which node claims first and which leader hands over, so a disagreement between
 * nodes causes an extra move at worst.
 */
final class GroupPlan {

    /**
     * How much a failed task adds to the load of the node on which it failed. When the task moves to another node, the
     * failing node has one leadership fewer and the other node has one more, which is a difference of 2. This weight
     * cancels the difference, so that the plan does not move a healthy task to the failing node in exchange.
     */
    private static final int FAILURE_WEIGHT = 2;

    private final ClusterSnapshot snapshot;
    private final Map<String, Boolean> own;
    private final Map<String, Successor> successors = new HashMap<>();
    private final Set<String> excess = new HashSet<>();

    /** The node that should claim a leadership, and the number of leaderships in its group. */
    record Successor(NodeId node, int groupSize) {}

    /** A leadership that has a leader, and the other nodes that could take it. */
    private record Held(String name, long token, List<NodeId> alternatives) {}

    /**
     * Computes the plan.
     *
     * @param own the leaderships that this node is taking (true) or giving up (false), which the records may not show
     *     yet
     */
    GroupPlan(ClusterSnapshot snapshot, Map<String, Boolean> own) {
        this.snapshot = snapshot;
        this.own = own;
        Map<String, Group> groups = new TreeMap<>();
        snapshot.leadershipStates()
                .forEach((name, state) -> state.group()
                        .ifPresent(group -> groups.computeIfAbsent(group, unused -> new Group())
                                .add(name, state)));
        groups.values().forEach(Group::distribute);
    }

    /** Returns whether the same plan would result from this input. */
    boolean isFor(ClusterSnapshot other, Map<String, Boolean> otherOwn) {
        return own.equals(otherOwn) && snapshot.equals(other);
    }

    /** Returns the node that should claim a leadership without an available leader. */
    Optional<Successor> successorOf(String name) {
        return Optional.ofNullable(successors.get(name));
    }

    /** Returns whether the leader should hand this leadership over. */
    boolean isExcess(String name) {
        return excess.contains(name);
    }

    /** Returns the leader, unless it is about to lose the leadership. */
    private Optional<NodeId> leader(String name, LeadershipState state) {
        Optional<NodeId> holder = state.held().map(held -> held.holder().node());
        Boolean isTaken = own.get(name);
        if (isTaken != null && holder.orElse(snapshot.self()).equals(snapshot.self())) {
            return isTaken ? Optional.of(snapshot.self()) : Optional.empty();
        }
        for (Candidate each : state.candidates()) {
            if (holder.isPresent() && each.node().equals(holder.get()) && LeaderPlacement.isOnline(each, snapshot)) {
                return holder;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the candidates to which the plan may assign a leadership. These are the candidates that rank highest
     * under the other election rules (maintenance, health, work and priority). Candidates without a balancing group
     * are omitted, and so is the node {@code except}.
     */
    private List<NodeId> eligible(List<Candidate> candidates, Optional<NodeId> except) {
        boolean needsWork = LeaderPlacement.someoneHasWork(candidates, snapshot);
        boolean needsHealth = candidates.stream().anyMatch(this::isAvailableAndSteady);
        List<NodeId> nodes = new ArrayList<>();
        int priority = Integer.MIN_VALUE;
        for (Candidate each : candidates) {
            ObservedNode node = snapshot.nodes().get(each.node());
            if (node == null || !node.online() || node.inMaintenance() || (needsWork && !each.hasWork())) {
                continue;
            }
            if (needsHealth && node.fitness().isReduced()) {
                continue;
            }
            if (each.priority() > priority) {
                priority = each.priority();
                nodes.clear();
            }
            if (each.priority() == priority && !each.group().isEmpty()) {
                nodes.add(each.node());
            }
        }
        except.ifPresent(nodes::remove);
        return nodes;
    }

    private boolean isAvailableAndSteady(Candidate each) {
        ObservedNode node = snapshot.nodes().get(each.node());
        return node != null
                && node.online()
                && !node.inMaintenance()
                && !node.fitness().isReduced();
    }

    /**
     * Returns the candidates on which the task has failed. The list is empty unless there is a healthy alternative: an
     * online candidate that has a task for this leadership, and on which the task has not failed. A task that fails
     * everywhere says nothing about any one node.
     */
    private List<NodeId> failing(List<Candidate> candidates) {
        List<NodeId> failing = new ArrayList<>();
        boolean hasAlternative = false;
        for (Candidate each : candidates) {
            if (each.hasFailed()) {
                failing.add(each.node());
            } else {
                hasAlternative |= each.hasWork() && LeaderPlacement.isOnline(each, snapshot);
            }
        }
        return hasAlternative ? failing : List.of();
    }

    private final class Group {
        private final Map<NodeId, Integer> failures = new HashMap<>();

        private final Map<NodeId, Integer> counts = new HashMap<>();
        private final Map<NodeId, Queue<Held>> held = new TreeMap<>();

        /** The vacant leaderships, grouped by the nodes that could take them. */
        private final Map<List<NodeId>, List<String>> vacant = new LinkedHashMap<>();

        private final Comparator<NodeId> byCount =
                Comparator.comparingInt(this::count).thenComparing(Comparator.naturalOrder());

        private final Comparator<NodeId> byLoad =
                Comparator.comparingInt(this::load).thenComparing(Comparator.naturalOrder());
        private int size;

        void add(String name, LeadershipState state) {
            size++;
            Optional<NodeId> leader = leader(name, state);
            Optional<NodeId> last = leader.or(
                            () -> state.held().map(each -> each.holder().node()))
                    .or(() -> state.before().map(PreviousHolder::node));
            List<NodeId> others = eligible(state.candidates(), last);
            leader.ifPresent(node -> counts.merge(node, 1, Integer::sum));
            for (NodeId node : failing(state.candidates())) {
                others.remove(node);
                if (!leader.equals(Optional.of(node))) {
                    failures.merge(node, 1, Integer::sum);
                }
            }
            if (others.isEmpty()) {
                return;
            }
            if (leader.isEmpty()) {
                vacant.computeIfAbsent(others, unused -> new ArrayList<>()).add(name);
            } else {
                // Order each node's leaderships so that the longest-held leadership moves first. The newest leadership
                // may have just arrived because its task failed on another node, and should not be sent back there.
                held.computeIfAbsent(leader.get(), unused -> new PriorityQueue<>(Comparator.comparingLong(Held::token)))
                        .add(new Held(name, state.held().map(HeldLease::lease).orElse(Long.MAX_VALUE), others));
            }
        }

        void distribute() {
            vacant.entrySet().stream()
                    .sorted(Comparator.comparingInt(each -> each.getKey().size()))
                    .forEachOrdered(each -> assign(each.getValue(), each.getKey()));
            while (!held.isEmpty()) {
                moveOneFrom(Collections.max(held.keySet(), byCount));
            }
        }

        /**
         * Assigns vacant leaderships to the least loaded nodes. Each node gets a consecutive range of the names, which
         * keeps the plan stable while the claims arrive. In whatever order the claims arrive, a recomputed plan assigns
         * the remaining leaderships to the same nodes.
         */
        private void assign(List<String> names, List<NodeId> nodes) {
            List<NodeId> takers = new ArrayList<>();
            while (takers.size() < names.size()) {
                NodeId taker = Collections.min(nodes, byLoad);
                counts.merge(taker, 1, Integer::sum);
                takers.add(taker);
            }
            Collections.sort(takers);
            for (int i = 0; i < names.size(); i++) {
                successors.put(names.get(i), new Successor(takers.get(i), size));
            }
        }

        private void moveOneFrom(NodeId giver) {
            Queue<Held> movable = Objects.requireNonNull(held.get(giver));
            Held oldest = movable.remove();
            NodeId taker = Collections.min(oldest.alternatives(), byLoad);
            if (count(giver) - load(taker) > 1) {
                excess.add(oldest.name());
                counts.merge(giver, -1, Integer::sum);
                counts.merge(taker, 1, Integer::sum);
            }
            if (movable.isEmpty()) {
                held.remove(giver);
            }
        }

        /**
         * Returns the node's leadership count plus its weighted failures. The load decides whether a node gets another
         * leadership.
         */
        private int load(NodeId node) {
            return count(node) + FAILURE_WEIGHT * failures.getOrDefault(node, 0);
        }

        private int count(NodeId node) {
            return counts.getOrDefault(node, 0);
        }
    }
}
