package io.arewealive.core.consensus.raft;

import static io.arewealive.core.consensus.raft.OneMachine.command;
import static io.arewealive.core.consensus.raft.OneMachine.effects;
import static io.arewealive.core.consensus.raft.OneMachine.id;
import static io.arewealive.core.consensus.raft.OneMachine.sent;
import static io.arewealive.core.consensus.raft.OneMachine.voter;
import static io.arewealive.core.consensus.raft.SimCluster.MILLI;
import static io.arewealive.core.consensus.raft.SimCluster.idsOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObserverTest {

    @Test
    void newObserverReplicatesTheLogAndKnowsTheLeader() {
        var cluster = new SimCluster(1, SimCluster.Behavior.steady(10)).start(5, 3);
        SimNode leader = cluster.settle();

        cluster.write(25);
        cluster.settle();

        RaftView view = cluster.node(4).view();
        assertEquals(RaftRole.OBSERVER, view.role());
        assertEquals(Optional.of(id(leader.number)), view.leader());
        assertTrue(view.quorum());
        assertTrue(leader.view().position(id(4)).orElseThrow() >= 25);
    }

    @Test
    void observerReceivesCommittedEntriesWithoutPollDelay() {
        var cluster = new SimCluster(2, SimCluster.Behavior.steady(0)).start(4, 3);
        cluster.settle();
        cluster.write(1);
        cluster.settle();
        long begin = cluster.now();

        cluster.write(1);
        cluster.runUntil(
                "the observer is up to date",
                1_000 * MILLI,
                () -> cluster.node(3).applied() == cluster.oracle.committed());

        assertTrue(cluster.now() - begin <= 40 * MILLI);
    }

    @Test
    void replacesSilentUpstreamWithinOneSecond() {
        var cluster = new SimCluster(3, SimCluster.Behavior.steady(0).blind()).start(4, 3);
        SimNode leader = cluster.settle();
        SimNode observer = cluster.node(3);
        for (int i = 0; i < 3; i++) {
            if (i != leader.number) {
                cluster.network.cut(3, i);
                cluster.network.cut(i, 3);
            }
        }
        cluster.runFor(2_000 * MILLI);
        cluster.network.heal();
        cluster.network.cut(3, leader.number);
        cluster.network.cut(leader.number, 3);
        long begin = cluster.now();

        cluster.write(1);
        cluster.runUntil(
                "the observer is up to date", 5_000 * MILLI, () -> observer.applied() == cluster.oracle.committed());

        assertTrue(cluster.now() - begin <= 1_000 * MILLI, (cluster.now() - begin) / MILLI + " ms");
    }

    @Test
    void replacesUpstreamAtOnceAfterFailureDetection() {
        var observer = new OneMachine(3, voter(0, 1, 2));
        var requested = observer.run(new RaftInput.Reachable(List.of(id(0), id(1), id(2))));
        var first = upstream(requested);

        var again = observer.run(new RaftInput.Suspect(first, true));

        assertFalse(upstream(again).equals(first));
    }

    @Test
    void observerWithoutVotersPullsFromAnotherObserver() {
        var cluster = new SimCluster(4, SimCluster.Behavior.steady(5)).start(5, 3);
        cluster.settle();
        for (int i = 0; i < 3; i++) {
            cluster.network.cut(4, i);
            cluster.network.cut(i, 4);
        }

        cluster.write(20);

        cluster.runUntil(
                "the observer is up to date",
                3_000 * MILLI,
                () -> cluster.node(4).applied() == cluster.oracle.committed());
        assertTrue(cluster.node(4).view().quorum());
    }

    @Test
    void isolatedObserversReportNoQuorum() {
        var cluster = new SimCluster(5, SimCluster.Behavior.steady(0)).start(5, 3);
        cluster.settle();
        for (int observer = 3; observer < 5; observer++) {
            for (int i = 0; i < 3; i++) {
                cluster.network.cut(observer, i);
                cluster.network.cut(i, observer);
            }
        }

        cluster.runFor(4_000 * MILLI);

        assertFalse(cluster.node(3).view().quorum());
        assertFalse(cluster.node(4).view().quorum());
    }

    @Test
    void observerWithLaterTermDoesNotAffectTheLeader() {
        var leader = new OneMachine(0, voter(0)).becomeLeader();
        long term = leader.view().term();

        leader.receiveAndWrite(3, new RaftMessage.Pull(99, 1, 2, 2, 0, 0));
        leader.receiveAndWrite(3, new RaftMessage.Position(99, 2));
        leader.receiveAndWrite(3, new RaftMessage.AppendReply(99, 1, 2));
        leader.receiveAndWrite(3, new RaftMessage.AppendRefused(99, 1, 2, 2));
        leader.receiveAndWrite(3, new RaftMessage.VoteReply(99, false));
        leader.receiveAndWrite(3, new RaftMessage.PreVoteReply(99, 1, false));
        leader.receiveAndWrite(3, new RaftMessage.PreVote(99, 1, 99, 99));
        leader.receiveAndWrite(3, new RaftMessage.SnapshotReply(99, 1, 1, true));

        assertEquals(term, leader.view().term());
        assertEquals(RaftRole.LEADER, leader.view().role());
    }

    @Test
    void nodeWithoutVotersWaitsAndKeepsItsTerm() {
        var blank = new OneMachine(0, RecoveredState.empty());
        blank.run(new RaftInput.Reachable(List.of(id(1), id(2))));
        int steps = 0;
        long end = 120_000 * MILLI;
        while (blank.machine().deadlineNanos() < end) {
            blank.timeOut();
            steps++;
        }

        assertEquals(0, blank.view().term());
        assertEquals(RaftRole.OBSERVER, blank.view().role());
        assertTrue(steps < 400, steps + " steps in two minutes");
    }

    @Test
    void nodesWithoutVotersElectNoLeader() {
        var cluster = new SimCluster(6, SimCluster.Behavior.steady(0)).start(3, 0);

        cluster.runFor(120_000 * MILLI);

        assertEquals(Optional.empty(), cluster.leader());
        cluster.nodes.forEach(node -> {
            assertTrue(node.view().term() <= 1);
            assertTrue(node.steps() < 20_000, node.steps() + " steps in two minutes");
        });
    }

    @Test
    void demotedVoterPullsAndDropsUncommittedEntries() {
        var entries = List.of(command(2, 2), command(3, 2));
        var node = new OneMachine(3, voter(new HardState(2, Optional.empty()), entries, 0, 1, 2));
        var requested = node.run(new RaftInput.Reachable(List.of(id(0))));
        var pull = sent(requested, RaftMessage.Pull.class).get(0);
        assertEquals(1, pull.position());

        node.receiveAndWrite(
                0, new RaftMessage.PullReply(3, pull.id(), Optional.of(id(0)), 0, 1, 1, 2, List.of(command(2, 3))));

        assertEquals(2, node.view().lastIndex());
        assertEquals(2, node.view().applied());
        assertEquals(3, node.view().term());
    }

    @Test
    void observerBecomesVoterWithTheMembershipEntry() {
        var node = new OneMachine(3, voter(0, 1, 2));
        var requested = node.run(new RaftInput.Reachable(List.of(id(0))));
        var pull = sent(requested, RaftMessage.Pull.class).get(0);
        var change = new Entry(2, 2, Entry.Kind.MEMBERSHIP, RaftCodec.encode(Membership.of(idsOf(0, 1, 2, 3))));

        node.receiveAndWrite(
                0, new RaftMessage.PullReply(2, pull.id(), Optional.of(id(0)), 0, 1, 1, 2, List.of(change)));

        assertEquals(RaftRole.FOLLOWER, node.view().role());
    }

    /** When many nodes join at the same time, those without a leader must not poll each other without a pause. */
    @Test
    void leavesUpstreamWithoutLeaderWithIncreasingPauses() {
        var node = new OneMachine(3, RecoveredState.empty());
        List<RaftEffect> requested = node.run(new RaftInput.Reachable(List.of(id(0), id(1), id(2))));
        List<Long> pauses = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            RaftMessage.Pull pull = sent(requested, RaftMessage.Pull.class).get(0);
            node.receive(
                    number(upstream(requested)),
                    new RaftMessage.PullReply(0, pull.id(), Optional.empty(), -1, 0, 0, 0, List.of()));
            long before = node.now();
            requested = node.timeOut();
            pauses.add(node.now() - before);
        }

        long heartbeat = OneMachine.TIMING.heartbeat().toNanos();
        assertTrue(pauses.get(0) <= heartbeat / 3, () -> "pauses " + pauses);
        assertEquals(heartbeat, pauses.get(49));
        assertEquals(pauses.stream().sorted().toList(), pauses);
    }

    @Test
    void pullReportsTheDurableIndex() {
        var node = new OneMachine(3, voter(0, 1, 2));
        var requested = node.run(new RaftInput.Reachable(List.of(id(0))));
        long first = sent(requested, RaftMessage.Pull.class).get(0).id();

        var before = node.receive(
                0, new RaftMessage.PullReply(2, first, Optional.of(id(0)), 0, 1, 1, 2, List.of(command(2, 2))));
        var after = node.completeWrites();

        assertEquals(List.of(), sent(before, RaftMessage.Pull.class));
        assertEquals(2, sent(after, RaftMessage.Pull.class).get(0).durable());
    }

    @Test
    void observerPullsSnapshotInChunks() {
        var node = new OneMachine(3, RecoveredState.empty());
        node.run(new RaftInput.Reachable(List.of(id(0))));
        var meta = new SnapshotMeta(10, 2, Membership.of(idsOf(0)));

        var first = node.receiveAndWrite(
                0, new RaftMessage.SnapshotChunk(2, meta, 0, 2, io.arewealive.core.base.wire.Bytes.owning(new byte[] {1
                })));
        var second = node.receiveAndWrite(
                0, new RaftMessage.SnapshotChunk(2, meta, 1, 2, io.arewealive.core.base.wire.Bytes.owning(new byte[] {2
                })));

        assertEquals(10, sent(first, RaftMessage.Pull.class).get(0).snapshotIndex());
        assertEquals(1, sent(first, RaftMessage.Pull.class).get(0).snapshotOffset());
        assertEquals(1, effects(second, RaftEffect.Restore.class).size());
        assertEquals(10, sent(second, RaftMessage.Pull.class).get(0).position());
    }

    private static int number(io.arewealive.node.NodeId node) {
        return IntStream.range(0, 3).filter(i -> id(i).equals(node)).findFirst().orElseThrow();
    }

    private static io.arewealive.node.NodeId upstream(List<RaftEffect> effects) {
        return effects(effects, RaftEffect.Send.class).stream()
                .filter(send -> send.message() instanceof RaftMessage.Pull)
                .map(RaftEffect.Send::to)
                .findFirst()
                .orElseThrow();
    }
}
