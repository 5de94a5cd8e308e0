package io.arewealive.core.consensus.machine.leases;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.step.LeaseMessage;
import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * Determines on a new Raft leader until when its predecessors can have confirmed a keep-alive.
 *
 * <p>Each one was confirmed by a quorum that received a heartbeat after it, and one of those nodes is among any quorum of the new term. Each voter
 * therefore reports with its vote for how long it has heard no leader. If the voters have been replaced since, this node has itself received the entry
 * that replaced them. Called from the node's loop only.
 */
public final class LeaderSilences {

    private final MachineContext context;
    /** When each voter of {@link #term} last heard a leader at the latest. */
    private final Map<NodeId, Long> heardNanos = new HashMap<>();

    private Epoch epoch = Epoch.FIRST;
    private long term;

    LeaderSilences(MachineContext context) {
        this.context = context;
    }

    /** Returns the report that precedes a vote of this node. */
    public static LeaseMessage.LeaderSilence report(MachineContext context, long term) {
        return new LeaseMessage.LeaderSilence(
                term, context.nanos() - context.raft().lastReplicationNanos());
    }

    void reported(NodeId voter, LeaseMessage.LeaderSilence silence) {
        if (!areOf(silence.term())) {
            epoch = context.epoch();
            term = silence.term();
            heardNanos.clear();
        }
        if (context.raft().membership().isVoter(voter)) {
            heardNanos.put(voter, context.nanos() - Math.max(0, silence.nanos()));
        }
    }

    /** Returns whether the reports belong to this term. Each epoch counts its terms separately. */
    private boolean areOf(long current) {
        return term == current && epoch.equals(context.epoch());
    }

    /** Returns the time after which no earlier leader has received a keep-alive that it confirmed; now if too few voters have reported. */
    long lastKeepAliveNanos() {
        long now = context.nanos();
        long own = now - context.raft().lastReplicationNanos();
        Map<NodeId, Long> heard = areOf(context.raft().term()) ? heardNanos : Map.of();
        // Under the wheel, a keep-alive needs all voters. Otherwise the database has confirmed it at an unknown time.
        long ofDatabase = context.raft().membership().has(QuorumRule.DATABASE) ? 0 : own;
        Map<NodeId, Long> known = Map.of(context.self(), own, Membership.DATABASE, ofDatabase);
        long ofQuorum = context.raft()
                .reachedByQuorum(voter -> known.getOrDefault(voter, now - heard.getOrDefault(voter, now)));
        return now - Math.max(0, Math.min(own, ofQuorum));
    }
}
