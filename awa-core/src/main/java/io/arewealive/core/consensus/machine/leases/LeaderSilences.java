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
 * Lets a new Raft leader determine the latest time at which an earlier leader may have confirmed a lease keep-alive.
 * Keep-alives are not in the log, so each voter reports, with its vote, how long ago it last heard from a leader.
 *
 * <p>The reports of one quorum are sufficient, for the following reasons:
 *
 * <ol>
 *   <li>A leader confirms a keep-alive only after a quorum has received a later heartbeat.
 *   <li>Any two quorums overlap, so at least one of the reporting voters has received that heartbeat.
 *   <li>The quorums may not overlap if the voters have been replaced since the keep-alive. In that case, the new leader
 *       has received the entry that replaced them, and so has itself heard from a leader after the keep-alive.
 * </ol>
 *
 * <p>Called from the node's loop only.
 */
public final class LeaderSilences {

    private final MachineContext context;
    /**
     * For each voter that has reported in {@link #term}, an upper bound on the time at which it last heard from a
     * leader.
     */
    private final Map<NodeId, Long> heardNanos = new HashMap<>();

    private Epoch epoch = Epoch.FIRST;
    private long term;

    LeaderSilences(MachineContext context) {
        this.context = context;
    }

    /** Returns the report that this node sends before its vote: how long ago it last heard from a leader. */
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

    /**
     * Returns true if the stored reports belong to the given term of the current epoch. Each epoch counts its terms
     * separately.
     */
    private boolean areOf(long current) {
        return term == current && epoch.equals(context.epoch());
    }

    /**
     * Returns an upper bound on the time at which an earlier leader received its last confirmed keep-alive. Returns the
     * current time if too few voters have reported.
     */
    long lastKeepAliveNanos() {
        long now = context.nanos();
        long own = now - context.raft().lastReplicationNanos();
        Map<NodeId, Long> heard = areOf(context.raft().term()) ? heardNanos : Map.of();
        // The database sends no report, so estimate how long ago it last heard from a leader:
        // - If the database alone is the quorum, assume 0. The database may have confirmed a keep-alive at any time.
        // - Otherwise use this node's own value. If the database shares the quorum with the voters (QuorumRule.WHEEL),
        //   a keep-alive is confirmed only by all voters together, including this node.
        long ofDatabase = context.raft().membership().has(QuorumRule.DATABASE) ? 0 : own;
        Map<NodeId, Long> known = Map.of(context.self(), own, Membership.DATABASE, ofDatabase);
        long ofQuorum = context.raft()
                .reachedByQuorum(voter -> known.getOrDefault(voter, now - heard.getOrDefault(voter, now)));
        return now - Math.max(0, Math.min(own, ofQuorum));
    }
}
