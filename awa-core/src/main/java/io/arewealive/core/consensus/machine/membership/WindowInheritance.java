package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.consensus.machine.commands.CommandClient;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.util.Optional;

/**
 * Keeps a crashed instance drained if it returns under its name with a new id, as it does without a data directory. The
 * new entry replaces the old row, and the maintenance window is deleted with that row. Called from the node's loop only.
 */
record WindowInheritance(MachineContext context, CommandSubmissions submissions) {

    /**
     * Repeats the window of the node's predecessor for the node. Call directly after submitting the node's entry. If
     * the cluster refuses that entry, it also refuses the window.
     */
    void passTo(Node successor) {
        context.state()
                .table()
                .findByName(successor.name())
                .filter(row -> !row.id().equals(successor.id()) && hasCrashed(row))
                .flatMap(row -> context.ownWindow(row.id()))
                .ifPresent(window -> begin(successor.id(), window));
    }

    private boolean hasCrashed(Node row) {
        return row.lifetime() == Lifetime.EPHEMERAL
                && context.state()
                        .nodeCondition(row.id())
                        .filter(condition -> condition.state() == NodeState.OFFLINE)
                        .isPresent();
    }

    private void begin(NodeId node, MaintenanceWindow window) {
        long remainingMillis = window.until().toEpochMilli() - context.wallMillis();
        submissions.submit(
                new Envelope(
                        submissions.newCommandId(),
                        context.wallMillis(),
                        window.author(),
                        new Command.BeginMaintenance(Optional.of(node), remainingMillis, window.reason())),
                new CommandClient.Own(),
                CommandSubmissions.OWN_TIMEOUT_NANOS);
    }
}
