package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.command;
import static io.arewealive.core.consensus.raft.OneMachine.sent;
import static io.arewealive.core.consensus.raft.OneMachine.voter;
import static io.arewealive.core.consensus.raft.SimCluster.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Voters that lose their leader at the same moment. */
class SplitVoteTest {

    private static final int SEEDS = 200;
    private static final RaftMessage.PreVote PRE_VOTE = new RaftMessage.PreVote(1, 1, 1, 1);
    private static final RaftMessage.PreVoteReply GRANTED = new RaftMessage.PreVoteReply(1, 1, true);

    /** Delays of 10 ms are usual on a busy host, and are of the same order as the jitter. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"3, 2, 2", "3, 10, 8", "3, 15, 10", "5, 2, 2", "5, 10, 8"})
    void nextTermAlmostAlwaysHasLeader(int voters, int delayMillis, int maxPercent) {
        long wasted = IntStream.range(0, SEEDS)
                .filter(seed -> termsUntilNewLeader(seed, voters, delayMillis * MILLI) > 1)
                .count();

        assertTrue(wasted <= SEEDS * maxPercent / 100, wasted + " of " + SEEDS + " elections needed several terms");
    }

    private static long termsUntilNewLeader(int seed, int voters, long delayNanos) {
        var behavior = new SimCluster.Behavior(
                OneMachine.TIMING, delayNanos, 0, 0, true, false, delayNanos / 2, 0, 0, 10 * MILLI, false);
        var cluster = new SimCluster(seed, behavior).start(voters, voters);
        SimNode old = cluster.settle();
        long term = old.view().term();
        old.crash();
        cluster.runUntil("a new leader", 10_000 * MILLI, () -> cluster.leader().isPresent());
        return cluster.leader().orElseThrow().view().term() - term;
    }

    @ParameterizedTest
    @CsvSource({"0, 1, CANDIDATE", "1, 0, PRE_CANDIDATE"})
    void smallerIdCampaignsIfPreVotesCross(int self, int rival, RaftRole role) {
        var node = new OneMachine(self, voter(0, 1, 2));
        node.timeOut();

        var effects = node.receive(rival, PRE_VOTE);
        node.receive(rival, GRANTED);

        assertEquals(List.of(GRANTED), sent(effects, RaftMessage.PreVoteReply.class));
        assertEquals(role, node.view().role());
    }

    @Test
    void givesWayToLongerLogWhateverItsId() {
        var node = new OneMachine(0, voter(0, 1, 2));
        node.timeOut();

        node.receive(1, new RaftMessage.PreVote(1, 1, 2, 1));
        node.receive(2, GRANTED);

        assertEquals(RaftRole.PRE_CANDIDATE, node.view().role());
    }

    @Test
    void doesNotGiveWayToShorterLog() {
        var node = new OneMachine(1, voter(new HardState(1, Optional.empty()), List.of(command(2, 1)), 0, 1, 2));
        node.timeOut();

        node.receive(0, PRE_VOTE);
        node.receive(0, GRANTED);

        assertEquals(RaftRole.CANDIDATE, node.view().role());
    }

    @Test
    void campaignsInNextRoundIfRivalDoesNot() {
        var node = new OneMachine(1, voter(0, 1, 2));
        node.timeOut();
        node.receive(0, PRE_VOTE);

        RaftMessage.PreVote next =
                sent(node.timeOut(), RaftMessage.PreVote.class).get(0);
        node.receive(2, new RaftMessage.PreVoteReply(1, next.attempt(), true));

        assertEquals(RaftRole.CANDIDATE, node.view().role());
    }

    @Test
    void waitsForCandidateThatItHasAgreedTo() {
        var node = new OneMachine(0, voter(0, 1, 2));
        node.advance(node.machine().deadlineNanos() - 1);

        node.receive(1, PRE_VOTE);

        assertEquals(
                node.now() + OneMachine.TIMING.jitterMax().toNanos(),
                node.machine().deadlineNanos());
    }
}
