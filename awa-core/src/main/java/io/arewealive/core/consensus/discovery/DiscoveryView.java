package io.arewealive.core.consensus.discovery;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.StoredLog;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * This node's observations of the discovery table and of the nodes in it.
 *
 * <p>Clocks of different hosts are never compared. Instead, this node measures how long it has seen the same revision
 * of a row. Time during which it could not read the table does not count, because the other nodes may have been unable
 * to write to the table. Not thread-safe.
 */
public final class DiscoveryView {
    private static final int MAX_SENDERS = 4_096;

    private final Map<NodeId, Long> heardNanos = BoundedMap.leastRecentlyUsed(MAX_SENDERS);
    private Map<NodeId, Observed> instances = Map.of();
    private Optional<ClusterEntry> cluster = Optional.empty();
    private long clusterRevision = RowChange.ABSENT;
    private Duration timeout = Duration.ZERO;
    private boolean isContinuous;
    private long continuousSinceNanos;
    private long readNanos;
    private long activeNanos;
    private Optional<LogHead> storedHead = Optional.empty();
    private long headSinceNanos;
    private Optional<DiscoveryRow> keys = Optional.empty();
    private boolean hasKeys;
    private Optional<Lineage> lineage = Optional.empty();
    private long lineageRevision = RowChange.ABSENT;

    private record Observed(InstanceEntry entry, DiscoveryRow row, long sinceNanos) {}

    /**
     * Records the content of the table.
     *
     * @throws IllegalArgumentException if a row cannot be decoded
     */
    public void read(List<DiscoveryRow> rows, Duration ownTimeout, long nowNanos) {
        isContinuous &= nowNanos - readNanos < ownTimeout.toNanos() / 2;
        Optional<DiscoveryRow> clusterRow = DiscoveryRow.find(rows, ClusterEntry.KEY);
        Optional<LogHead> head = DiscoveryRow.find(rows, LogCodec.HEAD).map(LogCodec::headOf);
        Optional<ClusterEntry> current = clusterRow.map(ClusterEntry::of);
        Optional<DiscoveryRow> lineageRow = DiscoveryRow.find(rows, Lineage.KEY);
        Optional<Lineage> currentLineage = lineageRow.map(row -> Lineage.parse(row.content()));
        Map<NodeId, Observed> found = new TreeMap<>();
        rows.stream()
                .filter(InstanceEntry::isStoredIn)
                .map(row -> observe(row, nowNanos))
                .forEach(observed -> found.put(observed.entry().node(), observed));
        if (!isContinuous || !current.equals(cluster)) {
            clusterActive(nowNanos);
        }
        if (!isContinuous || !head.equals(storedHead)) {
            headSinceNanos = nowNanos;
            clusterActive(nowNanos);
        }
        storedHead = head;
        keys = keys.or(() -> DiscoveryRow.find(rows, DiscoveryRow.KEYS));
        hasKeys = DiscoveryRow.find(rows, DiscoveryRow.KEYS).isPresent();
        continuousSinceNanos = isContinuous ? continuousSinceNanos : nowNanos;
        instances = found;
        cluster = current;
        lineage = currentLineage;
        lineageRevision = lineageRow.map(DiscoveryRow::revision).orElse(RowChange.ABSENT);
        clusterRevision = clusterRow.map(DiscoveryRow::revision).orElse(RowChange.ABSENT);
        timeout = instances().map(InstanceEntry::timeout).reduce(ownTimeout, (a, b) -> a.compareTo(b) > 0 ? a : b);
        readNanos = nowNanos;
        isContinuous = true;
    }

    private Observed observe(DiscoveryRow row, long nowNanos) {
        InstanceEntry entry = InstanceEntry.of(row);
        Observed before = instances.get(entry.node());
        if (isContinuous && before != null && before.row().equals(row)) {
            return before;
        }
        if (entry.quorum()) {
            clusterActive(nowNanos);
        }
        return new Observed(entry, row, nowNanos);
    }

    /** Records that the table could not be read. */
    public void readFailed() {
        isContinuous = false;
    }

    /** Returns true if the latest attempt to read the table succeeded. */
    public boolean isCurrent() {
        return isContinuous;
    }

    /** Records a message from a node that belongs to a cluster. */
    public void heard(NodeId node, long nowNanos) {
        heardNanos.put(node, nowNanos);
    }

    /** Records that the cluster may have had a quorum at this time. */
    public void clusterActive(long nowNanos) {
        activeNanos = nowNanos;
    }

    public Optional<ClusterEntry> cluster() {
        return cluster;
    }

    /** Returns the head of the log of the registered cluster. */
    public Optional<LogHead> head() {
        return cluster.map(this::headOf);
    }

    /**
     * Returns the log head for the given cluster entry. The head is blank if the stored head belongs to another cluster
     * or epoch. That happens when an earlier version of AWA has formed the cluster again.
     */
    public LogHead headOf(ClusterEntry entry) {
        return storedHead
                .filter(head -> head.clusterId().equals(entry.clusterId())
                        && head.epoch().equals(entry.epoch()))
                .orElseGet(() -> LogHead.blank(
                        storedHead.map(LogHead::revision).orElse(RowChange.ABSENT),
                        entry.clusterId(),
                        entry.epoch(),
                        storedHead.map(LogHead::lastBlock).orElse(0L)));
    }

    /** Returns whether the database has a log of the registered cluster, possibly of an earlier epoch. */
    public boolean hasLog() {
        return head().filter(head -> head.log().hasContent()).isPresent();
    }

    /** Returns the outline of the registered cluster's log in the database, if there is one. */
    public Optional<LogOutline> log() {
        return head().map(LogHead::log).filter(StoredLog::hasContent).map(LogOutline::of);
    }

    /**
     * Returns true if the database's log is more up to date than a log that ends at the given position. A log that has
     * been cleared keeps its last index and term, and is compared by those values.
     */
    public boolean isAhead(Epoch epoch, long lastIndex, long lastTerm) {
        return head().filter(head -> head.log().isAfter(epoch, lastIndex, lastTerm))
                .isPresent();
    }

    public Optional<Lineage> lineage() {
        return lineage;
    }

    public long lineageRevision() {
        return lineageRevision;
    }

    /** Returns the time since which this node has seen the log head unchanged. */
    public long headSinceNanos() {
        return headSinceNanos;
    }

    /** Returns the last known row with the cluster's TLS keys, if that row has disappeared from the table. */
    public Optional<DiscoveryRow> lostKeys() {
        return hasKeys ? Optional.empty() : keys;
    }

    /** Returns the nodes that have rewritten their entry after the given time, and report that they have a quorum. */
    public Stream<InstanceEntry> workingSince(long nanos) {
        return instances.values().stream()
                .filter(observed -> observed.sinceNanos() - nanos > 0 && observed.sinceNanos() != continuousSinceNanos)
                .map(Observed::entry)
                .filter(InstanceEntry::quorum);
    }

    public long clusterRevision() {
        return clusterRevision;
    }

    public Stream<InstanceEntry> instances() {
        return instances.values().stream().map(Observed::entry);
    }

    public Optional<DiscoveryRow> rowOf(NodeId node) {
        return Optional.ofNullable(instances.get(node)).map(Observed::row);
    }

    /** Returns whether a node has neither rewritten its entry nor sent a message within the timeout. */
    public boolean isGone(NodeId node) {
        return isContinuous && !isRecent(continuousSinceNanos) && !isRenewed(node) && !isHeard(node);
    }

    /** Returns the longest timeout of any node. */
    public Duration timeout() {
        return timeout;
    }

    /** Returns whether a node has rewritten its entry within the timeout. */
    public boolean isRenewed(NodeId node) {
        Observed observed = instances.get(node);
        return observed != null && isRecent(observed.sinceNanos());
    }

    /** Returns whether this process has ever received a message from a node. */
    public boolean wasEverHeard(NodeId node) {
        return heardNanos.containsKey(node);
    }

    boolean isHeard(NodeId node) {
        Long heard = heardNanos.get(node);
        return heard != null && isRecent(heard);
    }

    /**
     * Returns true if this node has recently heard from a cluster member that has no up-to-date entry in the table, and
     * that may be working nevertheless.
     */
    boolean hearsUnregisteredNode() {
        return heardNanos.entrySet().stream()
                .anyMatch(heard ->
                        isRecent(heard.getValue()) && !isRenewed(heard.getKey()) && !isPowerless(heard.getKey()));
    }

    /**
     * Returns true if a node has not written to the table within the timeout, and can commit nothing without the table.
     * Such a node cannot work, even if it is running.
     */
    public boolean isPowerless(NodeId node) {
        Observed observed = instances.get(node);
        return isContinuous
                && !isRecent(continuousSinceNanos)
                && !isRenewed(node)
                && hasLog()
                && (observed == null || observed.entry().commitsWithDatabase());
    }

    /**
     * Returns true if the table shows that its log has every commit of the current epoch.
     *
     * @param own this node's entry, which may be newer than its row
     */
    public boolean holdsAllCommits(InstanceEntry own) {
        return head().filter(LogHead::holdsLog)
                .filter(head -> Stream.concat(instances(), Stream.of(own)).allMatch(entry -> hasCommitsOf(entry, head)))
                .isPresent();
    }

    private static boolean hasCommitsOf(InstanceEntry entry, LogHead head) {
        long epoch = entry.progress().epoch();
        return entry.commitsWithDatabase()
                && (epoch < head.epoch().number()
                        || (epoch == head.epoch().number()
                                && entry.progress().commit() <= head.log().lastIndex()));
    }

    boolean wasClusterActive() {
        return isRecent(activeNanos);
    }

    private boolean isRecent(long nanos) {
        return readNanos - nanos < timeout.toNanos();
    }
}
