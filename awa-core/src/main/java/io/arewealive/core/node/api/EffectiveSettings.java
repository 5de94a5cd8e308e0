package io.arewealive.core.node.api;

import io.arewealive.config.Setting;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import io.arewealive.core.settings.SharedSettings;
import java.util.List;
import java.util.Map;

/**
 * The effective settings: the node's own configuration, combined with the cluster-wide settings. They are recalculated
 * when the cluster-wide settings change. Thread-safe.
 */
public final class EffectiveSettings {

    private final SharedSettings shared;
    private final SnapshotHolder snapshots;
    private volatile Combined combined;

    /** The cached effective settings, and the cluster-wide settings from which they were calculated. */
    private record Combined(Map<String, String> cluster, List<Setting> settings) {}

    public EffectiveSettings(AwaConfig own, SnapshotHolder snapshots) {
        this.shared = new SharedSettings(own);
        this.snapshots = snapshots;
        this.combined = combined(clusterWide());
    }

    /** Returns the cluster-wide settings that differ from their defaults. */
    Map<String, String> clusterWide() {
        return snapshots.latest().settings();
    }

    SharedSettings shared() {
        return shared;
    }

    /** Returns all effective settings. */
    List<Setting> all() {
        Map<String, String> cluster = clusterWide();
        Combined last = combined;
        if (!last.cluster().equals(cluster)) {
            last = combined(cluster);
            combined = last;
        }
        return last.settings();
    }

    private Combined combined(Map<String, String> cluster) {
        return new Combined(
                Map.copyOf(cluster),
                ClusterSettings.apply(shared.apply(cluster), cluster).settings());
    }
}
