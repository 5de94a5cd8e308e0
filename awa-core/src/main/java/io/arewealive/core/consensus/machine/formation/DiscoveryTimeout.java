package io.arewealive.core.consensus.machine.formation;

import java.time.Duration;

/**
 * The time after which a silent node counts as gone. It is derived from the lease duration.
 *
 * <p>A shorter timeout takes effect with a delay, because lease holders rely on their existing leases until those
 * leases expire. The delay equals the previous timeout. For example, after a change from 30 s to 6 s, the timeout stays
 * at 30 s for another 30 s.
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
