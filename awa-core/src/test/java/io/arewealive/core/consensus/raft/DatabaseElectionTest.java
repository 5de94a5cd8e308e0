package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.DatabaseVoterTest.head;
import static io.arewealive.core.consensus.raft.OneMachine.command;
import static io.arewealive.core.consensus.raft.OneMachine.effects;
import static io.arewealive.core.consensus.raft.OneMachine.id;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Elections, commits and reads of node 1 with the database in the quorum. Its log ends with the committed entry 2 of term 2. */
@Tag("R2")
class DatabaseElectionTest {
    private static final long MILLI = 1_000_000;
    private static final RaftInput APPLIED = new RaftInput.DatabaseWritten(LogWrite.Result.APPLIED);
    private static final RaftInput CONFLICT = new RaftInput.DatabaseWritten(LogWrite.Result.CONFLICT);
    private static final LogHead SAME = head(2, 2, 2, 2);
    private static final LogHead LONGER = head(2, 3, 2, 3);

    private OneMachine node;

    @Test
    void asksTheDatabaseBeforeItEntersTheTermAndCommitsOnlyWithIt() {
        start(QuorumRule.DATABASE, 2);
        assertEquals(List.of(), writes(read(SAME, false)));
        assertEquals(RaftRole.OBSERVER, node.view().role());

        assertEquals(50, writes(read(SAME, true)).get(0).write().head().term());
        assertEquals(2, node.view().term());
        node.run(APPLIED);
        assertEquals(
                List.of(RaftRole.LEADER, 50L, 2L),
                List.of(node.view().role(), node.view().term(), node.view().commit()));
        assertFalse(node.view().database().hasLog());
        node.run(APPLIED);

        assertEquals(
                List.of(RaftRole.LEADER, 3L, true),
                List.of(node.view().role(), node.view().commit(), node.view().isSettled()));
        assertEquals(
                new RaftView.Database(
                        true, false, true, 0, false, List.of(), Optional.of(new RaftView.Silence(50, 2, 0))),
                node.view().database());
    }

    @Test
    void observerDoesNotCampaignUnderTheWheel() {
        start(QuorumRule.WHEEL, 2, 3);

        read(SAME, true);

        assertEquals(RaftRole.OBSERVER, node.view().role());
    }

    @Test
    void readNeedsAWriteThatBeganAfterIt() {
        lead(QuorumRule.DATABASE, 1);
        node.run(new RaftInput.Propose(1, Bytes.EMPTY));

        assertEquals(List.of(), effects(node.run(new RaftInput.Read(2, true)), RaftEffect.ReadReady.class));
        assertEquals(List.of(), effects(node.run(APPLIED), RaftEffect.ReadReady.class));
        assertTrue(node.machine().awaitsMessages());
        assertEquals(List.of(new RaftEffect.ReadReady(2, 3)), effects(node.run(APPLIED), RaftEffect.ReadReady.class));
        assertFalse(node.machine().awaitsMessages());
    }

    @Test
    void leaderResignsWhenTheDatabaseHasALaterTerm() {
        lead(QuorumRule.DATABASE, 1);
        node.run(new RaftInput.Propose(1, Bytes.EMPTY));
        node.advance(1_900 * MILLI);
        node.run(CONFLICT);

        assertEquals(List.of(), writes(read(head(60, 3, 50, 3), false)));

        assertEquals(
                List.of(RaftRole.FOLLOWER, 60L, 3L),
                List.of(node.view().role(), node.view().term(), node.view().commit()));
        assertEquals(node.now(), node.view().lastReplicationNanos(), "it may have confirmed keep-alives until now");
        assertEquals(
                2,
                effects(
                                node.run(
                                        new RaftInput.Propose(2, Bytes.EMPTY),
                                        new RaftInput.ChangeVoters(3, Set.of(id(2)), QuorumRule.WHEEL)),
                                RaftEffect.Dropped.class)
                        .size());
    }

    @ParameterizedTest
    @CsvSource({"2000, LEADER", "2001, FOLLOWER"})
    void leaderResignsWhenTheDatabaseIsSilent(long millis, RaftRole expected) {
        lead(QuorumRule.DATABASE, 1);

        pass(millis);

        assertEquals(
                List.of(expected, expected == RaftRole.LEADER),
                List.of(node.view().role(), node.view().quorum()));
    }

    @Test
    void adoptsALongerLogAndThenCampaigns() {
        start(QuorumRule.DATABASE, 1);
        assertEquals(List.of(), writes(read(LONGER, true)));

        loadEntryThree();

        assertEquals(3, node.view().applied());
        assertEquals(1, writes(pass(0)).size());
    }

    @ParameterizedTest
    @CsvSource({"false, 999, 9", "false, 1000, 10", "true, 0, 10"})
    void adoptionDoesNotUnseatTheCandidateOfThisNode(boolean isCandidateLost, long millis, long term) {
        start(QuorumRule.WHEEL, 1, 2, 3);
        node.receiveAndWrite(2, new RaftMessage.Vote(9, 3, 2, true));
        node.run(new RaftInput.Suspect(id(2), isCandidateLost));
        node.advance(millis * MILLI);

        loadEntryThree();

        assertEquals(term, node.view().term());
    }

    @Test
    void stopsIfItsLeaderLacksCommittedEntries() {
        start(QuorumRule.WHEEL, 1, 2);
        node.receiveAndWrite(2, new RaftMessage.Append(9, 1, 0, 0, 0, List.of()));

        read(head(9, 2, 9, 2), false);

        assertEquals(RaftRole.HALTED, node.view().role());
    }

    @ParameterizedTest
    @CsvSource({"2, false, false, 0", "2, true, false, 2000", "2, true, true, 0", "1, false, false, 2000"})
    void voterThatMayHaveALongerLogGoesFirst(long lastIndex, boolean isReachable, boolean isLost, long millis) {
        start(QuorumRule.WHEEL, 1, 2);
        node.run(
                new RaftInput.Reachable(isReachable ? List.of(id(2)) : List.of()),
                new RaftInput.Suspect(id(2), isLost));
        long begin = node.now();

        List<RaftEffect> effects = read(head(2, lastIndex, lastIndex, 1), true);
        while (writes(effects).isEmpty() && node.now() < 5_000 * MILLI) {
            effects = pass(100);
        }

        assertEquals(millis * MILLI, node.now() - begin);
    }

    @Test
    void databaseThatHasForgottenItsVotesReplacesNoVoter() {
        start(QuorumRule.WHEEL, 1, 2);
        node.run(new RaftInput.Suspect(id(2), true));

        assertEquals(List.of(), writes(read(DatabaseVoterTest.blank(), true)));
        assertEquals(List.of(), writes(pass(10_000)));
    }

    @ParameterizedTest
    @CsvSource({"2, false, 1", "3, false, 0", "3, true, 1"})
    void halfOfTheVotersNeedNotWaitForTheSilenceOfTheDatabase(int voters, boolean hasSupport, int writes) {
        start(QuorumRule.WHEEL, IntStream.rangeClosed(1, voters).toArray());
        read(SAME, false);
        node.receiveAndWrite(2, new RaftMessage.Append(2, 1, 2, 2, 2, List.of()));
        node.run(new RaftInput.Suspect(id(2), true));

        List<RaftEffect> effects = new ArrayList<>(pass(70));
        effects.addAll(node.receiveAndWrite(3, new RaftMessage.PreVoteReply(2, 1, hasSupport)));

        assertEquals(writes, writes(effects).size());
    }

    @Test
    void transferWinsWithTheVoteOfTheDatabase() {
        receiveTransfer(QuorumRule.WHEEL);

        pass(1_500);
        assertEquals(RaftRole.CANDIDATE, node.view().role());
        node.run(APPLIED);

        assertEquals(RaftRole.LEADER, node.view().role());
    }

    @Test
    void transferWinsIfABusyNodeProcessesTheVoteOfTheDatabaseLate() {
        receiveTransfer(QuorumRule.DATABASE);

        node.advance(1_500 * MILLI);
        node.run(APPLIED, new RaftInput.Tick());

        assertEquals(
                List.of(RaftRole.LEADER, 50L),
                List.of(node.view().role(), node.view().term()));
    }

    /** The first write usually conflicts, because the old leader has written since this node last read the head. */
    @ParameterizedTest
    @CsvSource({"DATABASE", "WHEEL"})
    void transferWaitsWhileTheHeadIsReadAgain(QuorumRule rule) {
        receiveTransfer(rule);
        node.run(CONFLICT);

        pass(400);
        node.advance(400 * MILLI);
        assertEquals(1, writes(read(SAME, false)).size());
        node.run(APPLIED);

        assertEquals(
                List.of(RaftRole.LEADER, 50L),
                List.of(node.view().role(), node.view().term()));
    }

    @ParameterizedTest
    @CsvSource({"999, CANDIDATE", "1000, PRE_CANDIDATE"})
    void transferWaitsForTheHeadAtMostAnElectionTimeout(long millis, RaftRole expected) {
        receiveTransfer(QuorumRule.WHEEL);
        node.run(CONFLICT);

        pass(500);
        pass(millis - 500);

        assertEquals(expected, node.view().role());
    }

    @ParameterizedTest
    @MethodSource("headsThatDenyTheVote")
    void transferDoesNotWaitForADatabaseThatCannotVote(Optional<LogHead> head) {
        receiveTransfer(QuorumRule.WHEEL);
        node.run(CONFLICT);
        node.run(new RaftInput.DatabaseRead(head, false, 0));

        pass(200);

        assertEquals(RaftRole.PRE_CANDIDATE, node.view().role());
    }

    /** A failed read, a longer log, and a vote for another node. */
    static List<Optional<LogHead>> headsThatDenyTheVote() {
        return List.of(Optional.empty(), Optional.of(LONGER), Optional.of(head(50, 2, 2, 2)));
    }

    @Test
    void allVotersCommitNothingWithoutTheDatabase() {
        lead(QuorumRule.WHEEL, 1, 2);
        node.run(new RaftInput.Propose(1, Bytes.EMPTY));
        assertTrue(node.machine().awaitsMessages());
        node.receiveAndWrite(2, new RaftMessage.AppendReply(50, 1, 4));
        assertFalse(node.machine().awaitsMessages());

        pass(300);
        assertEquals(
                List.of(3L, false),
                List.of(node.view().commit(), node.view().database().isNeeded()));
        pass(200);
        assertEquals(
                List.of(3L, true, 4L),
                List.of(
                        node.view().commit(),
                        node.view().database().isNeeded(),
                        node.view().database().storedByVoters()));
        assertEquals(
                List.of(1L, 0L, OptionalLong.of(4), OptionalLong.empty()),
                List.of(
                        node.view().countCopies(4, id(1)),
                        node.view().countCopies(5, id(3)),
                        node.view().position(id(2)),
                        node.view().position(id(3))));

        pass(500);
        assertEquals(List.of(), node.view().database().silentVoters());
        pass(1);
        assertEquals(List.of(id(2)), node.view().database().silentVoters());
    }

    /** The write of the head was sent at 500 ms, and is answered much later. */
    @ParameterizedTest
    @CsvSource({"0, 12499, true", "0, 12500, false", "3000, 14999, true", "3000, 15000, false"})
    void votersConfirmWithoutTheDatabaseOnlyWhileNoEpochCanBegin(long rowMillis, long millis, boolean confirms) {
        lead(QuorumRule.WHEEL, 1, 2);
        node.run(new RaftInput.Propose(1, Bytes.EMPTY));
        node.advance(4_000 * MILLI);
        node.run(APPLIED, new RaftInput.EpochGuard(12_000 * MILLI, rowMillis * MILLI));
        node.run(new RaftInput.Propose(2, Bytes.EMPTY), new RaftInput.Read(3, true));
        node.run(new RaftInput.DatabaseWritten(LogWrite.Result.UNKNOWN));
        node.advance(millis * MILLI - node.now());

        List<RaftEffect> effects = node.receiveAndWrite(2, new RaftMessage.AppendReply(50, 2, 5));

        assertEquals(
                confirms ? 1 : 0, effects(effects, RaftEffect.ReadReady.class).size());
        assertEquals(confirms ? 5 : 0, node.view().database().storedByVoters());
        pass(1_999);
        assertEquals(RaftRole.LEADER, node.view().role());
        pass(2);
        assertEquals(RaftRole.FOLLOWER, node.view().role());
    }

    @Test
    void allVotersElectNobodyWithoutTheDatabase() {
        start(QuorumRule.WHEEL, 1, 2);
        node.receiveAndWrite(2, new RaftMessage.Append(2, 1, 2, 2, 2, List.of()));
        node.receiveAndWrite(2, new RaftMessage.TimeoutNow(2));

        node.receiveAndWrite(2, new RaftMessage.VoteReply(50, true));

        assertEquals(RaftRole.CANDIDATE, node.view().role());
    }

    @ParameterizedTest
    @CsvSource({"APPLIED, LEADER, 50", "CONFLICT, FOLLOWER, 2"})
    void voterDeposesALeaderWithoutTheDatabaseOnlyOnceItHasTheVote(LogWrite.Result result, RaftRole role, long term) {
        start(QuorumRule.WHEEL, 1, 2, 3);
        read(SAME, false);
        node.receiveAndWrite(2, new RaftMessage.Append(2, 1, 2, 2, 2, List.of()));

        assertEquals(1, writes(node.run(new RaftInput.LeaderLostDatabase())).size());
        node.run(new RaftInput.DatabaseWritten(result));

        assertEquals(
                List.of(role, term), List.of(node.view().role(), node.view().term()));
    }

    @Test
    void renewalIsAcceptedWhenTheLogIsFull() {
        lead(QuorumRule.WHEEL, 1, 2);
        node.run(LongStream.range(0, 1_000)
                .mapToObj(token -> new RaftInput.Propose(token, Bytes.EMPTY))
                .toArray(RaftInput[]::new));

        List<RaftEffect> effects =
                node.run(new RaftInput.Propose(-1, Bytes.EMPTY), new RaftInput.Propose(-2, Bytes.EMPTY, true));

        assertEquals(
                List.of(-2L),
                effects(effects, RaftEffect.Accepted.class).stream()
                        .map(RaftEffect.Accepted::token)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "WHEEL, DATABASE, 0, true",
        "WHEEL, DATABASE, 101, false",
        "WHEEL, MAJORITY, 101, true",
        "DATABASE, WHEEL, 101, true"
    })
    void reliesMoreOnTheDatabaseOnlyWhileItAnswers(QuorumRule from, QuorumRule to, long millis, boolean isAccepted) {
        lead(from, 1, 2);
        pass(millis);

        node.run(new RaftInput.ChangeVoters(1, SimCluster.idsOf(1, 2), to));

        assertEquals(isAccepted, node.view().membership().has(to));
        assertEquals(!isAccepted, node.view().isSettled());
        assertTrue(
                node.view().membership().has(from) && !node.view().membership().isOpen());
    }

    private void start(QuorumRule rule, int... voters) {
        node = new OneMachine(
                1,
                new RecoveredState(
                        new HardState(2, Optional.empty()),
                        2,
                        new SnapshotMeta(1, 1, Membership.of(SimCluster.idsOf(voters), rule)),
                        Bytes.EMPTY,
                        List.of(command(2, 2))));
        node.advance(500 * MILLI);
        node.run(new RaftInput.DatabaseUse(true, true, false, false, 50), new RaftInput.EpochGuard(12_000 * MILLI, 0));
    }

    private void receiveTransfer(QuorumRule rule) {
        start(rule, 1, 2, 3);
        read(SAME, false);
        node.receiveAndWrite(2, new RaftMessage.Append(2, 1, 2, 2, 2, List.of()));
        node.receiveAndWrite(2, new RaftMessage.TimeoutNow(2));
    }

    private void loadEntryThree() {
        var snapshot = new SnapshotMeta(3, 2, node.view().membership());
        node.run(new RaftInput.DatabaseLoaded(
                LONGER, new RecoveredState(HardState.INITIAL, 3, snapshot, Bytes.EMPTY, List.of())));
    }

    private void lead(QuorumRule rule, int... voters) {
        start(rule, voters);
        read(SAME, true);
        node.run(APPLIED);
        node.run(APPLIED);
    }

    private List<RaftEffect> read(LogHead head, boolean isAbandoned) {
        return node.run(new RaftInput.DatabaseRead(Optional.of(head), isAbandoned, 0), new RaftInput.Tick());
    }

    private List<RaftEffect> pass(long millis) {
        node.advance(millis * MILLI);
        return node.run(new RaftInput.Tick());
    }

    private static List<RaftEffect.WriteDatabase> writes(List<RaftEffect> all) {
        return effects(all, RaftEffect.WriteDatabase.class);
    }
}
