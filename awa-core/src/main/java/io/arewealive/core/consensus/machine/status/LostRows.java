package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.nodetable.ChangeList;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.core.consensus.state.Turnover;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Builds the status rows of lost instances, which are no longer in the node table. Called from the node's loop only. */
final class LostRows {

    private final MachineContext context;

    /** The last table entry of each listed loss, cached because finding it takes a pass over the change list. */
    private Map<Turnover, Optional<Node>> entries = Map.of();

    LostRows(MachineContext context) {
        this.context = context;
    }

    /** Returns one row for each name that no node in the table has, from the latest loss of that name. */
    List<NodeStatus> of(List<Turnover> losses) {
        NodeTableState table = context.state().table();
        Map<Turnover, Optional<Node>> next = new HashMap<>();
        Map<String, NodeStatus> rows = new TreeMap<>();
        for (Turnover loss : losses) {
            if (table.find(loss.node()).isEmpty()
                    && table.findByName(loss.name()).isEmpty()) {
                Optional<Node> entry = entries.containsKey(loss) ? entries.get(loss) : lastEntry(loss.node());
                next.put(loss, entry);
                rows.put(loss.name(), row(loss, entry));
            }
        }
        entries = next;
        return List.copyOf(rows.values());
    }

    private Optional<Node> lastEntry(NodeId id) {
        ChangeList changes = context.state().table().view().changes();
        return changes.since(changes.floor(), (int) (changes.last() - changes.floor())).stream()
                .filter(change -> change.nodeId().equals(id))
                .flatMap(change -> change.data().stream())
                .reduce((earlier, later) -> later);
    }

    private NodeStatus row(Turnover loss, Optional<Node> entry) {
        return new NodeStatus(
                loss.node(),
                loss.name(),
                entry.map(Node::host).orElse(""),
                entry.map(Node::port).orElse(0),
                NodeState.OFFLINE,
                Role.NONE,
                Lifetime.EPHEMERAL,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                Optional.empty(),
                loss.time(),
                OptionalLong.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                context.maintenance(loss.node()),
                loss.reason(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NodeInfo.UNKNOWN);
    }
}
