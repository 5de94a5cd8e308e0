package io.arewealive.core.failover.leadership.rules;

import io.arewealive.node.NodeId;
import io.arewealive.status.Fitness;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input of the rules: the replicated records and the nodes at one moment. The maps must not be modified afterwards.
 *
 * @param self the id of this node
 * @param name the name of this node
 * @param complete whether all records have been read
 * @param leadershipStates all leaderships, by name
 * @param nodes the nodes of the node table, including this one
 * @param quorum whether this node has joined and there is a quorum, so that records can be written
 */
public record ClusterSnapshot(
        NodeId self,
        String name,
        boolean complete,
        SortedMap<String, LeadershipState> leadershipStates,

        Map<NodeId, ObservedNode> nodes,
        boolean quorum) {

    /**
     * The state of a leadership.
     *
     * @param held the current holder
     * @param candidates the nodes that compete for it
     * @param before the previous holder, if this node observed the change
     * @param problem why the holder is unknown, if its record cannot be read
     */
    public record LeadershipState(
            Optional<HeldLease> held,
            List<Candidate> candidates,
            Optional<PreviousHolder> before,
            Optional<String> problem) {
        /** A leadership without any record. */
        public static final LeadershipState UNKNOWN =
                new LeadershipState(Optional.empty(), List.of(), Optional.empty(), Optional.empty());

        /** Copies the list. */
        public LeadershipState {
            candidates = List.copyOf(candidates);
        }

        /** Returns the balancing group of the first candidate that has one. */
        Optional<String> group() {
            for (Candidate each : candidates) {
                if (!each.group().isEmpty()) {
                    return Optional.of(each.group());
                }
            }
            return Optional.empty();
        }
    }

    /** The holder of a leadership, its lease, and the revision of its record. */
    public record HeldLease(LeaderRecord holder, long lease, long revision) {

        HeldLease withStopOverdue() {
            return new HeldLease(holder.withStopOverdue(), lease, revision);
        }

        HeldLease ending(String reason) {
            return new HeldLease(holder.ending(reason), lease, revision);
        }
    }

    /**
     * A previous holder.
     *
     * @param end how the holder lost the leadership
     * @param reason a short description of that loss for operators
     */
    public record PreviousHolder(NodeId node, String name, LeadershipEnd end, String reason) {
        /** Creates a previous holder with the standard reason text for the given kind of loss. */
        public PreviousHolder(LeaderRecord holder, LeadershipEnd end) {
            this(holder.node(), holder.name(), end, end.text());
        }

        /** Returns the given holder as a previous holder whose process has exited. */
        public static PreviousHolder ended(HeldLease held) {
            return new PreviousHolder(held.holder(), LeadershipEnd.PROCESS_ENDED);
        }
    }

    /**
     * A node as this node observes it.
     *
     * @param online whether the node is online, so that it can take over immediately
     * @param isLogLeader whether the node is the Raft leader, so that losing it would also require a Raft election
     * @param inMaintenance whether the node is in maintenance mode
     * @param hasDiskProblem whether the node is online, but cannot write its log
     * @param fitness how the node's essential health checks affect its work
     */
    public record ObservedNode(
            String name,
            boolean online,
            boolean isLogLeader,
            boolean inMaintenance,
            boolean hasDiskProblem,
            Fitness fitness) {}

    /** Returns a copy in which the given leaderships are vacant because their holders' processes have exited. */
    ClusterSnapshot without(Set<String> vacant) {
        if (vacant.isEmpty()) {
            return this;
        }
        SortedMap<String, LeadershipState> free = new TreeMap<>(leadershipStates);
        vacant.forEach(what -> free.computeIfPresent(
                what,
                (unused, previous) -> new LeadershipState(
                        Optional.empty(),
                        previous.candidates(),
                        previous.held().map(PreviousHolder::ended),
                        Optional.empty())));
        return new ClusterSnapshot(self, name, complete, free, nodes, quorum);
    }

    Fitness fitnessOf(NodeId node) {
        ObservedNode observed = nodes.get(node);
        return observed == null ? Fitness.UNKNOWN : observed.fitness();
    }

    LeadershipState leadershipState(String what) {
        return leadershipStates.getOrDefault(what, LeadershipState.UNKNOWN);
    }
}
