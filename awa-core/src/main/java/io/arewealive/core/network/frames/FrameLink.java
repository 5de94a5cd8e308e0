package io.arewealive.core.network.frames;

import io.arewealive.core.network.peers.NodeAddress;
import io.arewealive.core.network.peers.PeerAddress;
import io.arewealive.node.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.View;

/**
 * Transports frames between addresses and maintains the view, over a separate JGroups stack or over the application's
 * channel.
 */
public interface FrameLink {

    /** Receives the events of a link. */
    interface Listener extends ProtocolListener {

        /** Called when the view has changed. */
        void viewChanged(View view);
    }

    /** Binds the port. */
    void open();

    /** Starts to discover other nodes, if that has not started yet. Returns immediately. */
    void join();

    /** Returns the port that this node listens on, or 0 if there is none. */
    int port();

    /** Returns the address of this node; empty until it has one. */
    Optional<Address> address();

    /** Returns whether the physical address of a destination is known. */
    boolean isReachable(Address to);

    /** Returns whether there is a connection to a destination; false if this link does not know. */
    default boolean isConnected(Address to) {
        return false;
    }

    /** Returns the physical address of a member as text, for log and error messages. */
    String describeAddress(Address member);

    /** Sends a frame, or drops it. Never blocks. */
    void send(Address to, byte[] frame);

    /** Records whether the sender of a frame belongs to a cluster. Called while this node belongs to none. */
    default void answered(Address sender, boolean hasCluster) {}

    /** Replaces the addresses at which to discover other nodes. */
    void setPeers(Collection<PeerAddress> addresses);

    /** Replaces the set of nodes that the failure detector considers lost. */
    void setSuspectedNodes(Set<NodeId> nodes);

    /** Sets the addresses in the node table; see {@code Channel.setMemberAddresses}. */
    default void setMemberAddresses(Map<NodeId, PeerAddress> addresses, boolean suspendsView) {}

    /** Returns the address at which a node can be reached without a common view; empty if there is none. */
    default Optional<Address> routeTo(NodeId node) {
        return Optional.empty();
    }

    /**
     * Returns the nodes that are connected to this node, independently of the view. The list is empty until member
     * addresses are set.
     */
    default List<NodeAddress> routedNodes() {
        return List.of();
    }

    /** Returns the JGroups channel, for monitoring. */
    JChannel stack();

    /** Returns the number of frames that were dropped because their destination did not accept them. */
    long dropped();

    /** Closes the link within two seconds. */
    void close();
}
