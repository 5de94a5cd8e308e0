package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.command;
import static io.arewealive.core.consensus.raft.OneMachine.effects;
import static io.arewealive.core.consensus.raft.OneMachine.id;
import static io.arewealive.core.consensus.raft.OneMachine.sent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What voter 1 must have on its disk before it acts. */
@Tag("R2")
class StoredPromisesTest {
    private static final RaftMessage SNAPSHOT = new RaftMessage.SnapshotChunk(
            1, new SnapshotMeta(9, 1, Membership.of(SimCluster.idsOf(1, 2))), 0, 0, Bytes.EMPTY);

    private final OneMachine node = new OneMachine(1, OneMachine.voter(1, 2));

    @Test
    void newTermPrecedesTheReplyToItsLeader() {
        assertStoredFirst(
                new HardState(5, Optional.empty()), node.receive(2, new RaftMessage.Append(5, 1, 1, 1, 1, List.of())));
    }

    @Test
    void ownVotePrecedesTheRequestsForOthers() {
        node.timeOut();

        assertStoredFirst(
                new HardState(2, Optional.of(id(1))), node.receive(2, new RaftMessage.PreVoteReply(1, 1, true)));
    }

    @Test
    void snapshotIsUsedAndConfirmedOnlyWhenItsOwnWriteIsComplete() {
        node.receive(2, new RaftMessage.Append(1, 1, 1, 1, 1, List.of(command(2, 1))));
        node.receive(2, SNAPSHOT);

        assertEquals(List.of(), sent(node.step(new RaftInput.Persisted(1)), RaftMessage.SnapshotReply.class));
        assertEquals(1, node.view().applied());
        assertEquals(
                1, sent(node.completeWrites(), RaftMessage.SnapshotReply.class).size());
    }

    @Test
    void snapshotOfTheOtherNodeEndsTheRightToDecideAlone() {
        node.run(new RaftInput.Alone(id(2), 0));
        assertTrue(node.view().isAlone());

        node.receiveAndWrite(2, SNAPSHOT);

        assertEquals(
                List.of(false, 1L), List.of(node.view().isAlone(), node.view().remoteUpdates()));
    }

    @ParameterizedTest
    @CsvSource({"2, 3, true", "3, 3, false"})
    void restartKeepsTheVoteAndIsNeverInAnEarlierTermThanItsLog(long storedTerm, long lastTerm, boolean grants) {
        var restarted = new OneMachine(
                1,
                OneMachine.voter(
                        new HardState(storedTerm, Optional.of(id(3))), List.of(command(2, lastTerm)), 1, 2, 3));

        assertEquals(lastTerm, restarted.view().term());
        assertEquals(
                List.of(new RaftMessage.VoteReply(3, grants)),
                sent(restarted.receiveAndWrite(2, new RaftMessage.Vote(3, 2, 3, false)), RaftMessage.VoteReply.class));
    }

    private void assertStoredFirst(HardState expected, List<RaftEffect> effects) {
        assertEquals(
                Optional.of(expected),
                effects(effects, RaftEffect.Persist.class).get(0).hardState());
        assertEquals(List.of(), effects(effects, RaftEffect.Send.class));
        assertEquals(1, effects(node.completeWrites(), RaftEffect.Send.class).size());
    }
}
