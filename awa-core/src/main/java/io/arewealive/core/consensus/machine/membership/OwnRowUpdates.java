package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.machine.commands.CommandClient;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.ClusterState.Applied;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.remedy.SharedTexts;
import io.arewealive.node.Node;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Optional;

/** Keeps this node's own entry in the node table up to date. Called from the node's loop only. */
public final class OwnRowUpdates {

    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final MachineContext context;
    private final CommandSubmissions submissions;

    private Optional<CommandId> pendingCommand = Optional.empty();
    private long nextAttemptNanos;
    private Optional<String> refusal = Optional.empty();

    public OwnRowUpdates(MachineContext context, CommandSubmissions submissions) {
        this.context = context;
        this.submissions = submissions;

        this.nextAttemptNanos = context.nanos();
    }

    /**
     * Submits this node's entry to the node table if the table contains a different entry. Waits until this node is
     * synced with the leader, so that the comparison uses the current table.
     */
    public void tick() {
        if (pendingCommand.isPresent() && !submissions.isPending(pendingCommand.get())) {
            pendingCommand = Optional.empty();
        }
        if (!context.isSynced()
                || context.member().isLeaving()
                || pendingCommand.isPresent()
                || nextAttemptNanos - context.nanos() > 0) {
            return;
        }
        Node own = context.setup().self();
        Optional<Node> row = context.state().table().find(own.id());
        boolean same =
                row.filter(r -> r.pinned() ? r.claimed() : isSame(r, own)).isPresent();
        if (same || Admission.isNameInDoubt(context, own)) {
            return;
        }
        nextAttemptNanos = context.nanos() + RETRY_NANOS;
        // If this node has no row and is configured to replace a node of the same name, request the replacement again.
        // The request must be repeated because a recovery can bring back the row of the replaced node.
        boolean replaces = row.isEmpty() && context.setup().joinOptions().replace();
        CommandId id = submissions.newCommandId();
        pendingCommand = Optional.of(id);
        submissions.submit(
                new Envelope(
                        id,
                        context.wallMillis(),
                        "node:" + own.name(),
                        new Command.Edit(new TableEdit.Announce(own, replaces))),
                new CommandClient.Own(),
                CommandSubmissions.OWN_TIMEOUT_NANOS);
        new WindowInheritance(context, submissions).passTo(own);
    }

    /**
     * Returns true if the stored row matches this node's entry, ignoring a voting preference that an operator has set.
     */
    private static boolean isSame(Node row, Node own) {
        return row.equals(row.votes().isOperators() ? own.withVotes(row.votes()) : own);
    }

    /** Records the outcome if the applied entry is this node's pending update of its row. */
    public void applied(Applied applied) {
        if (pendingCommand.isEmpty()
                || !applied.outcome().map(Outcome::commandId).equals(pendingCommand)) {
            return;
        }
        pendingCommand = Optional.empty();
        Optional<String> before = refusal;
        refusal = applied.outcome()
                .filter(Outcome.Refused.class::isInstance)
                .map(outcome -> SharedTexts.forAdministrator(context.setup().remedyStyle(), outcome.message()));
        if (!refusal.equals(before)) {
            refusal.ifPresent(message -> context.emit(new Effect.LogLine(
                    Severity.CRITICAL, "the entry of this node in the node table was rejected: " + message)));
        }
        if (refusal.isPresent()) {
            // Retry sooner if this node has no row, because it cannot work without one. A retry may succeed once the
            // previous node with the same name is declared lost, which may happen soon.
            nextAttemptNanos = context.nanos() + (context.isInTable() ? 60 : 3) * RETRY_NANOS;
        }
        context.changes().changedNow();
    }

    /** Returns why the cluster has refused the entry of this node. */
    public Optional<String> refusal() {
        return refusal;
    }
}
