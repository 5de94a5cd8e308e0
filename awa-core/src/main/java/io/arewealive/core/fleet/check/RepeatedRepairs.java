package io.arewealive.core.fleet.check;

import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Remembers earlier runs, to notice that a scheduled check passes only because it is repaired again and again. Thread-safe. */
final class RepeatedRepairs {
    private static final int TOO_MANY = 3;
    private static final long MAX_GAP_NANOS = Duration.ofMinutes(10).toNanos();

    private final LongSupplier nanos;
    private long count;
    private long lastNanos;
    private boolean isFailing;
    private boolean hasActionRun;

    RepeatedRepairs(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Records a failure. A program may need longer to start than its repair waits. */
    synchronized void failed(boolean neededRepair, boolean ranAction) {
        isFailing = neededRepair;
        hasActionRun |= ranAction;
    }

    synchronized boolean isFailing() {
        return isFailing;
    }

    /** Returns the state of a check that has just passed. */
    synchronized Finding passed(boolean wasRepaired) {
        long now = nanos.getAsLong();
        if (now - lastNanos > MAX_GAP_NANOS) {
            count = 0;
        }
        if (wasRepaired || hasActionRun) {
            count++;
            lastNanos = now;
        }
        isFailing = false;
        hasActionRun = false;
        return count < TOO_MANY
                ? Finding.RUNNING
                : Finding.of(
                        StateCode.DEGRADED,
                        "it was repaired " + count + " times, each within ten minutes of the previous one");
    }
}
