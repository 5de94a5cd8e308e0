package io.arewealive.core.consensus.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.Epoch;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The term bounds that a data directory keeps in its lineage. */
class LineageTest {

    @Test
    void recordsBothSidesOfEachCommittedChangeOfTerm() {
        Lineage first = new Lineage(7).withTermsOf(log(10, 13, 1, 1, 4, 4, 6));
        Lineage second = first.withTermsOf(log(13, 15, 4, 6, 6));

        assertEquals(List.of(at(12, 4), at(11, 1), at(10, 1)), first.termBounds());
        assertEquals(List.of(at(14, 6), at(13, 4), at(12, 4), at(11, 1), at(10, 1)), second.termBounds());
        assertEquals(second, second.withTermsOf(log(15, 17, 6, 6, 6)));
    }

    @Test
    void termBoundsAreAppendedToTheContentOfTheRow() {
        Lineage row = new Lineage(7).receiving(new Lineage(8), at(3, 1)).withEpochEnd(at(5, 1));
        Lineage directory = row.withTermsOf(log(10, 12, 1, 1, 4));

        assertTrue(directory.content().startsWith(row.content() + " "));
        assertEquals(row, Lineage.parse(row.content()));
        assertEquals(directory, Lineage.parse(directory.content()));
    }

    @Test
    void onlyALogWithOtherCommitsContradictsTheBounds() {
        List<LogPosition> bounds = List.of(at(12, 4), at(11, 1));

        assertFalse(bounds.stream().anyMatch(log(5, 6, 1, 1)::contradicts), "an older dump");
        assertFalse(bounds.stream().anyMatch(log(20, 21, 6, 6)::contradicts), "a newer dump");
        assertFalse(bounds.stream().anyMatch(log(10, 11, 1, 1, 1)::contradicts), "an uncommitted entry");
        assertTrue(bounds.stream().anyMatch(log(20, 21, 1, 1)::contradicts), "a longer term");
        assertTrue(bounds.stream().anyMatch(log(8, 9, 1, 3)::contradicts), "another term");
    }

    private static LogOutline log(long baseIndex, long commit, long... terms) {
        long lastIndex = baseIndex + terms.length - 1;
        return new LogOutline(Epoch.FIRST, baseIndex, commit, lastIndex, index -> terms[(int) (index - baseIndex)]);
    }

    private static LogPosition at(long index, long term) {
        return new LogPosition(Epoch.FIRST, index, term);
    }
}
