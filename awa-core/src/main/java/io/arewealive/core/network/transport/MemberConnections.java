package io.arewealive.core.network.transport;

import io.arewealive.core.network.peers.NodeAddress;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jgroups.Address;

/**
 * Tracks which connections belong to members of the JGroups view, and closes the connections to lost nodes.
 * Thread-safe.
 *
 * <p>When a peer leaves the view, its connection is closed only if this node also considers the peer lost. The view
 * alone is not enough, because it may come from a coordinator that has worse connectivity than this node. Closing a
 * working connection would be harmful, because the peer would take that as a hint that this node's process has exited.
 */
final class MemberConnections {
    private final Connections connections;
    private final Set<Address> current = new HashSet<>();
    private final Set<Address> previous = new HashSet<>();
    private volatile Set<NodeId> lost = Set.of();

    /** The connections of a transport. A peer is the physical address at which another process listens. */
    interface Connections {
        /** Returns the known physical addresses of the view members. */
        List<Address> memberPeers();

        /** Returns the logical addresses of all processes that are known to have listened at this physical address. */
        Set<Address> addressesAt(Address peer);

        /** Returns the physical addresses at which processes of these nodes are known to have listened. */
        List<Address> peersOf(Set<NodeId> nodes);

        boolean isConnectedTo(Address peer);

        /** Closes the connection and drops the packets that wait for it. */
        void disconnect(Address peer);
    }

    MemberConnections(Connections connections) {
        this.connections = connections;
    }

    synchronized boolean isMember(Address peer) {
        return current.contains(peer);
    }

    /**
     * Updates which connections belong to members, and closes the connections to former members that are lost. Must be
     * called after the view or a member's physical address has changed.
     */
    void update() {
        synchronized (this) {
            previous.addAll(current);
            current.clear();
            current.addAll(connections.memberPeers());
            previous.removeAll(current);
        }
        takeLost().forEach(connections::disconnect);
    }

    /**
     * Replaces the set of nodes that this node considers lost, and returns the newly lost nodes. Closes no connections.
     */
    Set<NodeId> setLost(Set<NodeId> nodes) {
        Set<NodeId> added = new HashSet<>(nodes);
        added.removeAll(lost);
        lost = Set.copyOf(nodes);
        return added;
    }

    /**
     * Closes the connections to lost nodes. Such a connection would otherwise stall until the next TCP retransmission,
     * which may come long after the network has recovered.
     *
     * <p>The connection is closed even if the lost node is still a view member, because a node stays in the view as
     * long as the coordinator can reach it.
     */
    void closeLost(Set<NodeId> newlyLost) {
        Set<Address> gone = new HashSet<>(takeLost());
        connections.peersOf(newlyLost).stream()
                .filter(peer -> areAllLost(peer) || !connections.isConnectedTo(peer))
                .forEach(gone::add);
        gone.forEach(connections::disconnect);
    }

    private synchronized List<Address> takeLost() {
        List<Address> gone = new ArrayList<>(previous);
        gone.removeIf(peer -> !areAllLost(peer) && connections.isConnectedTo(peer));
        gone.forEach(previous::remove);
        return gone;
    }

    private boolean areAllLost(Address peer) {
        return connections.addressesAt(peer).stream()
                .allMatch(address -> NodeAddress.of(address)
                        .filter(found -> lost.contains(found.node()))
                        .isPresent());
    }
}
