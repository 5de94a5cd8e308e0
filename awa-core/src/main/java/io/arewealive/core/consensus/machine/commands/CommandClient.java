package io.arewealive.core.consensus.machine.commands;

import io.arewealive.node.NodeId;
import java.util.function.Consumer;

/** The client that receives the outcome of a command. */
public sealed interface CommandClient {
    /** A caller on this node. */
    record Local(long token) implements CommandClient {}

    /** Another node, which handles retries itself. */
    record Remote(NodeId from) implements CommandClient {}

    /**
     * A node that has asked this node to let it join the cluster.
     *
     * @param refused receives the reason if the cluster refuses the node
     */
    record Joiner(NodeId from, Consumer<String> refused) implements CommandClient {}

    /** This node itself. It gets no reply: it reads the replicated state and submits the command again if necessary. */
    record Own() implements CommandClient {}
}
