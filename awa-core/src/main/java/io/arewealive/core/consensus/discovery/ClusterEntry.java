package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.UUID;

/**
 * The entry that states which cluster, and which epoch of it, may work under a name.
 *
 * @param tokenFloor a fencing token that the cluster has reached; a later epoch begins far above it, whatever the clocks say
 */
public record ClusterEntry(UUID clusterId, Epoch epoch, long tokenFloor) {
    /** The key of its row. */
    public static final String KEY = "cluster";

    /** Encodes the entry. */
    public String content() {
        return DiscoveryRow.contentOf(clusterId, epoch.number(), epoch.origin(), tokenFloor);
    }

    static ClusterEntry of(DiscoveryRow row) {
        return row.decode(values -> new ClusterEntry(
                UUID.fromString(values.next()),
                new Epoch(Long.parseLong(values.next()), UUID.fromString(values.next())),
                Long.parseLong(values.next())));
    }
}
