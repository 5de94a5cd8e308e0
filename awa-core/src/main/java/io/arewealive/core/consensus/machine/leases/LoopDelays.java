package io.arewealive.core.consensus.machine.leases;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Distinguishes an event loop that keeps running late from a loop that has paused once. Repeated delays matter because
 * a lease renewal passes through about fifteen threads. A delay that is harmless in one thread can use up a short lease
 * if it occurs in all of them.
 */
final class LoopDelays {
    private static final long LATE_NANOS = Duration.ofMillis(50).toNanos();

    /** Delays less than this time apart count as one, because a single pause can delay several steps. */
    private static final long SEPARATION_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long WINDOW_NANOS = Duration.ofSeconds(10).toNanos();
    private static final int OVERLOAD_DELAYS = 4;

    private final Deque<Long> delayedNanos = new ArrayDeque<>();

    /** Records the delay of a step. Returns true if the recent delays indicate an overload. */
    boolean add(long lateNanos, long nowNanos) {
        if (lateNanos < LATE_NANOS
                || (!delayedNanos.isEmpty() && nowNanos - delayedNanos.getLast() < SEPARATION_NANOS)) {
            return false;
        }
        delayedNanos.removeIf(nanos -> nowNanos - nanos > WINDOW_NANOS);
        delayedNanos.add(nowNanos);
        return delayedNanos.size() >= OVERLOAD_DELAYS;
    }
}
