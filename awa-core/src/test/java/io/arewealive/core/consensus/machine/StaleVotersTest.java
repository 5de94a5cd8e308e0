package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.storage.log.MemoryDisk;
import io.arewealive.kv.Reading;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter is restarted with an older copy of its data directory. */
@Tag("R13")
class StaleVotersTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LocalCluster cluster = new LocalCluster(1);
    private final int leader = 1;

    @Test
    void outdatedVoterIsRejectedAndCannotStartAgain() {
        startThree();
        MemoryDisk copy = copyOf(3);
        add(10, 20);

        restoreCopy(3, copy, cluster.host(3).starts);
        cluster.run(TIMEOUT);

        assertRefused(3, "its log ends at index");
        assertInstanceOf(Done.class, cluster.client.editAndWait(leader, new TableEdit.Add(node(90))));
    }

    @Test
    void olderCopyIsRejectedAfterAllOthersWereRestarted() {
        startThree();
        MemoryDisk copy = copyOf(3);
        IncarnationHistory copiedStarts = cluster.host(3).starts;
        for (int i = 0; i < 3; i++) {
            restart(3);
        }
        restart(2);
        restart(1);
        cluster.settle(TIMEOUT, 1, 2, 3);

        restoreCopy(3, copy, copiedStarts);
        cluster.run(TIMEOUT);

        assertRefused(3, "");
    }

    @Test
    void newestOfThreeRestoredCopiesContinuesAfterTheAdvisedRecovery() {
        startThree();
        List<MemoryDisk> older = List.of(copyOf(2), copyOf(3));
        add(10, 5);
        cluster.run(TIMEOUT);
        List.of(1, 2, 3).forEach(cluster::kill);
        cluster.boot(cluster.host(1));
        for (int number : List.of(2, 3)) {
            restoreCopy(number, older.get(number - 2), cluster.host(number).starts);
            cluster.run(TIMEOUT);
            assertTrue(cluster.host(number).snapshot().refusal().orElseThrow().contains("first recover"));
        }

        List.of(1, 2, 3).forEach(cluster::kill);
        cluster.recover(1);
        cluster.boot(cluster.host(1));
        cluster.settle(TIMEOUT, 1);
        assertHas(1, 10, 5);
    }

    @Test
    void outdatedVoterFormsNoQuorumWithLaggingVoter() {
        startThree();
        MemoryDisk copy = copyOf(3);
        cluster.network.cut(1, 2);
        cluster.run(Duration.ofSeconds(1));
        add(10, 5);
        cluster.kill(1);
        cluster.kill(3);
        cluster.network.heal();

        restoreCopy(3, copy, cluster.host(3).starts);
        cluster.run(Duration.ofSeconds(20));
        assertFalse(cluster.host(2).snapshot().status().quorum(), cluster::describe);
        assertRefused(3, "its log ends at index");
        cluster.boot(cluster.host(1));

        cluster.settle(Duration.ofSeconds(20), 1, 2);
        assertHas(2, 10, 5);
    }

    /**
     * The second voter returns while only an older copy of the third one is running, and does not know what the other two committed in its
     * absence.
     *
     * <p>The copy is made while the third voter is down, or some time after its start. After that, the third voter is restarted several
     * times, and so is the copy before any other node hears from it.
     */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void losesNoEditDespiteRestartsSinceTheCopy(int starts) {
        for (int copiedAfterMillis : new int[] {-1, 0, 21, 150, 1_501}) {
            if (starts > 0 || copiedAfterMillis >= 0) {
                new StaleVotersTest()
                        .copyThenRestartThirdVoter(
                                starts, copiedAfterMillis, copiedAfterMillis % 2 == 0 ? 1 : 1 + starts);
            }
        }
    }

    private void copyThenRestartThirdVoter(int starts, int copiedAfterMillis, int startsOfCopy) {
        startThree();
        cluster.kill(3);
        if (copiedAfterMillis >= 0) {
            restartQuickly(3);
            cluster.run(Duration.ofMillis(copiedAfterMillis));
        }
        MemoryDisk copy = copyOf(3);
        IncarnationHistory copiedStarts = cluster.host(3).starts;
        for (int i = 0; i < starts; i++) {
            restartQuickly(3);
        }
        cluster.settle(TIMEOUT, 1, 2, 3);
        add(10, 1);
        cluster.run(Duration.ofSeconds(1));
        cluster.kill(2);
        add(11, 5);
        cluster.kill(1);

        restoreCopy(3, copy, copiedStarts);
        for (int i = 1; i < startsOfCopy; i++) {
            restartQuickly(3);
        }
        assertNoEditIsLost(
                11,
                5,
                starts + " starts since, copied after " + copiedAfterMillis + " ms, started " + startsOfCopy
                        + " times: ");
    }

    /**
     * The copy is made while the third voter is down, and the second one crashes shortly after the third has returned.
     *
     * <p>Leaders log the new start of the third voter before any later entry. If the second voter has this record on disk, committed or
     * not, it does not mistake the copy for the third voter.
     */
    @Test
    @Tag("slow")
    void losesNoEditIfSecondVoterHasLoggedTheReturn() {
        Set<Boolean> known = new HashSet<>();
        for (int micros = 200; micros < 5_000; micros += 200) {
            known.add(new StaleVotersTest().crashAfterReturn(Duration.ofNanos(micros * 1_000L), 1, 2));
        }
        assertEquals(
                Set.of(true, false), known, "some crashes must precede the record of the return, and some follow it");
        for (int millis : new int[] {5, 20, 150, 240, 260, 500, 900, 1_100}) {
            assertTrue(
                    new StaleVotersTest().crashAfterReturn(Duration.ofMillis(millis), 1, 2), millis + " ms are enough");
        }
    }

    /** The copy is restarted alone, until it seems newer than the last start that the other nodes know. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 2, 3, 4, 10, IncarnationHistory.MAX_STARTS - 1})
    void losesNoEditDespiteRestartsOfTheCopyAlone(int startsOfCopy) {
        for (int starts = 1; starts <= 3; starts++) {
            assertTrue(new StaleVotersTest().crashAfterReturn(Duration.ofMillis(100), starts, startsOfCopy));
        }
    }

    /** The first messages to a restarted process are lost, because the channel does not know the route to it yet. */
    @Test
    void returnIsLoggedSoonAlthoughFirstMessagesAreLost() {
        startThree();
        cluster.kill(3);
        cluster.run(Duration.ofSeconds(1));
        cluster.network.cutOneWay(1, 3);
        cluster.boot(cluster.host(3));
        cluster.run(Duration.ofMillis(60));
        cluster.network.heal();
        cluster.run(Duration.ofMillis(150));
        cluster.kill(2);

        assertTrue(hasInLog(2, cluster.host(3).starts.last()));
    }

    /** Returns whether the second voter had logged the return of the third one. If so, checks that no edit is lost. */
    private boolean crashAfterReturn(Duration crashDelay, int starts, int startsOfCopy) {
        startThree();
        add(10, 1);
        cluster.kill(3);
        cluster.run(Duration.ofSeconds(1));
        MemoryDisk copy = copyOf(3);
        IncarnationHistory copiedStarts = cluster.host(3).starts;
        for (int i = 0; i < starts; i++) {
            restartQuickly(3);
        }
        cluster.run(crashDelay);
        cluster.kill(2);
        add(11, 5);
        cluster.kill(1);

        boolean known = hasInLog(2, cluster.host(3).starts.last());
        restoreCopy(3, copy, copiedStarts);
        for (int i = 1; i < startsOfCopy; i++) {
            restartQuickly(3);
        }
        if (known) {
            assertNoEditIsLost(
                    11,
                    5,
                    starts + " starts, alone after " + crashDelay + ", copy started " + startsOfCopy + " times: ");
        }
        return known;
    }

    private boolean hasInLog(int number, long start) {
        return cluster.entries(number).stream()
                .filter(entry -> entry.kind() == Entry.Kind.COMMAND)
                .map(entry -> Envelope.decode(entry.payload()).command())
                .anyMatch(command -> command instanceof Command.RecordProgress it && it.incarnation() == start);
    }

    /** Starts the second voter while only the copy of the third one is running, and then the first voter. */
    private void assertNoEditIsLost(int from, int count, String how) {
        cluster.boot(cluster.host(2));
        cluster.run(Duration.ofSeconds(3));

        assertFalse(cluster.host(2).snapshot().status().quorum(), () -> how + cluster.describe());
        assertRefused(3, "");
        cluster.boot(cluster.host(1));
        cluster.settle(TIMEOUT, 1, 2);
        assertHas(2, from, count);
    }

    /** The second voter stopped before the copy was made, so it cannot distinguish the copy from the current third voter. */
    @Test
    void nodeReportsConflictWithCopyThatWasNotDetected() {
        startThree();
        cluster.kill(2);
        cluster.run(Duration.ofSeconds(2));
        MemoryDisk copy = copyOf(3);
        IncarnationHistory copiedStarts = cluster.host(3).starts;
        add(10, 20);
        cluster.kill(1);
        restoreCopy(3, copy, copiedStarts);
        cluster.boot(cluster.host(2));
        cluster.settle(TIMEOUT, 2, 3);

        cluster.boot(cluster.host(1));
        cluster.run(TIMEOUT);

        Problem problem = cluster.host(1).snapshot().status().problems().get(0);
        assertEquals(Severity.CRITICAL, problem.severity());
        assertTrue(problem.message().contains("conflicts with entries committed on this node"), problem::message);
        assertTrue(
                cluster.host(2).snapshot().status().problems().stream()
                        .anyMatch(p -> p.severity() == Severity.CRITICAL && "n1".equals(p.subject())),
                cluster::describe);
        var reading = assertInstanceOf(Reading.NoLeader.class, cluster.client.read(1, "k", Duration.ofSeconds(2)));
        assertTrue(reading.message().contains("use another node"), reading::message);
    }

    @Test
    @Tag("slow")
    void admitsCurrentDirectoryAfterManyRestarts() {
        startThree();
        for (int i = 0; i < 10; i++) {
            add(10 + i, 1);
            restart(3);
            cluster.settle(TIMEOUT, 1, 2, 3);
        }

        assertTrue(cluster.host(3).snapshot().refusal().isEmpty());
        assertEquals(3, cluster.host(3).snapshot().status().voters().size());
    }

    /** The only start that the second voter knows is so old that the third voter no longer remembers it. */
    @Test
    void admitsCurrentDirectoryRestartedWhileOthersWereDown() {
        startThree();
        cluster.kill(2);
        for (int i = 0; i < IncarnationHistory.MAX_STARTS + 5; i++) {
            restartQuickly(3);
        }
        cluster.run(Duration.ofSeconds(2));
        add(10, 5);
        cluster.kill(1);

        cluster.boot(cluster.host(2));

        cluster.settle(TIMEOUT, 2, 3);
        assertHas(2, 10, 5);
    }

    @Test
    void admitsVoterOfVersionThatDoesNotReportItsStarts() {
        startThree();
        cluster.host(3).reportsStarts = false;
        restart(3);
        cluster.kill(2);

        add(10, 5);

        assertHas(3, 10, 5);
    }

    /** The log can report the new start of a voter before the last messages of its previous process arrive. */
    @Test
    void lateMessageOfPreviousProcessDoesNotExcludeItsSuccessor() {
        startThree();
        long previous = cluster.host(3).starts.last();
        cluster.network.cut(2, 3);
        restart(3);

        cluster.post(
                LocalCluster.id(2),
                new Input.Received(
                        LocalCluster.id(3),
                        LocalCluster.CLUSTER,
                        previous,
                        cluster.nanos(),
                        new Message.Raft(new RaftMessage.Position(1, 1))));
        cluster.run(Duration.ofMillis(100));
        cluster.network.heal();

        cluster.settle(TIMEOUT, 1, 2, 3);
        assertTrue(cluster.host(3).snapshot().refusal().isEmpty());
    }

    @Test
    @Tag("slow")
    void formerVoterReturnsAsObserverAndMayVoteAgain() {
        startThree();
        cluster.start(node(4), false);
        cluster.settle(TIMEOUT, 1, 2, 3, 4);
        MemoryDisk copy = copyOf(3);
        IncarnationHistory copiedStarts = cluster.host(3).starts;
        assertInstanceOf(Done.class, cluster.client.editAndWait(1, new TableEdit.SetVoter(LocalCluster.id(3), false)));
        add(10, 20);
        cluster.runUntil(
                TIMEOUT,
                "n4 votes",
                () -> cluster.host(1).snapshot().status().voters().contains("n4"));
        restart(3);
        cluster.settle(TIMEOUT, 1, 2, 3, 4);

        restoreCopy(3, copy, copiedStarts);
        cluster.run(TIMEOUT);
        assertTrue(cluster.host(3).snapshot().refusal().isEmpty());

        assertInstanceOf(Done.class, cluster.client.editAndWait(1, new TableEdit.SetVoter(LocalCluster.id(3), true)));
        cluster.runUntil(
                TIMEOUT,
                "n3 votes",
                () -> cluster.host(1).snapshot().status().voters().contains("n3"));
        cluster.run(TIMEOUT);
        assertTrue(cluster.host(3).snapshot().refusal().isEmpty());
    }

    private void startThree() {
        for (int number = 1; number <= 3; number++) {
            cluster.start(number, number == 1);
            cluster.settle(TIMEOUT, number);
        }
        cluster.runUntil(
                TIMEOUT,
                "three voters",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
        cluster.run(Duration.ofSeconds(2));
        assertEquals(leader, cluster.leader());
    }

    private void add(int from, int count) {
        for (int i = 0; i < count; i++) {
            Outcome outcome = cluster.client.editAndWait(leader, new TableEdit.Add(node(from + 100 * i)));
            assertInstanceOf(Done.class, outcome);
        }
        cluster.run(Duration.ofSeconds(1));
    }

    private MemoryDisk copyOf(int number) {
        return ((MemoryDisk) cluster.host(number).disk).copy();
    }

    private void assertHas(int viewer, int from, int count) {
        for (int i = 0; i < count; i++) {
            String name = "n" + (from + 100 * i);
            assertTrue(cluster.host(viewer).snapshot().table().find(name).isPresent(), () -> "lost " + name);
        }
    }

    private void restartQuickly(int number) {
        if (cluster.host(number).isUp()) {
            cluster.kill(number);
        }
        cluster.run(Duration.ofMillis(200));
        cluster.boot(cluster.host(number));
    }

    private void restart(int number) {
        cluster.kill(number);
        cluster.run(Duration.ofSeconds(1));
        cluster.boot(cluster.host(number));
        cluster.run(Duration.ofSeconds(2));
    }

    private void restoreCopy(int number, MemoryDisk copy, IncarnationHistory starts) {
        if (cluster.host(number).isUp()) {
            cluster.kill(number);
            cluster.run(Duration.ofSeconds(1));
        }
        cluster.host(number).disk = copy;
        cluster.host(number).starts = starts;
        cluster.boot(cluster.host(number));
    }

    private void assertRefused(int number, String how) {
        String why = cluster.host(number).snapshot().refusal().orElse("");
        assertTrue(why.startsWith("the data directory of n" + number + " is an older copy: " + how), why);
        assertTrue(cluster.host(number).outdated, "the data directory is marked as outdated");
    }
}
