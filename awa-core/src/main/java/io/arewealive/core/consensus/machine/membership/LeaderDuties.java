package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.ring.FailureConfirmation;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.FencingTokens;
import io.arewealive.node.NodeId;
import java.time.Duration;

/**
 * Schedules the duties of the Raft leader besides replication: announcing its election, {@link NodeRecording}, {@link
 * VoterProgress} and {@link VoterChanges}. Called from the node's loop only.
 */
public final class LeaderDuties implements MachinePart {

    static final String AUTHOR = ClusterState.OWN_AUTHOR;

    private static final long INTERVAL_NANOS = Duration.ofMillis(250).toNanos();
    private static final long FOLLOWER_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final PendingByNode pendingCommands;
    private final VoterProgress progress;
    private final NodeRecording nodes;
    private final VoterChanges voters;

    private long nextNanos;
    private long announcedTerm = -1;

    public LeaderDuties(
            MachineContext context,
            CommandSubmissions submissions,
            StaleVoters staleVoters,
            FailureConfirmation confirmation) {
        this.context = context;
        this.submissions = submissions;
        this.pendingCommands = new PendingByNode(submissions);
        this.progress = new VoterProgress(context, submissions, staleVoters, pendingCommands);
        this.nodes = new NodeRecording(context, submissions, confirmation, progress, pendingCommands);
        this.voters = new VoterChanges(context, submissions);
        this.nextNanos = context.nanos();
    }

    @Override
    public void resetForEpoch() {
        announcedTerm = -1;
        pendingCommands.clear();
        progress.resetForEpoch();
        nodes.resetForEpoch();
        voters.resetForEpoch();
    }

    public void tick() {
        nodes.notePredecessors();
        if (nextNanos - context.nanos() > 0) {
            return;
        }
        nextNanos = context.nanos() + INTERVAL_NANOS;
        voters.removeExpiredLeaves();
        if (!context.isLeader()) {
            voters.forgetPendingChange();
            nextNanos = context.nanos() + FOLLOWER_INTERVAL_NANOS;
            return;
        }
        nodes.removeStaleTimers();
        if (announcedTerm != context.raft().term() && context.isInTable()) {
            announcedTerm = context.raft().term();
            submissions.submitAsLeader(AUTHOR, new Command.Elected(context.self(), announcedTerm));
        }
        pendingCommands.removeCompleted();
        progress.removeCompleted();
        context.state().table().view().nodes().forEach(nodes::updateNode);
        progress.recordOverdueProgress();
        voters.updateVoters();
        voters.transferLeadership();
    }

    /** Runs the duties in the next step because something has changed. */
    public void runSoon() {
        nextNanos = Math.min(nextNanos, context.nanos());
    }

    /** Called when a node announces its shutdown. */
    public void leaving(NodeId node, long incarnation) {
        voters.leaving(node, incarnation);
        nextNanos = context.nanos();
    }

    /**
     * Raises the fencing tokens to a minimum that is derived from the wall clock. Call before a new leader submits any
     * other command.
     *
     * <p>The tokens are raised only if this leader uses the log in the database. An earlier leader may have granted
     * tokens that this node has never seen, and that the database has lost in a restore.
     */
    public void raiseTokens() {
        if (context.isLeader()
                && context.raft().membership().usesDatabase()
                && context.discovery().hasLog()) {
            submissions.submitAsLeader(AUTHOR, new Command.RaiseTokens(FencingTokens.floorAt(context.wallMillis())));
        }
    }

    /**
     * Called after a response from the database. If a voter change is waiting for such a response, retries the change
     * at once, because Raft accepts it only for a short time after the response.
     */
    public void databaseAnswered() {
        if (voters.takeAwaitsDatabase()) {
            voters.skipPause();
            runSoon();
        }
    }

    /** If the database votes, allows the next voter change at once, because several nodes may be shutting down. */
    public void votersApplied() {
        if (context.raft().membership().usesDatabase()) {
            voters.skipPause();
            runSoon();
        }
    }

    public void voterChangeDecided(long token) {
        voters.voterChangeDecided(token);
    }

    public void voterChangeDropped(RaftEffect.Dropped dropped) {
        voters.voterChangeDropped(dropped);
    }

    boolean hasSuccessor() {
        return voters.hasSuccessor();
    }

    public void recordStarts() {
        progress.recordStarts();
    }

    public void recordStart(NodeId voter) {
        progress.recordStart(voter);
    }

    public void accompanyCommands() {
        progress.accompanyCommands();
    }

    @Override
    public long deferrableDeadlineNanos() {
        return nextNanos;
    }
}
