package io.arewealive.core.node.settings;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import java.util.Map;
import java.util.function.Function;

/**
 * Provides the lease timing. The timing follows the cluster-wide settings, and is lengthened if this node has chosen a
 * long lease. Thread-safe.
 *
 * <p>There is one exception. If all cluster-wide settings have their defaults, nodes with older AWA versions each use
 * the lease from their own configuration. This node does the same until {@link SettingsAdoption} has compared the
 * configurations of the nodes. Otherwise, an upgrade could shorten the lease.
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
     * Returns true if this node may choose a long lease under the given cluster-wide settings.
     *
     * <p>A non-default lease in the node's own configuration prevents a long lease only after the cluster has adopted
     * that setting. If it prevented a long lease earlier, the node would have to use the short default lease during a
     * rollout.
     */
    public boolean leavesChoice(Map<String, String> cluster) {
        return statesNoLease(cluster) && (!isOwnTheDefault || statesNoLease(own.clusterSeed()));
    }

    private static boolean statesNoLease(Map<String, String> settings) {
        return !settings.containsKey(KEY) && !settings.containsKey(PROFILE_KEY);
    }

    /**
     * Returns true if the cluster has not yet decided on this node's lease: the node's configuration has a non-default
     * lease, and the cluster has neither cluster-wide settings nor a {@link ReleaseValues#AGREED} record. If the node
     * started now, it would use its own lease instead of the cluster's lease.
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
