package io.arewealive.core.node.settings;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ClusterSettings;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/**
 * Provides this node's lease timing, normally from the lease duration in the cluster-wide settings. Thread-safe.
 *
 * <p>A node with too little CPU time cannot renew its leases reliably, and may switch to a longer duration, called a
 * "long lease". This class then returns the timing for the long lease.
 *
 * <p>While no cluster-wide setting is stored, this class may use the lease duration from this node's own configuration;
 * see {@link #usesOwnLease}. Older AWA versions do the same. If this class used the cluster's default instead, an
 * upgrade could shorten the lease. The node's own duration applies only until {@link SettingsAdoption} has compared the
 * configurations of all nodes.
 */
public final class LeaseTimes implements Function<NodeSnapshot, LeaseTiming> {

    static final String KEY = "awa.lease";
    static final String PROFILE_KEY = "awa.profile";

    /** How long a host may be silent before a fence agent powers it off, unless the lease is set explicitly. */
    private static final Duration SILENCE_BEFORE_FENCING = Duration.ofSeconds(10);

    private final AwaConfig own;
    private final LeaseTiming ownTiming;
    private final boolean isOwnTheDefault;
    private final boolean ownLeavesChoice;
    private Map<String, String> settings = Map.of();
    private LeaseTiming timing;
    private boolean hasSeenSettings;

    public LeaseTimes(AwaConfig own) {
        this.own = own;
        this.ownTiming = of(own);
        this.timing = own.clusterSeed().isEmpty() ? ownTiming : of(ClusterSettings.apply(own, settings));
        this.isOwnTheDefault = ownTiming.equals(timing);
        this.ownLeavesChoice = !isOwnTheDefault || statesNoLease(own.clusterSeed());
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
     * Returns how long after the expiry of a lost host's lease a fence agent may power the host off. The default lease
     * alone is so short that a brief network interruption would be enough.
     */
    public Duration fenceDelay(NodeSnapshot snapshot) {
        return fenceDelay(snapshot.settings(), apply(snapshot).configured());
    }

    /** A lease in this node's own configuration counts as explicit only if it is the lease in effect. */
    Duration fenceDelay(Map<String, String> cluster, Duration lease) {
        boolean isExplicit = cluster.containsKey(KEY)
                || (own.clusterSeed().containsKey(KEY) && ownTiming.lease().equals(lease));
        Duration missing = SILENCE_BEFORE_FENCING.minus(lease);
        return isExplicit || missing.isNegative() ? Duration.ZERO : missing;
    }

    /**
     * Returns true if this node may extend its lease to cope with CPU starvation, under the given cluster-wide
     * settings. An explicitly configured lease or profile forbids the extension.
     *
     * <p>The exception is a non-default lease that is set only in this node's own configuration. Such a lease does not
     * forbid the extension until the cluster adopts it as a cluster-wide setting. During a rollout, this node may still
     * be using the short default lease, and must be able to extend it.
     */
    public boolean leavesChoice(Map<String, String> cluster) {
        return statesNoLease(cluster) && ownLeavesChoice;
    }

    private static boolean statesNoLease(Map<String, String> settings) {
        return !settings.containsKey(KEY) && !settings.containsKey(PROFILE_KEY);
    }

    /**
     * Returns true if the cluster has not yet decided whether to adopt this node's lease duration. Two conditions must
     * hold: the node's configuration has a non-default lease, and the cluster has neither cluster-wide settings nor a
     * {@link ReleaseValues#AGREED} record. A node that starts in this state uses its own lease duration instead of the
     * cluster's.
     */
    synchronized boolean isUndecided(NodeSnapshot snapshot) {
        hasSeenSettings |= !snapshot.settings().isEmpty();
        return !isOwnTheDefault
                && snapshot.settings().isEmpty()
                && snapshot.keys().view().find(ReleaseValues.AGREED.key("")).isEmpty();
    }

    /**
     * Returns true if this node uses the lease duration from its own configuration instead of the cluster's. Once the
     * node has seen cluster-wide settings, the result stays false, even if an operator restores the defaults.
     */
    synchronized boolean usesOwnLease(NodeSnapshot snapshot) {
        return isUndecided(snapshot) && !hasSeenSettings;
    }

    static LeaseTiming of(AwaConfig config) {
        return new LeaseTiming(Units.duration(config.setting(KEY).orElseThrow()));
    }
}
