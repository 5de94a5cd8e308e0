package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.command;
import static io.arewealive.core.consensus.raft.OneMachine.effects;
import static io.arewealive.core.consensus.raft.OneMachine.id;
import static io.arewealive.core.consensus.raft.OneMachine.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which replies count for node 1, the leader of term 2 among three voters, and how it hands over. Its first entry has index 2. */
@Tag("R2")
class LeaderRepliesTest {
    private static final long MILLI = 1_000_000;

    private final OneMachine node = new OneMachine(1, OneMachine.voter(1, 2, 3)).becomeLeader(2);

    @ParameterizedTest
    @CsvSource({"2, 2, 2, 2", "2, 1, 2, 1", "2, 3, 2, 1", "4, 2, 2, 1", "2, 2, 3, 1"})
    void onlyAVoterInTheSameTermConfirmsExistingEntries(int from, long term, long matched, long commit) {
        node.receiveAndWrite(from, new RaftMessage.AppendReply(term, 1, matched));

        assertEquals(commit, node.view().commit());
    }

    @ParameterizedTest
    @CsvSource({"1, true, CANDIDATE", "2, false, CANDIDATE", "2, true, LEADER", "3, true, FOLLOWER"})
    void onlyAVoteOfTheSameTermCounts(long term, boolean isGranted, RaftRole expected) {
        var candidate = new OneMachine(1, OneMachine.voter(1, 2, 3));
        candidate.timeOut();
        candidate.receiveAndWrite(3, new RaftMessage.PreVoteReply(0, 1, true));

        candidate.receiveAndWrite(2, new RaftMessage.VoteReply(term, isGranted));

        assertEquals(expected, candidate.view().role());
    }

    @Test
    void readWaitsForTheFirstCommitAndForALaterRound() {
        node.run(new RaftInput.Read(7));
        assertEquals(List.of(), effects(confirm(2, 2), RaftEffect.ReadReady.class));

        List<RaftEffect> effects = node.receiveAndWrite(3, new RaftMessage.AppendRefused(2, 2, 1, 0));

        assertEquals(List.of(new RaftEffect.ReadReady(7, 2)), effects(effects, RaftEffect.ReadReady.class));
    }

    @Test
    void pendingReadsAreLimited() {
        RaftInput[] reads =
                LongStream.rangeClosed(0, 1_000).mapToObj(RaftInput.Read::new).toArray(RaftInput[]::new);

        assertEquals(
                List.of(1_000L),
                effects(node.run(reads), RaftEffect.Dropped.class).stream()
                        .map(RaftEffect.Dropped::token)
                        .toList());
    }

    @Test
    void transferWaitsUntilTheSuccessorHasTheWholeLog() {
        assertEquals(node.now() + 100 * MILLI, node.machine().deadlineNanos());
        assertFalse(node.view().database().isNeeded());

        assertEquals(List.of(), successors(node.run(new RaftInput.Transfer(id(3)))));
        assertEquals(List.of(id(3)), successors(confirm(3, 2)));
        assertEquals(List.of(), successors(confirm(2, 2)));
    }

    @Test
    void removedLeaderTriesThreeTransfersAndThenCompletesTheChangeItself() {
        confirm(2, 2);
        List<RaftEffect> effects =
                new ArrayList<>(node.run(new RaftInput.ChangeVoters(1, SimCluster.idsOf(3), QuorumRule.MAJORITY)));
        for (int round = 0; round < 4; round++) {
            effects.addAll(confirm(3, 3));
            assertEquals(round < 3, node.view().membership().isJoint());
            effects.addAll(pass(2_000));
        }
        assertEquals(Collections.nCopies(3, id(3)), successors(effects));
        assertEquals(2, effects(effects, RaftEffect.MembershipChanged.class).size());

        assertEquals(List.of(id(3)), successors(confirm(3, 4)));
        assertEquals(RaftRole.OBSERVER, node.view().role());
    }

    @ParameterizedTest
    @CsvSource({"2, 100, false", "1, 100, true", "1, 4000, true", "1, 4001, false"})
    void removedVoterIsInformedUntilItConfirmsOrStaysSilent(long termOfReply, long millis, boolean isStillInformed) {
        confirm(2, 2);
        node.run(new RaftInput.ChangeVoters(1, SimCluster.idsOf(1), QuorumRule.MAJORITY));
        confirm(2, 3);
        assertTrue(node.view().isSettled());

        node.receiveAndWrite(3, new RaftMessage.AppendReply(termOfReply, 1, 4));

        assertEquals(
                isStillInformed,
                effects(pass(millis), RaftEffect.Send.class).stream()
                        .anyMatch(send -> send.to().equals(id(3))));
    }

    @Test
    void leaderThatBecomesIneligibleChoosesTheVoterWithTheMostEntries() {
        confirm(3, 2);

        assertEquals(List.of(id(3)), successors(node.run(new RaftInput.Ineligible(true))));
    }

    @Test
    void observerStopsAtAConflictWithCommittedEntriesAndRejectsAllRequests() {
        var observer = new OneMachine(9, OneMachine.voter(1));

        List<RaftEffect> effects = observer.run(
                new RaftInput.Received(
                        id(1), new RaftMessage.PullReply(5, 1, Optional.empty(), 0, 1, 4, 2, List.of(command(2, 5)))),
                new RaftInput.Read(1),
                new RaftInput.ChangeVoters(2, Set.of(), QuorumRule.MAJORITY));

        assertTrue(effects(effects, RaftEffect.Halted.class).get(0).reason().contains("conflicts"));
        assertEquals(2, effects(effects, RaftEffect.Dropped.class).size());
    }

    @Test
    void snapshotIsConfirmedOnlyWhenItsEntriesAreOnDisk() {
        var follower = new OneMachine(2, OneMachine.voter(1, 2, 3));
        var chunk = new RaftMessage.SnapshotChunk(
                1, new SnapshotMeta(2, 1, node.view().membership()), 0, 0, Bytes.EMPTY);
        follower.receive(1, new RaftMessage.Append(1, 1, 1, 1, 2, List.of(command(2, 1))));

        assertEquals(List.of(), sent(follower.receive(1, chunk), RaftMessage.SnapshotReply.class));
        follower.completeWrites();
        assertTrue(sent(follower.receive(1, chunk), RaftMessage.SnapshotReply.class)
                .get(0)
                .installed());
    }

    @Test
    void followerForgetsWhatItMatchedWithTheFormerLeader() {
        var follower = new OneMachine(2, OneMachine.voter(1, 2, 3));
        follower.receiveAndWrite(1, new RaftMessage.Append(2, 9, 1, 1, 1, List.of(command(2, 2))));

        List<RaftEffect> effects = follower.receiveAndWrite(3, new RaftMessage.Append(3, 1, 1, 1, 2, List.of()));

        assertEquals(List.of(new RaftMessage.AppendReply(3, 1, 1)), sent(effects, RaftMessage.AppendReply.class));
        assertEquals(1, follower.view().commit());
    }

    private List<RaftEffect> confirm(int from, long matched) {
        return node.receiveAndWrite(from, new RaftMessage.AppendReply(2, 1, matched));
    }

    private List<RaftEffect> pass(long millis) {
        node.advance(millis * MILLI);
        return node.run(new RaftInput.Tick());
    }

    private static List<NodeId> successors(List<RaftEffect> all) {
        return effects(all, RaftEffect.Send.class).stream()
                .filter(send -> send.message() instanceof RaftMessage.TimeoutNow)
                .map(RaftEffect.Send::to)
                .toList();
    }
}
