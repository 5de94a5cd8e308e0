package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.LogCodec;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.Votes;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a container platform does to instances whose database is in the quorum, in virtual time. */
class DatabaseQuorumTest {
    private static final Duration SOON = Duration.ofSeconds(4);
    private static final Duration LONG = SimDatabase.TIMEOUT.multipliedBy(3);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase database = new SimDatabase(cluster, 1);

    DatabaseQuorumTest() {
        database.quorum = QuorumSetting.MIXED;
        cluster.useDefaultProfile(4_096);
        cluster.clockMillis = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
    }

    /** The steps start ({@code +}), stop ({@code -}) or lose ({@code !}) instances, or let time pass. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "rolling update, 3, +4 -1 +5 -2 +6 -3",
        "rolling update of one, 1, +2 -1",
        "recreate, 3, -123 +456",
        "scale from three to one, 3, -12",
        "blue-green, 2, +34 wait -12",
        "one of three lost, 3, !1",
        "one of two lost, 2, !1",
        "the only one lost, 1, !1 +2",
        "two of three lost, 3, !12 +45",
        "two lost in turn, 3, !1 wait !2 +4",
        "all lost in turn, 3, !1 wait !2 wait !3 +4",
        "the last one stops after a loss, 3, !23 -1 +4",
        "the last one stops after the loss of its leader, 3, !12 -3 +4"
    })
    void continuesSoonWithAllData(String event, int size, String steps) {
        form(size);

        for (String step : steps.split(" ", -1)) {
            int[] numbers = step.chars()
                    .filter(Character::isDigit)
                    .map(Character::getNumericValue)
                    .toArray();
            switch (step.charAt(0)) {
                case '+' -> database.start(numbers);
                case '-' -> cluster.stop(numbers);
                case '!' -> lose(numbers);
                default -> cluster.run(SOON);
            }
        }
        cluster.run(SOON);

        IntStream.rangeClosed(1, cluster.hosts.size())
                .filter(number -> cluster.host(number).isUp())
                .forEach(number -> {
                    assertTrue(status(number).quorum() && has(number, "first"), cluster::describe);
                    assertEquals(1, status(number).epoch(), event);
                });
    }

    @ParameterizedTest
    @CsvSource({"MIXED, 2", "DATABASE, 1"})
    void dataOutlastsTheCrashOfAllInstances(QuorumSetting quorum, long epoch) {
        database.quorum = quorum;
        form(3);

        lose(1, 2, 3);
        database.start(4);

        cluster.settle(epoch == 1 ? SOON : LONG, 4);
        assertTrue(has(4, "first"));
        assertEquals(epoch, status(4).epoch());
    }

    @Test
    void onlyInstanceWritesNothingWhileIdleButNoticesAnOutage() {
        form(1);
        var head = database.head();

        cluster.run(LONG);

        assertEquals(head, database.head());
        assertTrue(status(1).quorum()
                && cluster.client.read(1, "first", SOON).orElseThrow().isPresent());
        assertNotEquals(head, database.head(), "a linearizable read still needs a write");
        database.disconnect(1);
        cluster.runUntil(SOON, "no quorum", () -> !status(1).quorum());
    }

    @Test
    void newInstanceThatRegistersSlowlyDoesNotUnseatTheOnlyOne() {
        form(1);
        long term = status(1).term();
        cluster.network.cut(1, 2);
        database.hangsUntilNanos = cluster.nanos() + Duration.ofMillis(800).toNanos();
        database.start(2);
        cluster.run(Duration.ofMillis(700));
        cluster.host(1).frozen = true;
        cluster.run(Duration.ofMillis(800));
        cluster.host(1).frozen = false;

        cluster.run(LONG);

        assertEquals(term, database.head().orElseThrow().term());
    }

    @Test
    void newInstanceCountsLeasesFromItsFirstLookAtTheDatabase() {
        form(1);
        long lease = cluster.client
                .writeAndWait(1, new KvWrite.Grant(SOON))
                .orElseThrow()
                .lease();
        cluster.client
                .writeAndWait(1, new KvWrite.Set("held", KvValue.of("value"), lease))
                .orElseThrow();

        lose(1);
        database.start(2);

        cluster.run(SOON);
        assertTrue(has(2, "held"));
        cluster.run(Duration.ofMillis(400));
        assertFalse(has(2, "held"));
    }

    @Test
    void losersOfTheRaceForTheDatabaseDoNotUnseatTheWinner() {
        form(3);
        cluster.stop(1, 2, 3);
        cluster.syncNanos = 30_000_000;
        database.start(4, 5, 6);
        cluster.hosts.values().forEach(host -> host.clockMillis = -host.self.port() % 3 * 100L);
        long previous = database.head().orElseThrow().term();

        cluster.runUntil(SOON, "a vote", () -> database.head().orElseThrow().term() > previous);
        long first = database.head().orElseThrow().term();
        cluster.run(SOON);

        assertEquals(first, status(4).term());
    }

    @Test
    void copyGivesNoVoteToTheOriginal() {
        form(1);

        database.startOnCopy(2);
        cluster.run(LONG);

        assertEquals(List.of("n1"), status(1).voters());
        assertEquals(List.of("n2"), status(2).voters());
    }

    @Test
    void laterInstancesDoNotReportAnEarlierEpochAgain() {
        form(2);
        lose(1, 2);
        database.start(3);
        cluster.run(LONG);

        cluster.stop(3);
        database.start(4);
        cluster.run(SOON);

        assertTrue(cluster.host(3).logLines.toString().contains("again as epoch 2"));
        assertFalse(cluster.host(4).events.toString().contains("epoch 2 begins"));
    }

    @Test
    void successorsWithTheSameNamesAreNotRefused() {
        database.quorum = QuorumSetting.DATABASE;
        form(2);
        lose(1, 2);

        IntStream.of(1, 2)
                .forEach(number -> cluster.join(
                        new Node(
                                LocalCluster.id(number + 2),
                                "n" + number,
                                "127.0.0.1",
                                7800 + number,
                                Lifetime.EPHEMERAL,
                                Votes.AUTO,
                                false,
                                true,
                                false),
                        false));
        cluster.settle(LONG, 3, 4);

        cluster.hosts
                .values()
                .forEach(host -> assertFalse((host.logLines + " " + host.events).contains("is not let in")));
    }

    @Test
    void cleanStopsLeaveNoLostNodes() {
        form(3);

        cluster.stop(1, 2, 3);
        database.start(4, 5);
        cluster.run(SOON);

        assertEquals(List.of(), status(4).problems());
    }

    /** The successor may be in the node table before it decides on its predecessor. */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"0, 1", "0, 2", "1, 1", "5, 1", "5, 3", "30, 1", "30, 2"})
    void cleanStopOfTheOnlyInstanceIsNoLossHoweverSoonItsSuccessorJoins(int syncMillis, int successors) {
        cluster.syncNanos = syncMillis * 1_000_000L;
        int[] running = {1};
        database.start(running);
        for (int release = 1; release <= 8; release++) {
            cluster.settle(LONG, running);
            cluster.run(Duration.ofMillis(release * 40L));
            cluster.stop(running);
            running = IntStream.range(0, successors)
                    .map(each -> cluster.hosts.size() + 1 + each)
                    .toArray();
            database.start(running);
            cluster.settle(LONG, running);
            int viewer = running[0];
            cluster.runUntil(
                    SOON, "only the successors", () -> status(viewer).nodes().size() == successors);
            assertFalse(cluster.host(viewer).events.toString().contains("is offline"), cluster::describe);
        }
    }

    @Test
    void nothingIsAcknowledgedWithoutTheDatabase() {
        form(3);
        database.isUnavailable = true;

        assertFalse(write(2, "second"));
        cluster.run(SOON);
        assertProblem(2, "missing: the database");
        lose(1);
        database.isUnavailable = false;
        cluster.settle(SOON, 2, 3);
        assertTrue(write(2, "third"));
    }

    @Test
    void writeWaitsForAHangingDatabase() {
        form(2);
        database.hangsUntilNanos = cluster.nanos() + Duration.ofSeconds(3).toNanos();

        assertTrue(write(2, "second"));

        assertEquals(List.of("second"), database.storedKeys(List.of("second")));
    }

    @Test
    void singleInstanceThatIsCutOffStopsAndReturns() {
        form(1);

        database.disconnect(1);
        cluster.network.cut(1, 2);
        database.start(2);

        cluster.settle(SOON, 2);
        assertFalse(write(1, "second"));
        assertProblem(1, "missing: the database");
        cluster.network.heal();
        database.cutOff.clear();
        cluster.settle(SOON, 1, 2);
    }

    @Test
    void oneOfSeparatedInstancesWorksAndTheOthersNameTheNetwork() {
        form(3);
        long term = status(1).term();

        cluster.network.cut(1, 2);
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        cluster.run(LONG);

        assertTrue(write(1, "second"));
        assertEquals(term, status(1).term());
        assertProblem(2, "missing: a connection to them");
    }

    @Test
    void idleClusterOnlyRenewsItsRows() {
        form(3);
        var head = database.head();

        cluster.run(LONG);

        assertEquals(head, database.head());
    }

    @Test
    @Tag("slow")
    void tableStaysBounded() {
        form(2);

        IntStream.range(0, 500)
                .forEach(count -> cluster.client
                        .writeAndWait(1, new KvWrite.Set("key", KvValue.of("x".repeat(2_000)), 0))
                        .orElseThrow());

        assertTrue(database.blocks.size() < 60, "blocks: " + database.blocks.size());
    }

    /** The database loses the write, and only one of the two remaining voters has it. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    @Tag("slow")
    void voterWithLongerLogSucceedsWhenLeaderAndCommitsAreLostTogether(int behind) {
        form(3);
        var head = database.rows.get(LogCodec.HEAD);
        cluster.network.cutOneWay(1, behind);
        assertTrue(write(1, "second"));

        lose(1);
        database.rows.put(LogCodec.HEAD, head);
        cluster.run(SOON);

        assertTrue(has(2, "second") && has(3, "second"), cluster::describe);
    }

    @Test
    void tokensIncreaseWhenAPartitionedVoterTakesOverARestoredDatabase() {
        form(2);
        SimDatabase dump = database.copy();
        database.disconnect(2);
        cluster.network.cut(1, 2);
        cluster.run(SOON);
        long lost = grant(1);
        lose(1);
        database.load(dump);
        database.cutOff.clear();
        cluster.run(SOON);

        assertTrue(grant(2) > lost);
    }

    @Test
    void singleInstanceRefillsAnEmptiedDatabaseAtItsStart() {
        form(1);
        cluster.stop(1);
        database.rows.clear();
        database.blocks.clear();

        cluster.boot(cluster.host(1));
        cluster.settle(Duration.ofSeconds(1), 1);
        lose(1);
        database.start(2);

        cluster.settle(SOON, 2);
        assertTrue(has(2, "first"));
    }

    @Test
    void formerVoterNamesTheConflictWithARestoredLog() {
        database.quorum = QuorumSetting.DATABASE;
        form(1);
        var rows = Map.copyOf(database.rows);
        var blocks = Map.copyOf(database.blocks);
        database.start(2);
        cluster.run(SOON);
        IntStream.range(0, 50).forEach(number -> assertTrue(write(1, "key" + number)));
        database.disconnect(2);
        cluster.network.cut(2, 3);
        lose(1);
        database.rows.putAll(rows);
        database.blocks.putAll(blocks);
        database.start(3);
        cluster.run(SOON);

        cluster.network.heal();
        database.cutOff.clear();
        cluster.run(LONG);

        assertProblem(2, "conflicts with entries committed on this node");
    }

    @Test
    void damagedLogIsGivenUpOnlyByAnOperator() {
        form(1);
        cluster.stop(1);
        database.blocks.clear();

        database.start(2);
        cluster.run(LONG);
        assertProblem(2, "rows of the log are missing or damaged");

        database.rows.remove(LogCodec.HEAD);
        cluster.settle(LONG, 2);
    }

    @Test
    void copyDoesNotJoinWhileTheDatabaseIsDown() {
        form(2);
        database.isUnavailable = true;
        cluster.run(SOON);
        database.startOnCopy(3);
        cluster.run(SOON);

        database.isUnavailable = false;
        cluster.run(LONG);

        assertEquals(
                List.of("n1", "n2"),
                status(1).nodes().stream().map(NodeStatus::name).toList());
        assertEquals(List.of("n1", "n2"), status(1).voters());
    }

    @Test
    void nodeWithFullDiskDoesNotBlockTheNewEpoch() {
        form(3);
        cluster.fillDisk(3);
        assertTrue(write(1, "second"));
        cluster.run(LONG);

        lose(1, 2);
        database.start(4);

        cluster.settle(LONG, 4);
        assertTrue(has(4, "second"));
    }

    @Test
    @Tag("slow")
    void rollingUpdateChangesTheQuorumAndBack() {
        database.quorum = QuorumSetting.INSTANCES;
        form(3);

        for (int old = 1; old <= 6; old++) {
            database.quorum = old <= 3 ? QuorumSetting.MIXED : QuorumSetting.INSTANCES;
            database.start(old + 3);
            cluster.run(SOON);
            cluster.stop(old);
            cluster.run(SOON);

            assertTrue(write(old + 3, "key") && has(old + 3, "first"));
            assertEquals(old == 3, !database.blocks.isEmpty(), "after the stop of n" + old);
        }
    }

    @Test
    void clusterReportsAnInstanceThatReachesOnlyTheDatabase() {
        form(1);
        cluster.network.cut(1, 2);
        database.start(2);

        cluster.run(Duration.ofSeconds(70));
        assertProblem(1, "has not joined");

        cluster.network.heal();
        cluster.run(LONG);
        assertEquals(List.of(), status(1).problems());
    }

    @Test
    void leaderWithoutTheDatabaseHandsOverAsSoonAsItStops() {
        form(3);
        database.disconnect(1);
        cluster.runUntil(
                SOON, "a failed request", () -> status(1).problems().toString().contains("cannot be used"));

        assertTrue(cluster.stop(1).toMillis() < 100);

        cluster.runUntil(
                Duration.ofMillis(300),
                "a successor",
                () -> status(2).leader().filter(name -> !name.equals("n1")).isPresent());
        assertTrue(write(2, "second"));
    }

    private void form(int size) {
        for (int number = 1; number <= size; number++) {
            database.start(number);
            cluster.run(SOON);
        }
        assertTrue(write(1, "first"));
        cluster.run(SOON);
    }

    private void lose(int... numbers) {
        for (int number : numbers) {
            cluster.host(number).isOff = true;
            cluster.kill(number);
        }
    }

    private ClusterStatus status(int number) {
        return cluster.host(number).snapshot().status();
    }

    private boolean write(int number, String key) {
        return cluster.client
                .writeAndWait(number, new KvWrite.Set(key, KvValue.of("value"), 0))
                .isDone();
    }

    private long grant(int number) {
        return cluster.client
                .writeAndWait(number, new KvWrite.Grant(LONG))
                .orElseThrow()
                .lease();
    }

    private boolean has(int number, String key) {
        return cluster.host(number).snapshot().keys().view().find(key).isPresent();
    }

    private void assertProblem(int number, String text) {
        assertTrue(status(number).problems().toString().contains(text), cluster::describe);
    }
}
