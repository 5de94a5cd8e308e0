package io.arewealive.core.consensus.machine.presence;

import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds nodes that have left the cluster and closed their connection, but are still in the network view because their last message to JGroups was
 * lost. The failure detector never reports them, and a view whose coordinator is gone admits no new node. Called from the node's loop only.
 */
final class DepartedNodes {

    private final Map<NodeId, Long> incarnations = new HashMap<>();
    private final Set<NodeId> disconnected = new HashSet<>();

    /** Records the graceful leave of a member of the view. */
    void left(NodeId node, long incarnation) {
        incarnations.put(node, incarnation);
    }

    /** Handles any other message. Returns whether the result of {@link #all} has changed. */
    boolean received(NodeId node, long incarnation) {
        Long departed = incarnations.get(node);
        if (departed == null || departed == incarnation) {
            return false;
        }
        incarnations.remove(node);
        return disconnected.remove(node);
    }

    /** Returns whether the result of {@link #all} has changed. */
    boolean connectionClosed(NodeId node) {
        return incarnations.containsKey(node) && disconnected.add(node);
    }

    /** Returns whether the result of {@link #all} has changed. */
    boolean viewChanged(Set<NodeId> view) {
        incarnations.keySet().retainAll(view);
        return disconnected.retainAll(view);
    }

    /** Returns the nodes to remove from the view. */
    Set<NodeId> all() {
        return disconnected;
    }
}
