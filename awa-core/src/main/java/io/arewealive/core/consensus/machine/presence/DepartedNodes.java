package io.arewealive.core.consensus.machine.presence;

import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds nodes that have left the cluster and closed their connection, but are still in the network view because their
 * last JGroups message was lost. They must be removed from the view: the failure detector never reports them, and a
 * view whose coordinator is gone admits no new node. Called from the node's loop only.
 */
final class DepartedNodes {

    private final Map<NodeId, Long> incarnations = new HashMap<>();
    private final Set<NodeId> disconnected = new HashSet<>();

    /** Records the graceful leave of a member of the view. */
    void left(NodeId node, long incarnation) {
        incarnations.put(node, incarnation);
    }

    /**
     * Forgets the departure of a node if a message comes from a different incarnation of it. Returns true if the result
     * of {@link #all} has changed.
     */
    boolean received(NodeId node, long incarnation) {
        Long departed = incarnations.get(node);
        if (departed == null || departed == incarnation) {
            return false;
        }
        incarnations.remove(node);
        return disconnected.remove(node);
    }

    /** Records that the connection to a node has closed. Returns true if the result of {@link #all} has changed. */
    boolean connectionClosed(NodeId node) {
        return incarnations.containsKey(node) && disconnected.add(node);
    }

    /** Forgets the nodes that are no longer in the view. Returns true if the result of {@link #all} has changed. */
    boolean viewChanged(Set<NodeId> view) {
        incarnations.keySet().retainAll(view);
        return disconnected.retainAll(view);
    }

    /** Returns the nodes to remove from the view. */
    Set<NodeId> all() {
        return disconnected;
    }
}
