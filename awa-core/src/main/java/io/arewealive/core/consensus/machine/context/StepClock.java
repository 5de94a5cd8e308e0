package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.step.Now;
import java.time.Duration;
import java.util.OptionalLong;

/** The time of the current step, and the pauses of this process. */
public final class StepClock {
    private static final long HANG_NANOS = Duration.ofSeconds(10).toNanos();

    /** The time after startup during which a node does not report its own pauses. */
    public static final long STARTUP_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long PAUSE_REPORT_NANOS = Duration.ofMinutes(1).toNanos();

    private final long startedNanos;
    private Now now;
    private long totalDelayNanos;
    private OptionalLong hangEndedNanos = OptionalLong.empty();
    private long worstPauseNanos;
    private long worstPauseAtNanos;

    StepClock(Now start) {
        startedNanos = start.nanos();
        now = start;
    }

    /** Begins a step. */
    public void advanceTo(Now next) {
        assert next.nanos() - now.nanos() >= 0 : "the monotonic clock goes back";
        if (next.nanos() - now.nanos() >= HANG_NANOS) {
            hangEndedNanos = OptionalLong.of(next.nanos());
        }
        now = next;
    }

    /**
     * Returns true if this process has just resumed after a hang, which is a long gap between two steps. Even an idle
     * node takes a step about once a second.
     */
    public boolean hasJustResumed() {
        return hangEndedNanos.isPresent() && now.nanos() - hangEndedNanos.getAsLong() < HANG_NANOS;
    }

    public Now now() {
        return now;
    }

    public long startedNanos() {
        return startedNanos;
    }

    public long uptimeNanos() {
        return now.nanos() - startedNanos;
    }

    /** Records the delay of this step. Delays during startup do not count as pauses. */
    public void stepDelayed(long lateNanos) {
        totalDelayNanos += lateNanos;
        boolean starting = uptimeNanos() < STARTUP_NANOS;
        if (!starting && (lateNanos > worstPauseNanos || now.nanos() - worstPauseAtNanos > PAUSE_REPORT_NANOS)) {
            worstPauseNanos = lateNanos;
            worstPauseAtNanos = now.nanos();
        }
    }

    /** Returns the total delay of all steps. */
    public long totalDelayNanos() {
        return totalDelayNanos;
    }

    /** Returns the monotonic time minus the total delay, so that pauses of this process do not count. */
    public long activeNanos() {
        return now.nanos() - totalDelayNanos;
    }

    /** Returns the longest delay of a step within the last minute. */
    public long recentPauseNanos() {
        return now.nanos() - worstPauseAtNanos > PAUSE_REPORT_NANOS ? 0 : worstPauseNanos;
    }
}
