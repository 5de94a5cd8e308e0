package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.step.WriteProgress;
import java.util.Optional;

/**
 * Detects that only the Raft leader has lost the database, so that this voter can replace the leader.
 *
 * <p>A new leader confirms nothing before its first commit. A handover during a general outage would therefore stop the
 * work that the old leader keeps going. For that reason, a voter needs evidence: it keeps writing to the database for an
 * election timeout, while the leader reports delayed writes and changes neither the log head nor its own row. Called
 * from the node's loop only.
 */
final class LeaderWatch {
    private final MachineContext context;
    private final DiscoveryView view;
    private Optional<DiscoveryRow> leaderRow = Optional.empty();

    /** Since when this node can write, while the leader has written nothing. */
    private long sinceNanos;

    LeaderWatch(MachineContext context, DiscoveryView view) {
        this.context = context;
        this.view = view;
    }

    /** Returns true if this node is a voter and writes are delayed. All voters then renew their rows more often. */
    boolean isWatching() {
        return context.member().writeProgress() != WriteProgress.NORMAL
                && context.raft().quorum()
                && context.raft().membership().has(QuorumRule.WHEEL)
                && context.raft().membership().isVoter(context.self());
    }

    /** Handles a successful renewal of this node's row that was sent at the given time. */
    void renewed(long sentNanos) {
        Optional<DiscoveryRow> row =
                context.raft().leader().filter(any -> isWatching()).flatMap(view::rowOf);
        if (row.isEmpty() || !row.equals(leaderRow) || view.headSinceNanos() - sinceNanos > 0) {
            leaderRow = row;
            sinceNanos = context.nanos();
        } else if (sentNanos - sinceNanos
                >= context.tuning().raft().electionMax().toNanos()) {
            context.outbox().toRaft(new RaftInput.LeaderLostDatabase());
        }
    }
}
