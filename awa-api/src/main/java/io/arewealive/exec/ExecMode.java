package io.arewealive.exec;

/** What clients and other nodes may run on a node. Each node determines this by its own configuration only. */
public enum ExecMode {
    /** Nothing. */
    NONE,
    /** The commands named in the node's own configuration, {@code awa.exec.commands}. */
    NAMED,
    /**
     * Any shell command line signed by an operator whose key is in the node's own configuration, {@code awa.exec.keys}.
     */
    SIGNED,
    /** Any shell command line. */
    SHELL
}
