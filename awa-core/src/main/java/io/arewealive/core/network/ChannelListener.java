package io.arewealive.core.network;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Receives the events of a channel. Called on the channel's threads; implementations must not block. */
public interface ChannelListener {

    /**
     * Called for each received frame, unless the sender and this node belong to different clusters.
     *
     * @param clusterId the cluster of the sender
     * @param incarnation a number that differs for each startup of the sender's process
     */
    void received(NodeId from, UUID clusterId, long incarnation, Bytes body);

    /** Called when the JGroups view has changed. The view is only a hint, never evidence of a quorum. */
    void viewChanged(Set<NodeId> members);

    /** Called with the configured peer addresses that lead to this node itself. */
    default void ownAddressesFound(Set<String> addresses) {}

    /** Called with the configured peer addresses whose host names currently cannot be resolved. */
    default void unresolvedNamesChanged(Set<String> addresses) {}

    /** Called when the number of hosts to which a configured peer address resolves has changed. */
    default void nameResolved(String address, int hosts) {}

    /**
     * Called with the addresses of a configured peer that neither refuse connections nor have answered as a node
     * without a cluster. Called only while this node belongs to no cluster.
     */
    default void unansweredAddressesChanged(String peer, Set<String> addresses) {}

    /**
     * Called when a member of a cluster has contacted this node from {@code host:port}, while this node belongs to no
     * cluster.
     */
    default void clusterFound(String place) {}

    /**
     * Called when a cluster member has contacted this node. Frames can be sent to the member even if the member is not
     * in the JGroups view.
     *
     * <p>If this node has no cluster yet, the call accompanies {@link #clusterFound}. Otherwise, the call is made when
     * a member outside the view sends a greeting, which is a frame that only introduces its sender.
     */
    default void memberReached(NodeId member) {}

    /**
     * Called when any peer has connected to this node, before the handshake. Called only while this node belongs to no
     * cluster.
     */
    default void connectionAccepted() {}

    /** Called when another process already uses the id of this node; the message contains both addresses. */
    default void duplicateNodeFound(String message) {}

    /**
     * Called when a node's connection was closed by the node or its host, which suggests that its process may have
     * exited.
     */
    void connectionClosed(NodeId node);

    /** Returns the encoded status for a client that is not a node; empty if there is no status yet. */
    default Optional<Bytes> encodedStatus() {
        return Optional.empty();
    }

    /**
     * Called when a client, possibly unauthenticated, reports that a process has exited.
     *
     * @param secret 64 hexadecimal digits; they prove the exit if their digest matches the digest that the process
     *     published
     */
    default void exitNoticeReceived(String secret) {}

    /**
     * Called when frames are rejected.
     *
     * @param why the violated rule: another cluster, another protocol, malformed
     */
    void refused(String from, String why);
}
