package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.failover.leadership.rules.HookHandoverRules.Stored;
import io.arewealive.core.failover.leadership.rules.HookHandoverRules.Write;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("C6")
class HookHandoverRulesTest {
    private static final long SECOND = 1_000_000_000;
    private static final Duration LIMIT = Duration.ofSeconds(12);
    private static final NodeId SELF = new NodeId(new UUID(0, 1));
    private static final HookRecord OWN = new HookRecord(SELF, "b", 8, LIMIT, "own", false);
    private static final HookRecord OTHER =
            new HookRecord(new NodeId(new UUID(0, 2)), "a", 7, Duration.ofSeconds(32), "other", false);

    private final HookHandoverRules rules = new HookHandoverRules(0);

    private Optional<Write> lead(long revision, HookRecord record, long seconds) {
        rules.observe(new Stored(revision, Optional.ofNullable(record)), OWN.token(), seconds * SECOND);
        return rules.claim(OWN, seconds * SECOND);
    }

    private Optional<Write> follow(long revision, HookRecord record, boolean isStopped, long seconds) {
        rules.observe(new Stored(revision, Optional.ofNullable(record)), 0, seconds * SECOND);
        return rules.report(SELF, isStopped, seconds * SECOND);
    }

    private static Optional<Write> claim(long revision) {
        return Optional.of(new Write(revision, Optional.of(OWN), OWN.token()));
    }

    @Test
    void startsOnlyAfterItsRecordIsStored() {
        assertEquals(claim(0), lead(0, null, 0));
        assertFalse(rules.mayStart(OWN));
        assertEquals(Optional.empty(), lead(0, null, 0));
        assertEquals(claim(0), lead(0, null, 1), "a lost write is repeated");

        assertEquals(Optional.empty(), lead(5, OWN, 1));
        assertTrue(rules.mayStart(OWN));
    }

    @Test
    void waitsAsLongAsThePredecessorReports() {
        for (int step = 1; step < 100; step++) {
            assertEquals(Optional.empty(), lead(step, OTHER, step * 8L));
        }
        assertTrue(rules.isOverdue(LIMIT, Duration.ofSeconds(2), 800 * SECOND));
        assertEquals(claim(0), lead(0, null, 800));
    }

    /** The predecessor may be offline or deleted, or may have been rolled back to a version without these records. */
    @Test
    void silentPredecessorCountsAsStoppedAfterItsOwnLimitFromTheElection() {
        follow(5, OTHER, true, 0);

        assertEquals(Optional.empty(), lead(5, OTHER, 100));
        assertEquals(Optional.empty(), lead(5, OTHER, 131));
        assertEquals(claim(5), lead(5, OTHER, 132));
        assertFalse(rules.isOverdue(LIMIT, Duration.ofSeconds(2), 133 * SECOND));
    }

    @Test
    void silenceOfANodeThatLeftAfterAFailedStopProvesNothing() {
        assertEquals(Optional.empty(), lead(5, OTHER.abandoned(), 0));
        assertEquals(Optional.empty(), lead(5, OTHER.abandoned(), 3_600));

        rules.processEnded("other");
        assertEquals(claim(5), lead(5, OTHER.abandoned(), 3_600));
    }

    @Test
    void abandonsOnlyItsOwnRecordAndDeletesItAfterALaterStop() {
        follow(4, OTHER, false, 0);
        assertEquals(Optional.empty(), rules.abandon(SELF, 0));

        lead(5, OWN, 0);
        assertEquals(Optional.of(new Write(5, Optional.of(OWN.abandoned()), 0)), rules.abandon(SELF, 0));

        assertEquals(Optional.of(new Write(6, Optional.empty(), 0)), follow(6, OWN.abandoned(), true, 1));
    }

    @Test
    void silenceDoesNotCountWhileWritesFail() {
        lead(5, OTHER, 0);
        assertEquals(claim(5), lead(5, OTHER, 32));

        rules.writeFailed(34 * SECOND);

        assertEquals(Optional.empty(), lead(5, OTHER, 65));
        assertEquals(claim(5), lead(5, OTHER, 66));
    }

    @Test
    void onlyTheProofOfThePredecessorsSupervisorShortensTheWait() {
        lead(5, OTHER, 0);
        rules.processEnded("its process");
        assertEquals(Optional.empty(), lead(5, OTHER, 0));

        rules.processEnded("other");

        assertEquals(claim(5), lead(5, OTHER, 0));
        assertEquals(Optional.empty(), lead(6, new HookRecord(OTHER.node(), "a", 7, LIMIT, "", false), 1));
    }

    @Test
    void doesNotWaitForItsOwnEarlierRecord() {
        assertEquals(claim(5), lead(5, new HookRecord(SELF, "b", 3, LIMIT, "earlier", false), 0));
    }

    @Test
    void replacesAnUnreadableRecordAfterTheLimit() {
        assertEquals(Optional.empty(), lead(5, null, 0));
        assertEquals(claim(5), lead(5, null, 12));
    }

    @Test
    void rewritesItsRecordUntilTheStopSucceeds() {
        lead(5, OWN, 0);

        assertEquals(Optional.empty(), follow(5, OWN, false, 2));
        assertEquals(Optional.of(new Write(5, Optional.of(OWN), 0)), follow(5, OWN, false, 3));
        assertEquals(Optional.of(new Write(6, Optional.empty(), 0)), follow(6, OWN, true, 4));
    }

    @Test
    void restartedNodeReportsAtOnce() {
        assertEquals(Optional.of(new Write(5, Optional.of(OWN), 0)), follow(5, OWN, false, 0));
    }

    @Test
    void neverRecreatesAReleasedRecordOrDeletesAnotherNodesRecord() {
        assertEquals(Optional.empty(), follow(0, null, false, 60));
        assertEquals(Optional.empty(), follow(7, OTHER, true, 60));
    }
}
