package io.arewealive.core.failover.leadership.rules;

import java.time.Duration;

/** A lease that this node holds, and that cannot expire before {@code untilNanos}. */
public record KeptLease(long token, long untilNanos) {
    /**
     * Returns the time until the lease may expire. Returns zero if it may already have expired, or if its token is not
     * the wanted token.
     */
    public Duration remaining(long wanted, long nowNanos) {
        return Duration.ofNanos(wanted == token ? Math.max(0, untilNanos - nowNanos) : 0);
    }
}
