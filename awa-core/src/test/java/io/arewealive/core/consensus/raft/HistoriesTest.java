package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a node recognizes which of two data directories or logs is the later one. */
class HistoriesTest {
    private static final Epoch SECOND = Epoch.FIRST.next(new UUID(1, 1));

    @ParameterizedTest
    @CsvSource({"1, 10, false", "3, -30, false", "2, 21, true", "3, 31, true", "4, 40, true"})
    void olderCopyOfADirectoryLacksAStartThatOthersHaveSeen(long count, int mark, boolean contradicts) {
        IncarnationHistory starts = IncarnationHistory.NONE.next(10).next(20).next(-30);

        assertEquals(contradicts, starts.contradicts(Incarnation.of(count, mark)));
    }

    @Test
    void startsOfEarlierVersionsHaveNoMark() {
        long next = IncarnationHistory.of(7).next(5).last();

        assertEquals(
                List.of(8L, OptionalInt.of(5), OptionalInt.empty()),
                List.of(Incarnation.count(next), Incarnation.mark(next), Incarnation.mark(7)));
    }

    @Test
    void epochsOfOneNumberAreRivals() {
        Epoch rival = Epoch.FIRST.next(new UUID(2, 2));

        assertTrue(SECOND.isAfter(Epoch.FIRST) && SECOND.isRivalOf(rival));
        assertFalse(SECOND.isAfter(rival) || SECOND.isRivalOf(SECOND) || SECOND.isRivalOf(Epoch.FIRST));
    }

    @Test
    void laterEpochOutweighsALongerLogUnlessItIsEmpty() {
        assertTrue(StoredLog.withoutContent(SECOND, 1, 1, 0).isAfter(Epoch.FIRST, 9, 9));
        assertFalse(StoredLog.withoutContent(SECOND, 0, 0, 0).isAfter(Epoch.FIRST, 9, 9));
        assertFalse(StoredLog.withoutContent(Epoch.FIRST, 9, 9, 0).isAfter(SECOND, 1, 1));
        assertTrue(StoredLog.withoutContent(Epoch.FIRST, 9, 9, 0).isAfter(SECOND, 0, 0));
    }

    @Test
    void newEpochBeginsAfterTheLastEntryAndTerm() {
        RecoveredState state = OneMachine.voter(HardState.INITIAL, List.of(OneMachine.command(2, 4)), 1, 2);

        assertEquals(new SnapshotMeta(3, 5, Membership.of(SimCluster.idsOf(1))), state.forNewEpoch(OneMachine.id(1)));
    }
}
