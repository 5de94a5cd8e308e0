package io.arewealive.core.consensus.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A data directory meets the table whose log it shared up to index 10, in term 1. */
class DirectoryFitTest {
    private static final Lineage TABLE = new Lineage(1);

    /** The lineage of a directory that has since been used with another database. */
    private static final Lineage RETURNING = new Lineage(2).receiving(TABLE, at(10, 1));

    /** The table's log after two more writes. */
    private static final LogOutline CONTINUED = log(10, 1, 1, 1);

    @Test
    void compactedLogFromAnotherDatabaseDoesNotReplaceLaterWrites() {
        assertEquals(DirectoryFit.FOREIGN, fit(log(30, 2, 2), RETURNING, CONTINUED));
    }

    @Test
    void compactedLogFromACopyOfTheTableIsRecognizedByItsTermBounds() {
        Lineage forked = TABLE.withTermBounds(List.of(at(11, 2), at(10, 1)));
        Lineage later = TABLE.withTermBounds(List.of(at(13, 2), at(12, 1)));

        assertEquals(DirectoryFit.FOREIGN, fit(log(30, 2, 2), forked, CONTINUED));
        assertEquals(DirectoryFit.FITS, fit(log(30, 2, 2), later, CONTINUED), "a restored dump");
    }

    @Test
    void logThatLacksACommittedEntryIsForeign() {
        assertEquals(DirectoryFit.FOREIGN, fit(log(10, 1, 2, 2, 2), TABLE, CONTINUED));
    }

    @Test
    void compactedTableRefusesOnlyADirectoryThatWasContinuedElsewhere() {
        LogOutline compacted = log(40, 3, 3);

        assertEquals(DirectoryFit.FOREIGN, fit(log(10, 1, 2, 2), RETURNING, compacted));
        assertEquals(DirectoryFit.FITS, fit(log(9, 1, 1), RETURNING, compacted));
    }

    @Test
    void olderLogWithOtherCommitsIsStaleUnlessItReturnsFromAnotherDatabase() {
        LogOutline newer = log(10, 1, 2, 2);

        assertEquals(DirectoryFit.STALE, fit(CONTINUED, TABLE, newer));
        assertEquals(DirectoryFit.FOREIGN, fit(CONTINUED, RETURNING, newer));
    }

    @Test
    void anyDirectoryFillsAnEmptyTable() {
        assertEquals(
                DirectoryFit.FITS,
                DirectoryFit.of(log(30, 2, 2), Optional.of(RETURNING), Optional.empty(), Optional.of(TABLE)));
    }

    private static DirectoryFit fit(LogOutline own, Lineage lineage, LogOutline stored) {
        return DirectoryFit.of(own, Optional.of(lineage), Optional.of(stored), Optional.of(TABLE));
    }

    /** Returns a committed log that is compacted up to {@code baseIndex}, with the terms from that index on. */
    private static LogOutline log(long baseIndex, long... terms) {
        long lastIndex = baseIndex + terms.length - 1;
        return new LogOutline(Epoch.FIRST, baseIndex, lastIndex, lastIndex, index -> terms[(int) (index - baseIndex)]);
    }

    private static LogPosition at(long index, long term) {
        return new LogPosition(Epoch.FIRST, index, term);
    }
}
