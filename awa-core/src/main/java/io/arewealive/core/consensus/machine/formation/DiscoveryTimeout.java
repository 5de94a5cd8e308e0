package io.arewealive.core.consensus.machine.formation;

import java.time.Duration;

/**
 * The time after which a silent node counts as gone, which is derived from the lease duration. A shorter timeout takes
 * effect only after the previous timeout has elapsed, because holders rely on their existing leases until those expire.
 */
final class DiscoveryTimeout {

    private Duration wanted;
    private Duration former;
    private long changedNanos;

    DiscoveryTimeout(Duration initial) {
        wanted = initial;
        former = initial;
    }

    void set(Duration timeout, long nowNanos) {
        if (!timeout.equals(wanted)) {
            former = at(nowNanos);
            changedNanos = nowNanos;
            wanted = timeout;
        }
    }

    Duration at(long nowNanos) {
        return former.compareTo(wanted) > 0 && nowNanos - changedNanos < former.toNanos() ? former : wanted;
    }
}
