package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.Comparator;

/** The position of a log entry. */
public record LogPosition(Epoch epoch, long index, long term) {

    /** Orders logs by their last entries, from the least to the most up to date. */
    static final Comparator<LogPosition> ORDER = Comparator.<LogPosition>comparingLong(
                    position -> position.epoch.number())
            .thenComparingLong(LogPosition::term)
            .thenComparingLong(LogPosition::index);

    boolean isAfter(LogPosition other) {
        return ORDER.compare(this, other) > 0;
    }
}
