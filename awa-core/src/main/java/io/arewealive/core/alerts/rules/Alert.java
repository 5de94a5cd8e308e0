package io.arewealive.core.alerts.rules;

import io.arewealive.status.ProblemCode;
import java.time.Instant;
import java.util.Optional;

/**
 * An alert, open or cleared.
 *
 * @param number the number of the transition that raised it
 */
public record Alert(String id, long number, Report report, Optional<End> end) {

    /** The transition that cleared an alert. */
    public record End(long number, Instant time, EndReason reason) {}

    public boolean isOpen() {
        return end.isEmpty();
    }

    boolean isQuorumLoss() {
        return report.problem().code() == ProblemCode.NO_QUORUM;
    }

    /** Returns the number of its latest transition. */
    public long lastNumber() {
        return end.map(End::number).orElse(number);
    }

    /** Returns the alert as it was when it was raised. */
    Alert asRaised() {
        return new Alert(id, number, report, Optional.empty());
    }

    /** Returns a part of an id that differs from those before a restore, after which numbers are used again. */
    static String stamp(Instant time) {
        return Long.toString(time.toEpochMilli(), Character.MAX_RADIX);
    }
}
