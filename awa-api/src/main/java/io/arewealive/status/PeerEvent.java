package io.arewealive.status;

/**
 * A change of a node, as this node observes it.
 *
 * @param type what has changed
 * @param node the status of the node after the change; for a deleted node, its last known status
 */
public record PeerEvent(Type type, NodeStatus node) {

    /** The kinds of change. */
    public enum Type {
        /** The node is online: it has started, has returned, or was already online when the listener was added. */
        JOINED,
        /** The node has shut down cleanly, or was deleted from the node table. */
        LEFT,
        /** The node has crashed, hangs or is unreachable. */
        LOST,
        /** The node's health, its failing checks or its readiness have changed. */
        HEALTH_CHANGED,
        /** The node's tags or its release have changed. */
        TAGS_CHANGED
    }
}
