package io.arewealive.core.consensus.machine.formation;

import java.time.Duration;

/**
 * The time after which a silent node counts as gone, which follows the lease. A shorter one applies only when the former one has passed, because
 * holders rely on their former leases until these end.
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
