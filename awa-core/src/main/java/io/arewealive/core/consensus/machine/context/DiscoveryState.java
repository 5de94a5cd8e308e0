package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The state that this node derives from the discovery table. For a node without a discovery table, the initial values
 * restrict nothing.
 */
public final class DiscoveryState {
    private List<String> addresses = List.of();
    private DiscoveryView view = new DiscoveryView();
    private Optional<String> logFailure = Optional.empty();
    private boolean wantsReading;
    private boolean isSilent;
    private boolean hasRegistered;
    private boolean worksElsewhere;
    private boolean hasReportedExclusion;
    private boolean isReportedByCluster;
    private RaftPermission permission = RaftPermission.ALL;
    private boolean awaitsAddresses;
    private boolean monitorsAllNodes;
    private Duration requiredTimeout = Duration.ZERO;

    /** The silence timeout stored in this node's row of the discovery table; empty if this node uses no such table. */
    private Optional<Duration> publishedTimeout = Optional.empty();

    /**
     * Starts using the discovery table.
     *
     * @param knowsNoAddress whether this node has neither a cluster nor configured addresses
     */
    public void begin(DiscoverySetup setup, DiscoveryView view, boolean knowsNoAddress) {
        monitorsAllNodes = setup.recover();
        this.view = view;
        awaitsAddresses = knowsNoAddress;
        publishedTimeout = Optional.of(Duration.ZERO);
    }

    /**
     * Sets the minimum timeout that this node must store in its row of the discovery table. The node's lease duration
     * requires this minimum, regardless of the settings.
     */
    public void requireTimeout(Duration timeout) {
        requiredTimeout = timeout;
    }

    public Duration requiredTimeout() {
        return requiredTimeout;
    }

    /**
     * Records the silence timeout that this node's row in the discovery table is certain to have at least. While a
     * write to the row is pending, the row may hold the old or the new timeout. The given value must then not exceed
     * the shorter of the two.
     */
    public void timeoutPublished(Duration timeout) {
        publishedTimeout = Optional.of(timeout);
    }

    public Duration publishedTimeout() {
        return publishedTimeout.orElse(Duration.ZERO);
    }

    /**
     * Returns true if the silence timeout in this node's row is at least the given timeout. No node then considers this
     * node gone after a shorter silence. Always true without a discovery table.
     */
    public boolean hasPublished(Duration timeout) {
        return publishedTimeout.orElse(timeout).compareTo(timeout) >= 0;
    }

    /**
     * Records the addresses of the other nodes in the discovery table. Returns true if they must be passed to the
     * network channel.
     */
    public boolean addressesRead(List<String> read) {
        boolean isChanged = awaitsAddresses || !read.equals(addresses);
        awaitsAddresses = false;
        addresses = read;
        return isChanged;
    }

    public void registered() {
        hasRegistered = true;
    }

    /** Returns true if this process has written its row to the discovery table at least once. */
    public boolean hasRegistered() {
        return hasRegistered;
    }

    public void setSilent(boolean silent) {
        isSilent = silent;
    }

    /**
     * Returns true if this node neither sends nor accepts messages, because its data directory may belong to another
     * database.
     */
    public boolean isSilent() {
        return isSilent;
    }

    public void permit(RaftPermission next) {
        permission = next;
    }

    /** Returns true if the discovery table confirms that a node has stopped. */
    public boolean isGone(NodeId node) {
        return view.isGone(node);
    }

    /** Returns true if a node has no row in the discovery table, as after a clean stop. */
    public boolean isUnregistered(NodeId node) {
        return view.isCurrent() && view.rowOf(node).isEmpty();
    }

    /** Returns whether the database had a log of the cluster when it was last read. */
    public boolean hasLog() {
        return view.hasLog();
    }

    /**
     * Returns true if the database is reachable: the latest requests for the discovery table and for the stored log
     * have succeeded.
     */
    public boolean isReached() {
        return view.isCurrent() && logFailure.isEmpty();
    }

    /** Returns why the log in the database could not be accessed. */
    public Optional<String> logFailure() {
        return logFailure;
    }

    public void logAccessed(Optional<String> failure) {
        logFailure = failure;
    }

    /** Returns true if the cluster has a leader that this node cannot reach. */
    public boolean worksElsewhere() {
        return worksElsewhere;
    }

    /** Returns the node that the database has last voted for. */
    public Optional<NodeId> lastLeader() {
        return view.head().flatMap(LogHead::owner);
    }

    public void workFound(boolean isElsewhere) {
        worksElsewhere = isElsewhere;
    }

    public void setExclusion(boolean reported, boolean reportedByCluster) {
        hasReportedExclusion = reported;
        isReportedByCluster = reportedByCluster;
    }

    /** Returns true if this node has reported that it cannot reach the active instances. */
    public boolean hasReportedExclusion() {
        return hasReportedExclusion;
    }

    /**
     * Returns true if this node cannot reach the active instances, and those instances will raise the alert about it.
     */
    public boolean isReportedByCluster() {
        return isReportedByCluster && view.isCurrent();
    }

    /** Requests an early read of the discovery table, before the usual interval has passed. */
    public void readSoon() {
        wantsReading = true;
    }

    public boolean wantsReading() {
        return wantsReading;
    }

    public void readingBegun() {
        wantsReading = false;
    }

    public RaftPermission permission() {
        return permission;
    }

    public List<String> addresses() {
        return addresses;
    }

    /**
     * Returns true if the network channel must not look for other nodes yet. The channel waits for the addresses of the
     * peers, because without them it would create a JGroups view of its own, and merging views is slow. The channel
     * also waits while this node {@linkplain #isSilent is silent}.
     */
    public boolean awaitsAddresses() {
        return awaitsAddresses || isSilent;
    }

    /** Returns true if this node has to monitor all other nodes, because self-fencing needs their replies. */
    public boolean monitorsAllNodes() {
        return monitorsAllNodes;
    }
}
