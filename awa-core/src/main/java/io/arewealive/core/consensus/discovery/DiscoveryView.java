package io.arewealive.core.consensus.discovery;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a node has observed of the discovery table and of the nodes in it.
 *
 * <p>No clocks of different hosts are compared: this node measures for how long it has seen the same revision of a row. Time during which
 * it could not read the table does not count, because the others may have been unable to write it. Not thread-safe.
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

    private record Observed(InstanceEntry entry, DiscoveryRow row, long sinceNanos) {}

    /**
     * Records the content of the table.
     *
     * @throws IllegalArgumentException if a row cannot be decoded
     */
    public void read(List<DiscoveryRow> rows, Duration ownTimeout, long nowNanos) {
        isContinuous &= nowNanos - readNanos < ownTimeout.toNanos() / 2;
        Optional<DiscoveryRow> clusterRow =
                rows.stream().filter(row -> row.key().equals(ClusterEntry.KEY)).findFirst();
        Optional<ClusterEntry> current = clusterRow.map(ClusterEntry::of);
        Map<NodeId, Observed> found = new TreeMap<>();
        rows.stream()
                .filter(InstanceEntry::isStoredIn)
                .map(row -> observe(row, nowNanos))
                .forEach(observed -> found.put(observed.entry().node(), observed));
        if (!isContinuous || !current.equals(cluster)) {
            clusterActive(nowNanos);
        }
        continuousSinceNanos = isContinuous ? continuousSinceNanos : nowNanos;
        instances = found;
        cluster = current;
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

    /** Returns whether the last request has succeeded. */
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
    Duration timeout() {
        return timeout;
    }

    boolean isRenewed(NodeId node) {
        Observed observed = instances.get(node);
        return observed != null && isRecent(observed.sinceNanos());
    }

    boolean isHeard(NodeId node) {
        Long heard = heardNanos.get(node);
        return heard != null && isRecent(heard);
    }

    /** Returns whether a node of a cluster is running whose state the table does not show. */
    boolean hearsUnregisteredNode() {
        return heardNanos.entrySet().stream()
                .anyMatch(heard -> isRecent(heard.getValue()) && !isRenewed(heard.getKey()));
    }

    boolean wasClusterActive() {
        return isRecent(activeNanos);
    }

    private boolean isRecent(long nanos) {
        return readNanos - nanos < timeout.toNanos();
    }
}
