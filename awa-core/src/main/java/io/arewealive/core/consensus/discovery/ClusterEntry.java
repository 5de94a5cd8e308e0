package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The entry in the discovery table that states which cluster id and epoch may operate under a cluster name.
 *
 * @param tokenFloor a fencing token that the cluster has reached; a later epoch starts far above it, regardless of the
 *     clocks
 * @param stoppedMillis when the last instance stopped cleanly; empty if the cluster may have run since. Earlier
 *     versions drop this value
 */
public record ClusterEntry(UUID clusterId, Epoch epoch, long tokenFloor, OptionalLong stoppedMillis) {
    /** The key of this entry's row in the discovery table. */
    public static final String KEY = "cluster";

    /** Creates the entry of a cluster that may be running, and so has no stop time. */
    public ClusterEntry(UUID clusterId, Epoch epoch, long tokenFloor) {
        this(clusterId, epoch, tokenFloor, OptionalLong.empty());
    }

    /** Returns the cluster entry among the given rows, if there is one. */
    public static Optional<ClusterEntry> in(List<DiscoveryRow> rows) {
        return DiscoveryRow.find(rows, KEY).map(ClusterEntry::of);
    }

    /**
     * Returns the row change that sets the stop time of the cluster entry. Returns empty if the rows contain no cluster
     * entry, or if it already has this stop time.
     */
    public static Optional<RowChange> changeStop(List<DiscoveryRow> rows, OptionalLong millis) {
        return DiscoveryRow.find(rows, KEY)
                .filter(row -> !of(row).stoppedMillis.equals(millis))
                .map(row -> RowChange.put(
                        row.revision(),
                        new DiscoveryRow(
                                KEY,
                                row.revision() + 1,
                                of(row).withStop(millis).content())));
    }

    /** Returns a copy with a different stop time. */
    public ClusterEntry withStop(OptionalLong millis) {
        return new ClusterEntry(clusterId, epoch, tokenFloor, millis);
    }

    /** Encodes the entry. */
    public String content() {
        return DiscoveryRow.contentOf(clusterId, epoch.number(), epoch.origin(), tokenFloor)
                + (stoppedMillis.isPresent() ? " " + stoppedMillis.getAsLong() : "");
    }

    static ClusterEntry of(DiscoveryRow row) {
        return row.decode(values -> new ClusterEntry(
                UUID.fromString(values.next()),
                new Epoch(Long.parseLong(values.next()), UUID.fromString(values.next())),
                Long.parseLong(values.next()),
                values.hasNext() ? OptionalLong.of(Long.parseLong(values.next())) : OptionalLong.empty()));
    }
}
