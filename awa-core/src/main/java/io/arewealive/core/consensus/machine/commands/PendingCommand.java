package io.arewealive.core.consensus.machine.commands;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Message.SubmitResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A pending command on the node that handles its retries. Called from the node's loop only. */
final class PendingCommand {

    /** The progress of a command. */
    enum Stage {
        /** Not submitted yet, or to be submitted again. */
        WAITING,
        /** Proposed to the log of this node. */
        PROPOSED,
        /** Sent to the leader, which has not replied yet. */
        SENT,
        /** Applied in the cluster; this node still has to apply it or to wait for a second copy. */
        APPLYING
    }

    final Envelope envelope;
    final boolean leaderOnly;
    final long sinceNanos;
    final long deadlineNanos;
    final long number;
    final List<CommandClient> clients = new ArrayList<>();
    Stage stage = Stage.WAITING;
    long token;
    long index;
    long sentNanos;
    long copyDeadlineNanos;
    boolean outcomeUncertain;
    Optional<SubmitResult.Done> leaderReply = Optional.empty();

    PendingCommand(Envelope envelope, boolean leaderOnly, long sinceNanos, long deadlineNanos, long number) {
        this.envelope = envelope;
        this.leaderOnly = leaderOnly;
        this.sinceNanos = sinceNanos;
        this.deadlineNanos = deadlineNanos;
        this.number = number;
    }

    CommandId id() {
        return envelope.id();
    }

    boolean mayBeInLog() {
        return outcomeUncertain || stage == Stage.SENT || stage == Stage.APPLYING || index > 0;
    }
}
