package io.arewealive.core.node;

/** How a node names remedies in its messages. It follows from how the node was started, unless the builder has one as a resource. */
public enum Wording {
    /** As commands of the launcher. */
    COMMANDS,
    /** As calls of the Java API. */
    JAVA_CALLS
}
