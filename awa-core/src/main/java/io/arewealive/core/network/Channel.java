package io.arewealive.core.network;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Sends frames to other nodes. Unreliable: frames can be lost, duplicated or delayed; frames from one node are mostly
 * delivered in order. Sending never blocks. Thread-safe.
 */
public interface Channel extends AutoCloseable {

    /** The cluster id of a node that has not joined a cluster yet. */
    UUID NO_CLUSTER = new UUID(0, 0);

    /** Binds the port and starts to call the listener. */
    void open(ChannelListener listener);

    /** Starts to discover other nodes at the addresses given by {@link #setPeers}. Idempotent. */
    void join();

    /** Returns the port that this node listens on. */
    int port();

    /** Sets the cluster id of this node, which all subsequent frames contain. */
    void setClusterId(UUID clusterId);

    /**
     * Leaves and rejoins under another node id at the same address. Blocks for up to three seconds.
     *
     * @throws io.arewealive.StartException if the channel cannot be reopened
     */
    void changeNodeId(NodeId self);

    /** Sends to one node; drops the frame if the node cannot be reached. */
    void send(NodeId to, Bytes body);

    /**
     * Sends to all other members of the JGroups view and, after {@link #setMemberAddresses} has been called, to all
     * connected nodes.
     */
    void broadcast(Bytes body);

    /** Replaces the addresses, in the form {@code host:port}, at which to discover other nodes. */
    void setPeers(Collection<String> addresses);

    /**
     * Sets the nodes that the failure detector currently considers lost. They are removed from the JGroups view, and
     * return to it once their messages arrive again.
     */
    void setSuspectedNodes(Set<NodeId> nodes);

    /**
     * Sets the addresses from the node table, in the form {@code host:port}. From then on, this node reaches other
     * nodes at these addresses even if they are not in its JGroups view. Has no effect on a channel that the
     * application supplied.
     *
     * @param addresses the addresses by node id. This node's own entry is included only if the entry differs from this
     *     node's actual address
     * @param suspendsView whether this node stays in a view by itself and closes idle connections
     */
    void setMemberAddresses(Map<NodeId, String> addresses, boolean suspendsView);

    /** Disconnects within two seconds. Idempotent. */
    @Override
    void close();
}
