package io.arewealive.core.monitoring.check;

import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.util.function.LongSupplier;

/** Notices that a scheduled check passes only because it is repaired again and again. Thread-safe. */
final class RepeatedRepairs {
    private static final int TOO_MANY = 3;
    private static final long MAX_GAP_NANOS = Duration.ofMinutes(10).toNanos();

    private final LongSupplier nanos;
    private long count;
    private long lastNanos;

    RepeatedRepairs(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the state of a check that has just passed. */
    synchronized Finding passed(boolean wasRepaired) {
        long now = nanos.getAsLong();
        if (now - lastNanos > MAX_GAP_NANOS) {
            count = 0;
        }
        if (wasRepaired) {
            count++;
            lastNanos = now;
        }
        return count < TOO_MANY
                ? Finding.RUNNING
                : Finding.of(
                        StateCode.DEGRADED,
                        "it was repaired " + count + " times, each within ten minutes of the previous one");
    }
}
