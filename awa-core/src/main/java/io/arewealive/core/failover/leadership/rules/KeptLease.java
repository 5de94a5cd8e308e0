package io.arewealive.core.failover.leadership.rules;

import java.time.Duration;

/** A lease of this node, which cannot expire before this time. */
public record KeptLease(long token, long untilNanos) {
    /** Returns the time until the lease may expire; zero if it may have, or has another token. */
    public Duration remaining(long wanted, long nowNanos) {
        return Duration.ofNanos(wanted == token ? Math.max(0, untilNanos - nowNanos) : 0);
    }
}
