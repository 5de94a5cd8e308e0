package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.function.Predicate;

/** What follows from the discovery table. It imposes nothing on a node that uses none. */
public final class DiscoveryState {
    private List<String> addresses = List.of();
    private Predicate<NodeId> isGone = node -> false;
    private RaftPermission permission = RaftPermission.ALL;
    private boolean awaitsAddresses;
    private boolean monitorsAllNodes;

    /**
     * Begins to use the table.
     *
     * @param knowsNoAddress whether this node has neither a cluster nor configured addresses
     */
    public void begin(DiscoverySetup setup, DiscoveryView view, boolean knowsNoAddress) {
        monitorsAllNodes = setup.recover();
        isGone = view::isGone;
        awaitsAddresses = knowsNoAddress;
    }

    /** Records the addresses of the other nodes in the table. Returns whether the channel has to learn them. */
    public boolean addressesRead(List<String> read) {
        boolean isNews = awaitsAddresses || !read.equals(addresses);
        awaitsAddresses = false;
        addresses = read;
        return isNews;
    }

    public void permit(RaftPermission next) {
        permission = next;
    }

    /** Returns whether the table confirms that a node has stopped. */
    public boolean isGone(NodeId node) {
        return isGone.test(node);
    }

    public RaftPermission permission() {
        return permission;
    }

    public List<String> addresses() {
        return addresses;
    }

    /** Returns whether the channel waits for the addresses. Without them it would create a view of its own, and merging views is slow. */
    public boolean awaitsAddresses() {
        return awaitsAddresses;
    }

    /** Returns whether this node has to monitor all others, because self-fencing needs their replies. */
    public boolean monitorsAllNodes() {
        return monitorsAllNodes;
    }
}
