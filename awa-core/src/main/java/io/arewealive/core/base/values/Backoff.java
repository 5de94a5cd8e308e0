package io.arewealive.core.base.values;

import java.time.Duration;

/** Calculates the pauses between repeated attempts, which double up to a maximum. */
public final class Backoff {

    private static final int MAX_DOUBLINGS = 30;

    private Backoff() {}

    /** Returns the next pause: twice the given pause, but at most the maximum. */
    public static Duration next(Duration pause, Duration max) {
        return pause.compareTo(max.dividedBy(2)) < 0 ? pause.multipliedBy(2) : max;
    }

    /**
     * Returns the pause after several failures in succession.
     *
     * @param failures at least 1
     * @param first the pause after the first failure
     */
    public static Duration after(int failures, Duration first, Duration max) {
        Duration pause = first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
        return pause.compareTo(max) < 0 ? pause : max;
    }
}
