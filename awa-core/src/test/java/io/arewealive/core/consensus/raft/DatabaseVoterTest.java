package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.command;
import static io.arewealive.core.consensus.raft.OneMachine.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** When a node may take the vote of the database. Its log has entries 2 to 4 of term 2, and the first two are committed. */
@Tag("R2")
class DatabaseVoterTest {
    private final Replica replica = replica(QuorumRule.DATABASE);
    private final DatabaseVoter voter = replica.database;

    static Replica replica(QuorumRule rule) {
        var snapshot = new SnapshotMeta(1, 1, Membership.of(SimCluster.idsOf(1, 2), rule));
        var state = new RecoveredState(
                new HardState(5, Optional.empty()),
                3,
                snapshot,
                Bytes.EMPTY,
                List.of(command(2, 2), command(3, 2), command(4, 2)));
        return new Replica(id(1), OneMachine.TIMING, state, new Random(1), 7_000_000_000L);
    }

    static LogHead head(long term, long lastIndex, long lastTerm, long commit) {
        var log = new StoredLog(
                Epoch.FIRST,
                new StoredLog.Snapshot(1, 10, new LogBlock.Key(1, 1), 1),
                LogBlock.Entries.after(lastIndex, lastTerm),
                Optional.empty(),
                0,
                commit,
                true);
        return new LogHead(41, new UUID(1, 1), Epoch.FIRST, term, Optional.of(id(2)), 1, log);
    }

    static LogHead blank() {
        return LogHead.blank(0, new UUID(1, 1), Epoch.FIRST, 0);
    }

    @ParameterizedTest
    @CsvSource({"5, 4, 2, true", "5, 3, 2, true", "5, 9, 1, true", "6, 4, 2, false", "5, 5, 2, false", "5, 4, 3, false"
    })
    void asksOnlyForALaterTermAndWithALogThatIsUpToDate(long term, long lastIndex, long lastTerm, boolean asks) {
        read(head(term, lastIndex, lastTerm, 1));

        voter.requestVote(6);

        assertEquals(asks, voter.isWriting());
    }

    @ParameterizedTest
    @EnumSource(LogWrite.Result.class)
    void onlyAnAppliedWriteIsAVote(LogWrite.Result result) {
        read(head(5, 4, 2, 3));
        voter.requestVote(6);
        assertFalse(voter.hasVotedAhead());

        voter.written(result);

        boolean isApplied = result == LogWrite.Result.APPLIED;
        assertEquals(
                List.of(isApplied, isApplied, isApplied),
                List.of(voter.hasVotedAhead(), voter.head().isPresent(), voter.isVacant()));
        assertFalse(voter.hasVoted());
        replica.enterTerm(6);
        assertEquals(isApplied, voter.hasVoted());
        assertFalse(voter.hasVotedAhead());
    }

    @ParameterizedTest
    @CsvSource({"4, 2, true", "3, 2, false", "4, 1, false"})
    void silenceCountsOnlyForTheSameLogAndTheTermOfTheVote(long lastIndex, long lastTerm, boolean counts) {
        read(head(5, lastIndex, lastTerm, 1));
        voter.requestVote(6);
        assertEquals(Optional.empty(), voter.silence());

        replica.enterTerm(6);

        assertEquals(Optional.of(new RaftView.Silence(6, 4, 123)).filter(any -> counts), voter.silence());
    }

    @ParameterizedTest
    @CsvSource({"5, 1999, 4, true", "5, 2000, 4, false", "6, 0, 4, false", "5, 0, 5, false"})
    void succeedsOnlyTheLeaderThatItHasJustFollowed(long term, long millis, long lastIndex, boolean succeeds) {
        read(head(term, lastIndex, 2, 1));
        replica.leaderContacted(id(2));
        replica.now += millis * 1_000_000;

        assertFalse(voter.isVacant());
        assertEquals(succeeds, voter.maySucceed());
    }

    @ParameterizedTest
    @CsvSource({"5, 2, false", "4, 2, true", "5, 1, true"})
    void remembersCommitsThatARestoreTakesBack(long commit, long lastTerm, boolean mayLead) {
        read(head(5, 2, 1, 1));
        read(head(5, 6, lastTerm, commit));
        assertFalse(voter.hindersElection(), "that log can still be loaded");

        read(head(5, 3, 1, 1));

        assertEquals(mayLead, voter.isVacant());
        assertEquals(!mayLead, voter.hindersElection());
    }

    @ParameterizedTest
    @CsvSource({"DATABASE, 2, true, true", "DATABASE, 3, false, false", "WHEEL, 2, true, false"})
    void databaseHasForgottenIfItLacksWhatItAloneHasCommitted(
            QuorumRule rule, long lastIndex, boolean isBehind, boolean hasForgotten) {
        DatabaseVoter other = replica(rule).database;

        other.read(new RaftInput.DatabaseRead(Optional.of(head(5, lastIndex, 2, 1)), true, 0));

        assertEquals(
                List.of(isBehind, hasForgotten, hasForgotten),
                List.of(other.isBehind(), other.hasForgotten(), other.hindersElection()));
    }

    @ParameterizedTest
    @CsvSource({"3, 3, 2, true", "3, 2, 2, false", "4, 3, 2, false", "3, 3, 3, false"})
    void findsALeaderThatHasReplacedCommittedEntries(long lastIndex, long lastTerm, int leader, boolean conflicts) {
        read(head(5, lastIndex, lastTerm, 1));

        assertEquals(conflicts, voter.showsConflict(Optional.of(id(leader))));
        assertFalse(voter.showsConflict(Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({"3, 6", "5, 5", "7, 7"})
    void adoptionEndsATermWhoseLeaderMayCountOnTheFormerLog(long lastTerm, long expectedTerm) {
        adopt(head(7, 4, lastTerm, 4), 2);

        assertEquals(
                List.of(expectedTerm, lastTerm, 4L), List.of(replica.term(), replica.log.lastTerm(), replica.commit()));
        assertFalse(replica.isInstalling());
    }

    @Test
    void logThatContradictsCommittedEntriesIsNotAdopted() {
        LogHead head = head(7, 4, 7, 4);
        read(head);

        adopt(head, 7);

        assertEquals(List.of(2L, 3L), List.of(replica.log.lastTerm(), replica.commit()));
        assertTrue(voter.hindersElection());
    }

    @Test
    void nextTermExceedsBothAndFollowsTheClock() {
        read(head(8, 4, 2, 1));
        assertTrue(voter.nextTerm() > 8);

        voter.use(new RaftInput.DatabaseUse(true, true, false, false, 9));
        assertEquals(9, voter.nextTerm());
        voter.use(new RaftInput.DatabaseUse(true, true, false, false, 8));
        assertTrue(voter.nextTerm() > 8);
    }

    @ParameterizedTest
    @CsvSource({
        "same, ''",
        "other, doubted",
        "other same, doubted",
        "other APPLIED, ''",
        "failed, doubted",
        "UNKNOWN, doubted away",
        "failed UNKNOWN, doubted away down",
        "UNKNOWN failed, doubted away down",
        "UNKNOWN failed UNKNOWN, doubted away down",
        "UNKNOWN failed same, doubted away",
        "UNKNOWN APPLIED, ''",
        "CONFLICT failed, doubted away down"
    })
    void leaderTrustsItsWritesMoreThanReads(String answers, String expected) {
        LogHead known = head(5, 4, 2, 1);
        read(known);
        replica.role = RaftRole.LEADER;

        for (String answer : answers.split(" ", -1)) {
            switch (answer) {
                case "same" -> read(known);
                case "other" -> read(blank());
                case "failed" -> read(null);
                default -> {
                    voter.write(new LogWrite(41, known, Map.of()));
                    voter.written(LogWrite.Result.valueOf(answer));
                }
            }
        }

        assertEquals(
                expected,
                (voter.isDoubted() ? "doubted" : "")
                        + (voter.isAway() ? " away" : "")
                        + (voter.isDown() ? " down" : ""));
        assertEquals(Optional.of(known).filter(any -> !answers.contains("CONFLICT")), voter.head());
    }

    @Test
    void secondPendingWriteEndsTheNode() {
        var write = new LogWrite(0, blank(), Map.of());
        voter.write(write);

        assertThrows(IllegalStateException.class, () -> voter.write(write));
    }

    private void adopt(LogHead head, long termOfThird) {
        replica.adopt(
                head.log(),
                new RecoveredState(
                        HardState.INITIAL,
                        4,
                        new SnapshotMeta(3, termOfThird, Membership.none()),
                        Bytes.EMPTY,
                        List.of(command(4, head.log().lastTerm()))));
    }

    private void read(LogHead head) {
        voter.read(new RaftInput.DatabaseRead(Optional.ofNullable(head), true, 123));
    }
}
