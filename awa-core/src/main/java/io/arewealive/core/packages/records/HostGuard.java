package io.arewealive.core.packages.records;

import java.time.Duration;

/**
 * Describes how a run is terminated together with its host: by a fence agent, by a watchdog, or both. The guard is
 * stored with the run, so that it does not depend on the settings of the node that takes over.
 *
 * @param byAgent true if a fence agent must power the host off
 * @param resetTime how long after the lease expires the watchdog has certainly reset the host; zero without a watchdog
 */
public record HostGuard(boolean byAgent, Duration resetTime) {
    static final HostGuard NONE = new HostGuard(false, Duration.ZERO);

    /**
     * Returns the guard for a package on this node. The fence agents are not used if the package relies on the watchdog
     * alone, or has its own fence command.
     */
    public static HostGuard of(PackageDefinition definition, boolean hasAgents, Duration resetTime) {
        if (definition.watchdog() && definition.agentsFirst() && hasAgents) {
            // Add the time allowed for the stop to the reset time. The reset time counts from the expiry of the lease.
            // Normally the lease is extended by the stop time, but not with a fence agent; see leaseExtension.
            return new HostGuard(true, resetTime.plus(definition.stopAllowance()));
        }
        return definition.watchdog()
                ? new HostGuard(false, resetTime)
                : new HostGuard(hasAgents && !definition.fences(), Duration.ZERO);
    }

    public boolean byWatchdog() {
        return !resetTime.isZero();
    }

    /**
     * Returns the time that is added to the package's lease to allow for the stop. With a fence agent, only a minimal
     * time is added. In that case, other nodes take over only after they have fenced the host or received a stop
     * report. Waiting for the stop timeout as well would gain nothing.
     */
    public Duration leaseExtension(PackageDefinition definition) {
        return byAgent ? PackageDefinition.ADDRESSES_REMOVED : definition.stopAllowance();
    }
}
