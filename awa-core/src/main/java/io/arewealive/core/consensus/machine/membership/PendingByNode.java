package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * Remembers one submitted command for each node, so that the leader does not submit another one for that node too
 * early.
 */
final class PendingByNode {

    private final CommandSubmissions submissions;
    private final Map<NodeId, CommandId> commands = new HashMap<>();

    PendingByNode(CommandSubmissions submissions) {
        this.submissions = submissions;
    }

    void put(NodeId node, CommandId command) {
        commands.put(node, command);
    }

    /** Returns true if the node has a command. A completed command counts until {@link #removeCompleted} is called. */
    boolean contains(NodeId node) {
        return commands.containsKey(node);
    }

    /** Returns true if the node has a command that has not completed yet. */
    boolean isPending(NodeId node) {
        CommandId command = commands.get(node);
        return command != null && submissions.isPending(command);
    }

    void removeCompleted() {
        commands.values().removeIf(id -> !submissions.isPending(id));
    }

    void clear() {
        commands.clear();
    }
}
