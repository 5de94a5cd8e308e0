package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.id;
import static io.arewealive.core.simulation.LocalCluster.node;
import static io.arewealive.core.simulation.LocalCluster.witness;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.command.Outcome.Refused;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import io.arewealive.node.Votes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Voters that an operator adds and removes. */
@Tag("R9")
class MembersTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LocalCluster cluster = new LocalCluster(1);
    private final List<Long> writes = new ArrayList<>();

    @Test
    void addedVoterReplacesAutomaticVoterDuringWrites() {
        startNodes(4);
        awaitVoters(1, "n1", "n2", "n3");

        write(1, 20);
        assertApplied(setVoter(2, 4, true));
        write(1, 20);

        awaitVoters(1, "n1", "n2", "n4");
        write(3, 20);
        assertAllWritten(60);
    }

    @Test
    @Tag("slow")
    void removedLeaderTransfersLeadershipAndStaysRemoved() {
        startNodes(4);
        awaitVoters(1, "n1", "n2", "n3");
        assertEquals(1, cluster.leader());

        write(2, 20);
        assertApplied(setVoter(1, 1, false));
        write(2, 20);
        awaitVoters(2, "n2", "n3", "n4");
        assertAllWritten(40);

        cluster.kill(1);
        cluster.run(Duration.ofSeconds(1));
        cluster.boot(cluster.host(1));
        cluster.settle(TIMEOUT, 1, 2, 3, 4);
        cluster.kill(2);
        cluster.run(Duration.ofSeconds(90));

        awaitVoters(3, "n2", "n3", "n4");
        assertEquals(Votes.REMOVED, member(3, "n1").votes());
        assertApplied(setVoter(3, 1, true));
        awaitVoters(3, "n1", "n3", "n4");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 13, 21, 34, 55, 89, 144, 233, 377})
    @Tag("slow")
    void crashDuringVoterChangeLeavesOldOrNewVoters(int millis) {
        startNodes(4);
        awaitVoters(1, "n1", "n2", "n3");

        cluster.client.edit(2, command(7), new TableEdit.SetVoter(id(1), false), TIMEOUT);
        cluster.run(Duration.ofMillis(millis));
        cluster.kill(1);

        assertInstanceOf(Done.class, cluster.client.editAndWait(3, new TableEdit.Add(node(9))));
        Set<String> voters = voters(3);
        assertTrue(
                voters.equals(Set.of("n1", "n2", "n3")) || voters.equals(Set.of("n2", "n3", "n4")), voters::toString);
        cluster.boot(cluster.host(1));
        cluster.settle(TIMEOUT, 1, 2, 3, 4);
        assertApplied(setVoter(3, 1, false));
        awaitVoters(3, "n2", "n3", "n4");
    }

    @Test
    void removalOfOneVoterOfThreeLeavesOneUntilItIsAdded() {
        startNodes(3);
        awaitVoters(1, "n1", "n2", "n3");

        assertApplied(setVoter(1, 3, false));
        awaitVoters(1, "n1");
        assertApplied(setVoter(1, 3, true));

        awaitVoters(1, "n1", "n2", "n3");
    }

    @Test
    void refusesImpossibleVoterChanges() {
        startNodes(2);
        cluster.start(witness(3), false);
        awaitVoters(1, "n1", "n2", "w3");

        assertRefused("the table has no node with the id", setVoter(1, 77, true));
        assertRefused("w3 is a witness", setVoter(2, 3, true));
        assertApplied(setVoter(1, 2, false));
        awaitVoters(1, "n1");
        assertRefused("the vote of n1 cannot be taken away", setVoter(2, 1, false));
        awaitVoters(1, "n1");
    }

    @Test
    @Tag("R13")
    void replacementOfRemovedNodeIsRemovedToo() {
        startNodes(4);
        awaitVoters(1, "n1", "n2", "n3");
        assertApplied(setVoter(1, 4, false));
        cluster.kill(4);
        cluster.run(Duration.ofSeconds(20));

        var replacement = new io.arewealive.node.Node(
                id(40), "n4", "127.0.0.1", 7804, node(4).lifetime(), Votes.AUTO, false, true, false);
        cluster.join(replacement, true);
        cluster.settle(TIMEOUT, 1, 2, 3, 40);

        assertEquals(Votes.REMOVED, member(1, "n4").votes());
    }

    @Test
    @Tag("R11")
    void logStatusShowsCommitIndexAndLagOfEachNode() {
        startNodes(3);
        awaitVoters(1, "n1", "n2", "n3");
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        write(1, 10);
        assertAllWritten(10);

        long token = cluster.client.request(
                2, t -> new Input.Submit(t, command(9), "operator", new Command.Noop(), TIMEOUT.toNanos()));
        cluster.runUntil(TIMEOUT, "an answer", () -> cluster.host(2).answers.containsKey(token));
        var noop = (Outcome.Done) cluster.host(2).answers.get(token);
        cluster.run(Duration.ofSeconds(1));

        LogStatus status = log(1);
        assertTrue(noop.number() > 10 && noop.number() <= status.commit());
        cluster.runUntil(TIMEOUT, "n2 has all", () -> member(1, "n2").lag().orElse(-1) == 0);
        assertTrue(member(1, "n3").lag().orElseThrow() >= 11);
    }

    @Test
    @Tag("R10")
    void writesSnapshotAfterByteLimitAndOnRequest() {
        cluster.snapshots = new NodeSetup.Snapshots(1_000_000, 100_000);
        startNodes(1);
        for (int i = 0; i < 3; i++) {
            cluster.client.writeAndWait(
                    1, new KvWrite.Set(KvKeys.requireKey("k" + i), KvValue.of(new byte[40_000]), 0));
        }
        cluster.run(Duration.ofSeconds(1));
        long index = cluster.host(1).log.orElseThrow().snapshot().orElseThrow().index();
        assertTrue(index > 1);

        cluster.client.writeAndWait(1, new KvWrite.Set("small", KvValue.of(new byte[1]), 0));
        long token = cluster.client.request(1, io.arewealive.core.consensus.step.Input.TakeSnapshot::new);
        cluster.runUntil(TIMEOUT, "an answer", () -> cluster.host(1).answers.containsKey(token));

        var taken = (io.arewealive.log.SnapshotOutcome) cluster.host(1).answers.get(token);
        assertTrue(taken.isTaken() && taken.index() > index);
        assertEquals(
                taken.index(),
                cluster.host(1).log.orElseThrow().snapshot().orElseThrow().index());
    }

    private void startNodes(int count) {
        int[] all = new int[count];
        for (int number = 1; number <= count; number++) {
            cluster.start(number, number == 1);
            all[number - 1] = number;
            cluster.settle(TIMEOUT, number);
        }
        cluster.settle(TIMEOUT, all);
    }

    /** Submits writes, 15 ms apart. */
    private void write(int number, int count) {
        for (int i = 0; i < count; i++) {
            var write = new KvWrite.Set("w" + writes.size(), KvValue.of(new byte[16]), 0);
            writes.add(cluster.client.write(number, command(1_000 + writes.size()), write, TIMEOUT));
            writers.add(number);
            cluster.run(Duration.ofMillis(15));
        }
    }

    private final List<Integer> writers = new ArrayList<>();

    private void assertAllWritten(int count) {
        assertEquals(count, writes.size());
        for (int i = 0; i < count; i++) {
            assertInstanceOf(Outcome.Done.class, cluster.client.await(writers.get(i), writes.get(i)), "write " + i);
        }
    }

    private Outcome setVoter(int node, int number, boolean votes) {
        return cluster.client.editAndWait(node, new TableEdit.SetVoter(id(number), votes));
    }

    private static CommandId command(long number) {
        return new CommandId(new UUID(3, number));
    }

    private static void assertApplied(Outcome outcome) {
        assertInstanceOf(Done.class, outcome);
    }

    private static void assertRefused(String why, Outcome outcome) {
        String message = assertInstanceOf(Refused.class, outcome).message();
        assertTrue(message.startsWith(why), message);
    }

    private LogStatus log(int viewer) {
        return cluster.host(viewer).snapshot().log().status();
    }

    private LogMember member(int viewer, String name) {
        return log(viewer).find(name).orElseThrow();
    }

    private Set<String> voters(int viewer) {
        return new TreeSet<>(log(viewer).voters());
    }

    private void awaitVoters(int viewer, String... names) {
        cluster.runUntil(
                Duration.ofSeconds(100),
                "the voters are " + List.of(names),
                () -> !log(viewer).joint() && voters(viewer).equals(Set.of(names)));
    }
}
