package io.arewealive.core.alerts.rules;

import java.time.Duration;

/**
 * Limits how often a receiver is contacted: with a token bucket while the receiver accepts messages, and with
 * exponential backoff while it fails. Not thread-safe.
 */
public final class SendPace {
    private static final long MAX_AT_ONCE = 10;

    /**
     * The time to refill one token. This time must be shorter than the time that another node waits before it takes
     * over the sending (see {@link Delivery}). Otherwise, the other node would bypass the rate limit by sending with
     * its own tokens while this node waits for a token.
     */
    private static final long REFILL_NANOS = Duration.ofSeconds(12).toNanos();

    private static final long MIN_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(30).toNanos();

    private long fullAtNanos;
    private long retryAtNanos;
    private long pauseNanos = MIN_PAUSE_NANOS;

    public SendPace(long nowNanos) {
        fullAtNanos = nowNanos;
        retryAtNanos = nowNanos;
    }

    /** Returns how many messages may be sent now. */
    public long allowance(long nowNanos) {
        long missing = (Math.max(0, fullAtNanos - nowNanos) + REFILL_NANOS - 1) / REFILL_NANOS;
        return nowNanos - retryAtNanos < 0 ? 0 : MAX_AT_ONCE - missing;
    }

    /** Records a successful delivery, which uses up one token if {@code counts} is true. */
    public void delivered(boolean counts, long nowNanos) {
        fullAtNanos = nowNanos + Math.max(0, fullAtNanos - nowNanos) + (counts ? REFILL_NANOS : 0);
        pauseNanos = MIN_PAUSE_NANOS;
    }

    public void failed(Duration minimumPause, long nowNanos) {
        retryAtNanos = nowNanos + Math.max(pauseNanos, minimumPause.toNanos());
        pauseNanos = Math.min(2 * pauseNanos, MAX_PAUSE_NANOS);
    }
}
