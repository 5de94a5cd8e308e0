package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.step.Now;
import java.time.Duration;

/** The time of the current step, and the pauses of this process. */
final class StepClock {
    /** For how long after its start a node reports no pauses. */
    static final long STARTUP_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long PAUSE_REPORT_NANOS = Duration.ofMinutes(1).toNanos();

    private final long startedNanos;
    private Now now;
    private long totalDelayNanos;
    private long worstPauseNanos;
    private long worstPauseAtNanos;

    StepClock(Now start) {
        startedNanos = start.nanos();
        now = start;
    }

    /** Begins a step. */
    void advanceTo(Now next) {
        assert next.nanos() - now.nanos() >= 0 : "the monotonic clock goes back";
        now = next;
    }

    Now now() {
        return now;
    }

    long startedNanos() {
        return startedNanos;
    }

    long uptimeNanos() {
        return now.nanos() - startedNanos;
    }

    /** Records the delay of this step. Delays during startup do not count as pauses. */
    void stepDelayed(long lateNanos) {
        totalDelayNanos += lateNanos;
        boolean starting = uptimeNanos() < STARTUP_NANOS;
        if (!starting && (lateNanos > worstPauseNanos || now.nanos() - worstPauseAtNanos > PAUSE_REPORT_NANOS)) {
            worstPauseNanos = lateNanos;
            worstPauseAtNanos = now.nanos();
        }
    }

    /** Returns the total delay of all steps. */
    long totalDelayNanos() {
        return totalDelayNanos;
    }

    /** Returns the monotonic time minus the total delay, so that pauses of this process do not count. */
    long activeNanos() {
        return now.nanos() - totalDelayNanos;
    }

    /** Returns the longest delay within the last minute. */
    long recentPauseNanos() {
        return now.nanos() - worstPauseAtNanos > PAUSE_REPORT_NANOS ? 0 : worstPauseNanos;
    }
}
