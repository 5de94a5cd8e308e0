package io.arewealive.core.alerts.rules;

import io.arewealive.status.ProblemCode;
import java.time.Instant;
import java.util.Optional;

/**
 * An open or cleared alert. Raising and clearing an alert are numbered transitions in the alert log.
 *
 * @param number the number of the transition that raised the alert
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

    /**
     * Returns the number of this alert's latest transition: the transition that cleared it or, if it is open, the
     * transition that raised it.
     */
    public long lastNumber() {
        return end.map(End::number).orElse(number);
    }

    /** Returns the alert as it was when it was raised. */
    Alert asRaised() {
        return new Alert(id, number, report, Optional.empty());
    }

    /**
     * Returns the timestamp part of an alert id. The timestamp keeps ids unique after the cluster is restored from a
     * backup, when transition numbers are reused.
     */
    static String stamp(Instant time) {
        return Long.toString(time.toEpochMilli(), Character.MAX_RADIX);
    }
}
