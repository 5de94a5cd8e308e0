package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What follows from the discovery table. It imposes nothing on a node that uses none. */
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

    /** Empty without a table. */
    private Optional<Duration> publishedTimeout = Optional.empty();

    /**
     * Begins to use the table.
     *
     * @param knowsNoAddress whether this node has neither a cluster nor configured addresses
     */
    public void begin(DiscoverySetup setup, DiscoveryView view, boolean knowsNoAddress) {
        monitorsAllNodes = setup.recover();
        this.view = view;
        awaitsAddresses = knowsNoAddress;
        publishedTimeout = Optional.of(Duration.ZERO);
    }

    /** Sets the timeout that the lease of this node needs in its row, whatever the settings are. */
    public void requireTimeout(Duration timeout) {
        requiredTimeout = timeout;
    }

    public Duration requiredTimeout() {
        return requiredTimeout;
    }

    /** Records the timeout that the row of this node states at least, whichever pending write is applied. */
    public void timeoutPublished(Duration timeout) {
        publishedTimeout = Optional.of(timeout);
    }

    public Duration publishedTimeout() {
        return publishedTimeout.orElse(Duration.ZERO);
    }

    /** Returns whether no node takes this one for gone before this timeout. */
    public boolean hasPublished(Duration timeout) {
        return publishedTimeout.orElse(timeout).compareTo(timeout) >= 0;
    }

    /** Records the addresses of the other nodes in the table. Returns whether the channel has to learn them. */
    public boolean addressesRead(List<String> read) {
        boolean isChanged = awaitsAddresses || !read.equals(addresses);
        awaitsAddresses = false;
        addresses = read;
        return isChanged;
    }

    public void registered() {
        hasRegistered = true;
    }

    /** Returns true if this process has written its row at least once. */
    public boolean hasRegistered() {
        return hasRegistered;
    }

    public void setSilent(boolean silent) {
        isSilent = silent;
    }

    /** Returns true if this node neither sends nor accepts messages, because its data directory may belong to another database. */
    public boolean isSilent() {
        return isSilent;
    }

    public void permit(RaftPermission next) {
        permission = next;
    }

    /** Returns whether the table confirms that a node has stopped. */
    public boolean isGone(NodeId node) {
        return view.isGone(node);
    }

    /** Returns whether a node has no row, as after a clean stop. */
    public boolean isUnregistered(NodeId node) {
        return view.isCurrent() && view.rowOf(node).isEmpty();
    }

    /** Returns whether the database had a log of the cluster when it was last read. */
    public boolean hasLog() {
        return view.hasLog();
    }

    /** Returns whether the latest requests have succeeded. */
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

    /** Returns whether the cluster has a leader that this node does not reach. */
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

    /** Returns whether this node has reported that it cannot reach the active instances. */
    public boolean hasReportedExclusion() {
        return hasReportedExclusion;
    }

    /** Returns whether active instances that this node cannot reach raise an alert about it. */
    public boolean isReportedByCluster() {
        return isReportedByCluster && view.isCurrent();
    }

    /** Requests that the table be read without the usual pause. */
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

    /** Returns whether the channel waits for the addresses. Without them it would create a view of its own, and merging views is slow. A silent node waits, too. */
    public boolean awaitsAddresses() {
        return awaitsAddresses || isSilent;
    }

    /** Returns whether this node has to monitor all others, because self-fencing needs their replies. */
    public boolean monitorsAllNodes() {
        return monitorsAllNodes;
    }
}
