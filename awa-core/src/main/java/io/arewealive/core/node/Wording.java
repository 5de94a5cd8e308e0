package io.arewealive.core.node;

import java.util.function.UnaryOperator;

/** How a node names remedies in its messages. It follows from how the node was started, unless the builder has one as a resource. */
public enum Wording {
    /** As commands of the launcher. */
    COMMANDS,
    /** As commands of the launcher for the systemd service of the packages, which is set up by {@code awa join} and takes no options. */
    SERVICE_COMMANDS,
    /** As calls of the Java API. */
    JAVA_CALLS;

    /** Returns the function that translates a message from {@link #COMMANDS}, in which all messages are written, into this wording. */
    public UnaryOperator<String> translation() {
        return switch (this) {
            case COMMANDS -> UnaryOperator.identity();
            case SERVICE_COMMANDS -> new ServiceWording();
            case JAVA_CALLS -> new EmbeddedWording();
        };
    }
}
