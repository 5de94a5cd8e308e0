package io.arewealive.health;

import java.time.Duration;

/**
 * The options of a health check. Immutable.
 *
 * <pre>{@code
 * awa.healthCheck("queue", HealthOptions.DEFAULT.asEssential(), this::checkQueue);
 * }</pre>
 */
public final class HealthOptions {

    /** A check that is not essential, is called every 5 s, and may take 5 s. */
    public static final HealthOptions DEFAULT =
            new HealthOptions(Duration.ofSeconds(5), Duration.ofSeconds(5), false, false);

    private static final Duration MIN_TIME = Duration.ofMillis(100);
    private static final Duration MAX_TIME = Duration.ofHours(1);

    private final Duration interval;
    private final Duration timeout;
    private final boolean isEssential;
    private final boolean isImported;

    private HealthOptions(Duration interval, Duration timeout, boolean isEssential, boolean isImported) {
        this.interval = interval;
        this.timeout = timeout;
        this.isEssential = isEssential;
        this.isImported = isImported;
    }

    /**
     * Returns a copy with another pause between the end of one call and the start of the next call.
     *
     * @throws IllegalArgumentException unless the interval is between 100 ms and 1 h
     */
    public HealthOptions withInterval(Duration newInterval) {
        return new HealthOptions(requireInRange("interval", newInterval), timeout, isEssential, isImported);
    }

    /**
     * Returns a copy with another time limit for a call. A call that takes longer counts as down.
     *
     * @throws IllegalArgumentException unless the timeout is between 100 ms and 1 h
     */
    public HealthOptions withTimeout(Duration newTimeout) {
        return new HealthOptions(interval, requireInRange("timeout", newTimeout), isEssential, isImported);
    }

    /**
     * Returns a copy for a check without which this instance cannot work. While an essential check is down, the
     * instance is not ready, leaves new job runs to the other instances, and hands over its leader tasks after 30 s.
     * None of this happens if the check is down on most instances.
     */
    public HealthOptions asEssential() {
        return new HealthOptions(interval, timeout, true, isImported);
    }

    /**
     * Returns a copy for a check that is taken over from a framework, and that the application may not need. Unless
     * such a check is essential, its failure is at most a warning, and only a notice until the check has been up on
     * some instance.
     */
    public HealthOptions asImported() {
        return new HealthOptions(interval, timeout, isEssential, true);
    }

    /** Returns the pause between two calls. */
    public Duration interval() {
        return interval;
    }

    /** Returns the time limit of a call. */
    public Duration timeout() {
        return timeout;
    }

    /** Returns whether the check is {@linkplain #asEssential essential}. */
    public boolean isEssential() {
        return isEssential;
    }

    /** Returns whether the check is {@linkplain #asImported imported}. */
    public boolean isImported() {
        return isImported;
    }

    private static Duration requireInRange(String what, Duration time) {
        if (time.compareTo(MIN_TIME) < 0 || time.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException(
                    "the " + what + " of a health check must be between 100 ms and 1 h, but is " + time);
        }
        return time;
    }
}
