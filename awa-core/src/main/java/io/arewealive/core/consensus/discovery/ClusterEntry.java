package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The entry that states which cluster, and which epoch of it, may work under a name.
 *
 * @param tokenFloor a fencing token that the cluster has reached; a later epoch begins far above it, whatever the clocks say
 * @param stoppedMillis when the last instance stopped cleanly, unless the cluster may have worked since. Earlier versions drop it
 */
public record ClusterEntry(UUID clusterId, Epoch epoch, long tokenFloor, OptionalLong stoppedMillis) {
    /** The key of its row. */
    public static final String KEY = "cluster";

    /** Creates the entry of a cluster that may be working. */
    public ClusterEntry(UUID clusterId, Epoch epoch, long tokenFloor) {
        this(clusterId, epoch, tokenFloor, OptionalLong.empty());
    }

    /** Returns the entry among these rows. */
    public static Optional<ClusterEntry> in(List<DiscoveryRow> rows) {
        return DiscoveryRow.find(rows, KEY).map(ClusterEntry::of);
    }

    /** Returns the change that sets the time of the stop in these rows; empty if they already have it. */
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

    /** Returns a copy with another time of the stop. */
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
