package io.arewealive.core.consensus.machine.commands;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.RecentCommands;
import io.arewealive.core.consensus.state.RememberedOutcome;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.Message.SubmitResult;
import io.arewealive.node.NodeId;
import java.util.Optional;

/** Sends the outcomes of commands to their clients. Called from the node's loop only. */
final class CommandReplies {

    private final MachineContext context;
    private final DurableCopies durableCopies;

    CommandReplies(MachineContext context, DurableCopies durableCopies) {
        this.context = context;
        this.durableCopies = durableCopies;
    }

    /**
     * Sends the outcome of a command to its client, together with the number of disks that currently hold the entry.
     */
    void reply(CommandClient client, Outcome ended, long index) {
        Outcome outcome = withCopies(ended, index);
        if (client instanceof CommandClient.Local local) {
            context.emit(new Effect.CommandDone(local.token(), outcome));
        } else if (client instanceof CommandClient.Remote remote) {
            SubmitResult taken = CommandResult.of(outcome).isPresent()
                    ? new SubmitResult.Done(outcome, index)
                    : new SubmitResult.LeadershipLost();
            context.send(remote.from(), new Message.SubmitReply(outcome.commandId(), taken));
        } else if (client instanceof CommandClient.Joiner joiner) {
            context.send(joiner.from(), welcome(joiner.from(), outcome));
            if (outcome instanceof Outcome.Refused) {
                joiner.refused().accept(outcome.message());
            }
        }
    }

    /**
     * Replies with the recorded outcome of an earlier attempt of the command. Returns false if no outcome is recorded.
     */
    boolean replyIfRecorded(CommandId id, CommandClient client) {
        Optional<RememberedOutcome> recorded = context.state().findOutcome(id);
        recorded.ifPresent(r -> reply(client, r.result().outcome(id, true), r.index()));
        return recorded.isPresent();
    }

    /** Returns the outcome of a command as far as this node knows it. */
    Outcome outcomeOf(CommandId id) {
        return context.state()
                .findOutcome(id)
                .map(r -> withCopies(r.result().outcome(id, false), r.index()))
                .orElseGet(() -> context.state().mayHaveForgotten(id)
                        ? new Outcome.Unknown(id, "the outcome is no longer known: " + RecentCommands.FORGOTTEN, true)
                        : new Outcome.Unknown(
                                id,
                                context.isSynced()
                                        ? "not applied on this node; unless it is still pending, it will never be applied"
                                        : "not applied on this node, which is not synced; ask again when it is"));
    }

    private Outcome withCopies(Outcome outcome, long index) {
        return outcome instanceof Outcome.Done done
                ? done.withCopies(Math.max(done.copies(), durableCopies.count(index)))
                : outcome;
    }

    private Message welcome(NodeId joiner, Outcome outcome) {
        if (outcome.isDone()) {
            Optional<NodeId> adopted = context.state().table().adopted(joiner);
            return adopted.map(id -> joined(Message.JoinResult.ADOPT, id.toString()))
                    .orElseGet(() -> joined(Message.JoinResult.IN, ""));
        }
        // Tell the joining node to retry unless its join command was refused. The node must also retry if the cluster
        // has already discarded the command's outcome. An outcome is lost in this way when this member lags far behind,
        // which is not the fault of the joining node.
        return outcome instanceof Outcome.Refused
                ? joined(Message.JoinResult.REFUSED, outcome.message())
                : joined(
                        Message.JoinResult.LATER,
                        context.raft().quorum()
                                ? "the cluster has not decided yet; trying again"
                                : "the cluster has no quorum at the moment; trying again");
    }

    private Message joined(Message.JoinResult welcome, String message) {
        return new Message.JoinReply(context.state().clusterId(), welcome, message);
    }
}
