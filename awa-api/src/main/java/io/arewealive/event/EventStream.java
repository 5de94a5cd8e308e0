package io.arewealive.event;

/**
 * The two event streams. Events are numbered without gaps, except that local numbers jump ahead when the node restarts.
 */
public enum EventStream {
    /**
     * Events that this node observed itself, available without a quorum. At each startup of the node, their numbers
     * continue at the next million.
     */
    LOCAL,
    /**
     * Events that the cluster agreed on, each recorded once; numbered by the replicated log and identical on all nodes.
     */
    CLUSTER
}
