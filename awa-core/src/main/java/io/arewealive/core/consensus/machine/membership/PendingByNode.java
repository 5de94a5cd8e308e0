package io.arewealive.core.consensus.machine.membership;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.machine.ring.FailureConfirmation;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.FencingTokens;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.core.consensus.state.NodeProgress;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Remembers one submitted command for each node, so that the leader does not submit another one for that node too early. */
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
