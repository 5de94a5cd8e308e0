package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.id;
import static io.arewealive.core.consensus.raft.OneMachine.sent;
import static io.arewealive.core.consensus.raft.OneMachine.voter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An election waits for nothing that it does not need, also if the voters learn of things at different moments. */
class ElectionDelayTest {
    private static final RaftMessage.Append HEARTBEAT = new RaftMessage.Append(1, 1, 1, 1, 1, List.of());
    private static final RaftMessage.PreVote PRE_VOTE = new RaftMessage.PreVote(1, 1, 1, 1);
    private static final RaftMessage.PreVoteReply AGREED = new RaftMessage.PreVoteReply(1, 1, true);
    private static final RaftMessage.VoteReply VOTE = new RaftMessage.VoteReply(2, true);
    private static final RaftInput LEADER_LOST = new RaftInput.Suspect(id(0), true);
    private static final RaftInput LEADER_ENDED = new RaftInput.Ended(id(0));

    private static OneMachine follower(int self) {
        var node = new OneMachine(self, voter(0, 1, 2));
        node.receiveAndWrite(0, HEARTBEAT);
        return node;
    }

    /** Returns node 0 as a candidate of term 2, whose own vote is not on disk yet. */
    private static OneMachine candidate(int... voters) {
        var node = new OneMachine(0, voter(voters));
        node.timeOut();
        for (int other = 1; other <= voters.length / 2; other++) {
            node.receive(other, AGREED);
        }
        assertEquals(RaftRole.CANDIDATE, node.view().role());
        return node;
    }

    @ParameterizedTest
    @CsvSource({"1, PRE_CANDIDATE", "2, FOLLOWER"})
    void onlyTheSmallestIdAsksAtOnceWhenTheLeaderHasEnded(int self, RaftRole role) {
        OneMachine node = follower(self);

        node.step(LEADER_LOST, LEADER_ENDED, new RaftInput.Tick());

        assertEquals(role, node.view().role());
    }

    @Test
    void silentLeaderHasTimeToReturn() {
        OneMachine node = follower(1);

        node.step(LEADER_LOST, new RaftInput.Tick());

        assertEquals(RaftRole.FOLLOWER, node.view().role());
    }

    @Test
    void voterThatHasJustRefusedAgreesWhenItLosesTheLeaderAndDoesNotCompete() {
        OneMachine node = follower(1);
        node.receive(2, PRE_VOTE);

        var effects = node.step(LEADER_LOST, LEADER_ENDED, new RaftInput.Tick());

        assertEquals(List.of(AGREED), sent(effects, RaftMessage.PreVoteReply.class));
        assertEquals(RaftRole.FOLLOWER, node.view().role());
    }

    @Test
    void refusalStandsIfTheLeaderWasHeardAfterIt() {
        OneMachine node = follower(1);
        node.receive(2, PRE_VOTE);
        node.receiveAndWrite(0, HEARTBEAT);

        assertEquals(List.of(), sent(node.step(LEADER_LOST), RaftMessage.PreVoteReply.class));
    }

    @Test
    void roundBeginsWhenASlowDiskLetsTheCandidateAsk() {
        OneMachine node = candidate(0, 1, 2);
        node.advance(node.machine().deadlineNanos() - node.now());

        node.step(new RaftInput.Persisted(1), new RaftInput.Tick());

        assertEquals(RaftRole.CANDIDATE, node.view().role());
    }

    @Test
    void replyThatHasWaitedForTheLoopCountsBeforeTheEndOfItsRound() {
        var node = new OneMachine(0, voter(0, 1, 2));
        node.timeOut();
        node.advance(node.machine().deadlineNanos() - node.now());

        node.step(new RaftInput.Received(id(1), AGREED), new RaftInput.Tick());

        assertEquals(RaftRole.CANDIDATE, node.view().role());
    }

    @Test
    void votesFromBeforeAndAfterTheEndOfTheRoundWinTheTerm() {
        OneMachine node = candidate(0, 1, 2, 3, 4, 5, 6);
        node.completeWrites();
        node.receive(1, VOTE);
        node.timeOut();
        node.timeOut();

        node.receive(2, VOTE);
        assertEquals(RaftRole.PRE_CANDIDATE, node.view().role());
        node.receive(3, VOTE);

        assertEquals(RaftRole.LEADER, node.view().role());
        assertEquals(2, node.view().term());
    }

    @Test
    void lateVoteDoesNotMakeAFormerLeaderLeadItsTermAgain() {
        OneMachine node = candidate(0, 1, 2);
        node.completeWrites();
        node.timeOut();
        node.receiveAndWrite(1, VOTE);
        assertEquals(RaftRole.LEADER, node.view().role());
        while (node.view().role() != RaftRole.PRE_CANDIDATE) {
            node.timeOut();
        }

        node.receive(2, VOTE);

        assertNotEquals(RaftRole.LEADER, node.view().role());
    }
}
