package io.arewealive.core.consensus.machine.formation;

import java.time.Duration;

/**
 * The time after which a silent node counts as gone. It is derived from the lease duration. When the timeout is
 * shortened, the previous timeout still applies until it has elapsed once, because lease holders rely on their existing
 * leases until those leases expire.
 */
final class DiscoveryTimeout {

    private Duration wanted;
    private Duration previous;
    private long changedNanos;

    DiscoveryTimeout(Duration initial) {
        wanted = initial;
        previous = initial;
    }

    void set(Duration timeout, long nowNanos) {
        if (!timeout.equals(wanted)) {
            previous = at(nowNanos);
            changedNanos = nowNanos;
            wanted = timeout;
        }
    }

    Duration at(long nowNanos) {
        return previous.compareTo(wanted) > 0 && nowNanos - changedNanos < previous.toNanos() ? previous : wanted;
    }
}
