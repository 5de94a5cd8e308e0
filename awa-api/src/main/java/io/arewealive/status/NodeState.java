package io.arewealive.status;

import java.util.Locale;

/** The state of a node as observed by another node. */
public enum NodeState {
    /** The node responded within the liveness timeout. */
    ONLINE,
    /** The liveness timeout has passed, but the failure is not confirmed. */
    SUSPECT,
    /** The node's process is confirmed to have exited, or the node has stayed silent beyond the confirmation time. */
    OFFLINE,
    /** The node left gracefully. */
    LEFT,
    /**
     * The node is in the node table, but the reporting node has learned nothing about it since the reporting node
     * started.
     */
    UNKNOWN;

    /** Returns the value in JSON and MBeans: {@code online suspect offline left unknown}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns a sentence that says that a node is in this state, such as {@code db-2 is offline} or
     * {@code db-2 has left}.
     */
    public String describe(String nodeName) {
        return nodeName + (this == LEFT ? " has left" : " is " + word());
    }

    /** Returns the value in human-readable tables: {@code Online Suspect Offline Left Unknown}. */
    public String title() {
        return name().charAt(0) + word().substring(1);
    }
}
