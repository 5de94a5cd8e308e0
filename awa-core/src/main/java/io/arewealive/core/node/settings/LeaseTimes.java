package io.arewealive.core.node.settings;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import java.util.Map;
import java.util.function.Function;

/**
 * Provides the lease timing according to the cluster-wide settings and this node's choice of a long lease. Thread-safe.
 *
 * <p>In a cluster with only default settings, nodes with older AWA versions each use the lease from their own
 * configuration. So that an upgrade does not shorten that lease, this node does the same until {@link SettingsAdoption}
 * has compared the nodes.
 */
public final class LeaseTimes implements Function<NodeSnapshot, LeaseTiming> {

    static final String KEY = "awa.lease";
    static final String PROFILE_KEY = "awa.profile";

    private final AwaConfig own;
    private final LeaseTiming ownTiming;
    private final boolean isOwnTheDefault;
    private Map<String, String> settings = Map.of();
    private LeaseTiming timing;
    private boolean hasSeenSettings;

    public LeaseTimes(AwaConfig own) {
        this.own = own;
        this.ownTiming = of(own);
        this.timing = own.clusterSeed().isEmpty() ? ownTiming : of(ClusterSettings.apply(own, settings));
        this.isOwnTheDefault = ownTiming.equals(timing);
    }

    @Override
    public synchronized LeaseTiming apply(NodeSnapshot snapshot) {
        if (!snapshot.settings().equals(settings)) {
            settings = snapshot.settings();
            timing = of(ClusterSettings.apply(own, settings));
        }
        LeaseTiming configured = usesOwnLease(snapshot) ? ownTiming : timing;
        return snapshot.longLease().map(configured::lengthenedTo).orElse(configured);
    }

    /**
     * Returns true if this node may choose a long lease under the given cluster-wide settings. A non-default lease in
     * the node's own configuration does not prevent that until the cluster adopts it; otherwise the node would be left
     * with the short default lease during a rollout.
     */
    public boolean leavesChoice(Map<String, String> cluster) {
        return statesNoLease(cluster) && (!isOwnTheDefault || statesNoLease(own.clusterSeed()));
    }

    private static boolean statesNoLease(Map<String, String> settings) {
        return !settings.containsKey(KEY) && !settings.containsKey(PROFILE_KEY);
    }

    /**
     * Returns true if a node with this configuration would use its own lease instead of the cluster's lease if it
     * started now.
     */
    synchronized boolean isUndecided(NodeSnapshot snapshot) {
        hasSeenSettings |= !snapshot.settings().isEmpty();
        return !isOwnTheDefault
                && snapshot.settings().isEmpty()
                && snapshot.keys().view().find(ReleaseValues.AGREED.key("")).isEmpty();
    }

    /**
     * Returns true if this node uses its own lease. Once the node has seen cluster-wide settings, it does not return to
     * its own lease even if an operator restores the defaults.
     */
    synchronized boolean usesOwnLease(NodeSnapshot snapshot) {
        return isUndecided(snapshot) && !hasSeenSettings;
    }

    static LeaseTiming of(AwaConfig config) {
        return new LeaseTiming(Units.duration(config.setting(KEY).orElseThrow()));
    }
}
