package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.effects;
import static io.arewealive.core.consensus.raft.OneMachine.id;
import static io.arewealive.core.consensus.raft.OneMachine.voter;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of two voters that has the right to decide without the other one. */
@Tag("C18")
class AloneTest {

    @Test
    void leaderCommitsAndReadsWithoutTheOtherVoter() {
        var leader = new OneMachine(0, voter(0, 1)).becomeLeader(1);
        List<RaftEffect> waiting = leader.run(new RaftInput.Propose(7, Bytes.EMPTY), new RaftInput.Read(8));

        List<RaftEffect> alone = leader.run(decideWithoutNode1(leader));

        assertEquals(List.of(), effects(waiting, RaftEffect.Apply.class));
        assertEquals(3, leader.view().applied());
        assertEquals(1, effects(alone, RaftEffect.ReadReady.class).size());
        assertTrue(leader.view().isAlone());
    }

    @Test
    void remainsLeaderWhileTheOtherVoterIsSilent() {
        var leader = new OneMachine(0, voter(0, 1)).becomeLeader(1);
        leader.run(decideWithoutNode1(leader));
        long term = leader.view().term();

        for (int i = 0; i < 100; i++) {
            leader.timeOut();
        }

        assertEquals(RaftRole.LEADER, leader.view().role());
        assertEquals(term, leader.view().term());
        assertTrue(leader.view().quorum());
    }

    @Test
    void followerElectsItselfImmediately() {
        var follower = new OneMachine(0, voter(0, 1));
        follower.receiveAndWrite(1, new RaftMessage.Append(2, 1, 1, 1, 1, List.of()));

        follower.run(decideWithoutNode1(follower), new RaftInput.Tick());

        assertEquals(RaftRole.LEADER, follower.view().role());
        assertEquals(3, follower.view().term());
    }

    /** The other voter may have won that term on its own. */
    @Test
    void doesNotWinTheTermOfAnElectionInProgress() {
        var candidate = new OneMachine(0, voter(0, 1));
        candidate.timeOut();
        candidate.receiveAndWrite(1, new RaftMessage.PreVoteReply(1, 1, true));
        assertEquals(RaftRole.CANDIDATE, candidate.view().role());
        long term = candidate.view().term();

        candidate.run(decideWithoutNode1(candidate), new RaftInput.Tick());

        assertEquals(RaftRole.LEADER, candidate.view().role());
        assertEquals(term + 1, candidate.view().term());
    }

    @Test
    void writesNeedBothVotersOnceTheRightHasEnded() {
        var leader = new OneMachine(0, voter(0, 1)).becomeLeader(1);
        leader.run(decideWithoutNode1(leader));

        leader.run(new RaftInput.Together());
        leader.run(new RaftInput.Propose(7, Bytes.EMPTY));

        assertEquals(2, leader.view().commit());
        assertFalse(leader.view().isAlone());
    }

    @Test
    void rightDoesNotApplyToThreeVoters() {
        var leader = new OneMachine(0, voter(0, 1, 2)).becomeLeader(1);

        leader.run(decideWithoutNode1(leader), new RaftInput.Propose(7, Bytes.EMPTY));

        assertEquals(1, leader.view().commit());
        assertFalse(leader.view().isAlone());
    }

    @Test
    void thirdVoterJoinsOnlyWithQuorumOfThree() {
        var leader = new OneMachine(0, voter(0, 1)).becomeLeader(1);
        leader.run(decideWithoutNode1(leader));
        leader.receiveAndWrite(2, new RaftMessage.Position(2, leader.view().lastIndex()));

        leader.run(new RaftInput.ChangeVoters(7, SimCluster.idsOf(0, 1, 2)));
        long before = leader.view().commit();
        leader.receiveAndWrite(
                2, new RaftMessage.AppendReply(2, 1, leader.view().lastIndex()));

        assertTrue(leader.view().membership().voters().contains(id(2)));
        assertEquals(before + 1, leader.view().commit());
        assertFalse(leader.view().membership().isJoint());
    }

    @Test
    void completesItsOwnRemovalBeforeItHandsOver() {
        var leader = new OneMachine(0, voter(0, 1)).becomeLeader(1);
        leader.run(decideWithoutNode1(leader));
        leader.receiveAndWrite(2, new RaftMessage.Position(2, leader.view().lastIndex()));

        leader.run(new RaftInput.ChangeVoters(7, SimCluster.idsOf(2)));
        leader.receiveAndWrite(
                2, new RaftMessage.AppendReply(2, 1, leader.view().lastIndex()));

        assertFalse(leader.view().membership().isJoint());
    }

    @Test
    void rightEndsWhenAnotherLeaderAppears() {
        var follower = new OneMachine(0, voter(0, 1));
        follower.run(decideWithoutNode1(follower));

        follower.receiveAndWrite(1, new RaftMessage.Append(9, 1, 1, 1, 1, List.of()));

        assertFalse(follower.view().isAlone());
    }

    @Test
    void rightIsVoidIfAnotherLeaderHasAppearedSince() {
        var follower = new OneMachine(0, voter(0, 1));
        RaftInput before = decideWithoutNode1(follower);

        follower.receiveAndWrite(1, new RaftMessage.Append(2, 1, 1, 1, 1, List.of()));
        follower.run(before);

        assertFalse(follower.view().isAlone());
    }

    private static RaftInput decideWithoutNode1(OneMachine node) {
        return new RaftInput.Alone(id(1), node.view().remoteUpdates());
    }
}
