package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.NodeProgress;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Set;

/**
 * Records the incarnation and applied index of each voter in the log. {@link StaleVoters} uses these records to detect
 * a voter that returns with an old copy of its data directory. Runs on the Raft leader.
 */
final class VoterProgress {

    /**
     * The minimum interval between two progress records. A progress record is preferably written together with another
     * command. The interval is slightly less than a second, so that a record is due at each write of a job that runs
     * every second.
     */
    private static final long PROGRESS_INTERVAL_NANOS = Duration.ofMillis(900).toNanos();

    /** How long a due progress record waits for another command with which it can share a write. */
    private static final long PROGRESS_WAIT_NANOS = Duration.ofMillis(850).toNanos();

    private final MachineContext context;
    private final CommandSubmissions submissions;
    private final StaleVoters staleVoters;
    private final PendingByNode pendingCommands;
    private final PendingByNode pendingStarts;
    private long nextProgressNanos;

    VoterProgress(
            MachineContext context,
            CommandSubmissions submissions,
            StaleVoters staleVoters,
            PendingByNode pendingCommands) {
        this.context = context;
        this.submissions = submissions;
        this.staleVoters = staleVoters;
        this.pendingCommands = pendingCommands;
        this.pendingStarts = new PendingByNode(submissions);
        this.nextProgressNanos = context.nanos();
    }

    void resetForEpoch() {
        pendingStarts.clear();
    }

    void removeCompleted() {
        pendingStarts.removeCompleted();
    }

    /** Records the incarnations of all voters. Call after a leader or voter change, before any later client command. */
    void recordStarts() {
        context.raft().membership().voters().forEach(this::recordStart);
    }

    /**
     * Records the current incarnation of a voter in the log, unless it is already recorded.
     *
     * <p>The record enters the log before any decision that depends on a message from that incarnation. A node that
     * takes part in a later decision therefore has the record in its log. That node knows of the incarnation even after
     * its own restart.
     */
    void recordStart(NodeId voter) {
        if (!context.isLeader()
                || !context.raft().membership().isVoter(voter)
                || context.state().table().find(voter).isEmpty()) {
            return;
        }
        NodeProgress reported = progressOf(voter);
        if (reported.incarnation() > context.state().progress(voter).incarnation() && !pendingStarts.isPending(voter)) {
            pendingStarts.put(
                    voter, submit(new Command.RecordProgress(voter, reported.incarnation(), reported.applied())));
        }
    }

    private NodeProgress progressOf(NodeId voter) {
        return voter.equals(context.self())
                ? new NodeProgress(context.setup().incarnation(), context.raft().applied())
                : staleVoters.received(voter);
    }

    /**
     * Records the progress of the voters if it is due and this step proposes other commands, so that both share one
     * write to the disks and the database.
     */
    void accompanyCommands() {
        if (context.isLeader() && submissions.isProposing()) {
            recordProgressIfDueFor(0);
        }
    }

    /**
     * Records the progress of the voters in a write of its own, if the record is due and has waited too long to share a
     * write with another command.
     */
    void recordOverdueProgress() {
        recordProgressIfDueFor(PROGRESS_WAIT_NANOS);
    }

    private void recordProgressIfDueFor(long nanos) {
        Set<NodeId> voters = context.raft().membership().voters();
        if (context.nanos() - nextProgressNanos < nanos || voters.size() <= 1) {
            return;
        }
        nextProgressNanos = context.nanos() + PROGRESS_INTERVAL_NANOS;
        for (NodeId voter : voters) {
            if (context.state().progress(voter).applied() < context.state().lastChangeIndex()
                    && context.state().table().find(voter).isPresent()) {
                recordProgress(voter);
            }
        }
    }

    /** Records how far a voter has applied the log. */
    void recordProgress(NodeId voter) {
        NodeProgress reported = progressOf(voter);
        if (reported.applied() > context.state().progress(voter).applied()
                && !pendingCommands.contains(voter)
                && !pendingStarts.contains(voter)) {
            var record = new Command.RecordProgress(voter, reported.incarnation(), reported.applied());
            pendingCommands.put(voter, submissions.submitRoutineAsLeader(LeaderDuties.AUTHOR, record));
        }
    }

    private CommandId submit(Command command) {
        return submissions.submitAsLeader(LeaderDuties.AUTHOR, command);
    }
}
