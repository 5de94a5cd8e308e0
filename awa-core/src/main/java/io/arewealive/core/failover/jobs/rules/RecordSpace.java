package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.keyvalue.KvState;

/** How much of the space for AWA's records is left. Histories and messages of runs give way before locks, leaderships and runs are refused. */
enum RecordSpace {
    AMPLE,
    /** New records have no history, and a short message. */
    SCARCE,
    /** Histories and messages are removed, also from existing records. */
    EXHAUSTED;

    private static final long SIXTEENTH = KvState.MAX_OWN_BYTES / 16;
    private static final int SHORT_MESSAGE = 100;
    private static final String REMOVED_MESSAGE = "see the log";

    /** Returns the state at this size. Removal continues below the size at which it began, so that it does not begin again with each write. */
    RecordSpace at(long usedBytes) {
        if (usedBytes > (this == EXHAUSTED ? 13 : 14) * SIXTEENTH) {
            return EXHAUSTED;
        }
        return usedBytes > 12 * SIXTEENTH ? SCARCE : AMPLE;
    }

    /** Returns as much of a run as may be stored. */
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
