package io.arewealive.core.node.settings;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import java.util.Map;
import java.util.function.Function;

/**
 * Provides the lease timing according to the cluster-wide settings and the choice of this node. Thread-safe.
 *
 * <p>In a cluster with only defaults, earlier versions used each node's own lease. So that an upgrade does not shorten it, that continues until
 * {@link SettingsAdoption} has compared the nodes.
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
     * Returns whether this node may choose a long lease under these cluster-wide settings. A lease of its own that the cluster has yet to adopt
     * leaves the choice, or the node would have the short default during a rollout.
     */
    public boolean leavesChoice(Map<String, String> cluster) {
        return statesNoLease(cluster) && (!isOwnTheDefault || statesNoLease(own.clusterSeed()));
    }

    private static boolean statesNoLease(Map<String, String> settings) {
        return !settings.containsKey(KEY) && !settings.containsKey(PROFILE_KEY);
    }

    /** Returns whether a node with this configuration would use a lease of its own if it started now. */
    synchronized boolean isUndecided(NodeSnapshot snapshot) {
        hasSeenSettings |= !snapshot.settings().isEmpty();
        return !isOwnTheDefault
                && snapshot.settings().isEmpty()
                && snapshot.keys().view().find(ReleaseValues.AGREED.key("")).isEmpty();
    }

    /** Returns whether this node does. It does not if an operator has restored the defaults. */
    synchronized boolean usesOwnLease(NodeSnapshot snapshot) {
        return isUndecided(snapshot) && !hasSeenSettings;
    }

    static LeaseTiming of(AwaConfig config) {
        return new LeaseTiming(Units.duration(config.setting(KEY).orElseThrow()));
    }
}
