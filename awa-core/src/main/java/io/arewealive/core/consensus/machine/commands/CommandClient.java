package io.arewealive.core.consensus.machine.commands;

import io.arewealive.node.NodeId;

/** The client that receives the outcome of a command. */
public sealed interface CommandClient {
    /** A caller on this node. */
    record Local(long token) implements CommandClient {}

    /** Another node, which handles retries itself. */
    record Remote(NodeId from) implements CommandClient {}

    /** A node that has asked this node to let it join the cluster. */
    record Joiner(NodeId from) implements CommandClient {}

    /** This node itself. It gets no reply: it reads the replicated state and submits the command again if necessary. */
    record Own() implements CommandClient {}
}
