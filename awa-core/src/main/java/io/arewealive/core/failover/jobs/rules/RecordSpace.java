package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.keyvalue.KvState;

/**
 * How much of the space for AWA's records is left. When space runs low, run histories and messages are dropped first,
 * so that locks, leaderships and runs are not refused.
 */
enum RecordSpace {
    AMPLE,
    /** New run records have no history and a shortened message. */
    SCARCE,
    /** Histories and messages are removed, even from existing run records. */
    EXHAUSTED;

    private static final long SIXTEENTH = KvState.MAX_OWN_BYTES / 16;
    private static final int SHORT_MESSAGE = 100;
    private static final String REMOVED_MESSAGE = "see the log";

    /**
     * Returns the next state for the given total record size. The threshold for leaving {@link #EXHAUSTED} is lower
     * than the threshold for entering it. Without this hysteresis, each write could restart the removal of run
     * histories and messages.
     */
    RecordSpace at(long usedBytes) {
        if (usedBytes > (this == EXHAUSTED ? 13 : 14) * SIXTEENTH) {
            return EXHAUSTED;
        }
        return usedBytes > 12 * SIXTEENTH ? SCARCE : AMPLE;
    }

    /** Returns the run, trimmed as this state requires. */
    ScheduledRun fit(ScheduledRun run) {
        return this == AMPLE ? run : run.withoutHistory(run.message().map(this::fit));
    }

    private String fit(String message) {
        if (this == SCARCE) {
            return ScheduledRun.shortened(message, SHORT_MESSAGE);
        }
        return message.length() > REMOVED_MESSAGE.length() ? REMOVED_MESSAGE : message;
    }
}
