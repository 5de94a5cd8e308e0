package io.arewealive.core.failover.packages.records;

import java.time.Duration;

/**
 * What ends a run together with its host. It is stored with the run, so that it does not depend on the settings of the node that takes over.
 *
 * @param byAgent whether a fence agent must switch the host off
 * @param resetTime how long after the time for the stop the watchdog has reset the host; zero without one
 */
public record HostGuard(boolean byAgent, Duration resetTime) {
    static final HostGuard NONE = new HostGuard(false, Duration.ZERO);

    /** A package that asks for the watchdog or has its own fence does not use the agents. */
    public static HostGuard of(PackageDefinition definition, boolean hasAgents, Duration resetTime) {
        return definition.watchdog()
                ? new HostGuard(false, resetTime)
                : new HostGuard(hasAgents && !definition.fences(), Duration.ZERO);
    }

    public boolean byWatchdog() {
        return !resetTime.isZero();
    }

    /** Returns by how much the lease outlasts its last renewal. Where only a fence or a report ends a run, waiting for the stop adds nothing. */
    public Duration leaseExtension(PackageDefinition definition) {
        return byAgent ? PackageDefinition.ADDRESSES_REMOVED : definition.stopAllowance();
    }
}
