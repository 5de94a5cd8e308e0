package io.arewealive.core.packages.records;

import java.time.Duration;

/**
 * What ends a run together with its host. It is stored with the run, so that it does not depend on the settings of the node that takes over.
 *
 * @param byAgent whether a fence agent must switch the host off
 * @param resetTime how long after the end of the lease the watchdog has reset the host; zero without one
 */
public record HostGuard(boolean byAgent, Duration resetTime) {
    static final HostGuard NONE = new HostGuard(false, Duration.ZERO);

    /** A package that relies on the watchdog alone or has its own fence does not use the agents. */
    public static HostGuard of(PackageDefinition definition, boolean hasAgents, Duration resetTime) {
        if (definition.watchdog() && definition.agentsFirst() && hasAgents) {
            // With an agent, the lease does not include the time for the stop.
            return new HostGuard(true, resetTime.plus(definition.stopAllowance()));
        }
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
