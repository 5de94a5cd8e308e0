package io.arewealive.core.consensus.machine;

import static io.arewealive.status.NodeState.LEFT;
import static io.arewealive.status.NodeState.OFFLINE;
import static io.arewealive.status.NodeState.ONLINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.LivenessTiming;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimHost;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Role;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failure detection by neighbours, in virtual time. */
@Tag("slow")
class LargeClusterTest {
    private static final Duration AT_ONCE = Duration.ofMillis(20);
    private static final Duration SECOND = Duration.ofSeconds(1);

    @ParameterizedTest
    @ValueSource(ints = {7, 20, 30})
    void observersSendFewMessagesAndHaveFewConnections(int size) {
        assertObserversAreCheap(new LargeCluster(size, size));
    }

    static void assertObserversAreCheap(LargeCluster cluster) {
        cluster.local.run(Duration.ofSeconds(10)); // until the neighbours have settled
        Map<Integer, Double> rates = cluster.messagesPerSecond();

        List<Integer> observers = cluster.allExcept(cluster.voters());
        List<Double> sorted = observers.stream().map(rates::get).sorted().toList();
        assertTrue(sorted.get(sorted.size() / 2) <= 10, "only nodes that serve others send more: " + rates);
        for (int observer : observers) {
            double rate = rates.getOrDefault(observer, 0.0);
            long connections = cluster.local.network.connectionCount(observer);
            assertTrue(rate <= 15, "n" + observer + " sends " + rate + " messages per second");
            assertTrue(connections <= 10, "n" + observer + " has " + connections + " connections");
        }
        double voterLimit = Math.min(45, 40 + cluster.size / 10.0);
        assertTrue(rates.values().stream().allMatch(rate -> rate <= voterLimit), rates::toString);
        for (int voter : cluster.voters()) {
            assertTrue(
                    cluster.local.network.connectionCount(voter) <= 20,
                    "n" + voter + ": " + cluster.local.network.connectionCount(voter));
        }
        assertEquals(List.of(), cluster.stateChanges(cluster.all(), cluster.all()));
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 24})
    void settledNeighboursSendLittleButHeartbeatsAndStillFindHang(int size) {
        var cluster = new LargeCluster(size, size);
        cluster.local.run(Duration.ofSeconds(15));

        List<Double> rates =
                cluster.messagesPerSecond().values().stream().sorted().toList();

        assertTrue(rates.get(size / 3) <= 7.5, rates::toString);
        assertEquals(List.of(), cluster.stateChanges(cluster.all(), cluster.all()));
        cluster.local.host(5).frozen = true;
        cluster.await(SECOND, cluster.allExcept(List.of(5)), List.of(5), OFFLINE);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6})
    void upToSixNodesMonitorAllOthers(int size) {
        var cluster = new LargeCluster(size, size);

        cluster.all()
                .forEach(viewer -> cluster.all()
                        .forEach(subject -> assertEquals(
                                Optional.empty(),
                                cluster.status(viewer, subject).reportedBy())));
    }

    /** An observer sends a heartbeat every 400 ms. */
    @ParameterizedTest
    @ValueSource(ints = {0, 80, 160, 240, 320})
    void observerMayPauseForThirdOfSecondAndItsHangIsFoundInTimeAtAnyMoment(int phaseMillis) {
        var cluster = new LargeCluster(8, 3);
        cluster.local.run(Duration.ofMillis(phaseMillis));
        cluster.local.host(5).frozen = true;
        cluster.local.run(Duration.ofMillis(333));
        cluster.local.host(5).frozen = false;
        cluster.local.run(SECOND);
        assertEquals(List.of(), cluster.stateChanges(cluster.all(), cluster.all()));

        cluster.local.host(8).frozen = true;

        cluster.await(Duration.ofMillis(920), cluster.allExcept(List.of(8)), List.of(8), OFFLINE);
    }

    /** The new node has no table for four seconds, because its disk is slow. */
    @ParameterizedTest
    @ValueSource(ints = {10, 20, 24})
    void newNodeThatCatchesUpSlowlyIsNotSuspectedAndContactsFewNodes(int size) {
        var cluster = new LargeCluster(size, size);
        int newcomer = size + 1;
        cluster.local.start(newcomer, false);
        cluster.local.hangDisk(newcomer);
        cluster.local.run(Duration.ofSeconds(4));
        cluster.local.repairDisk(newcomer);
        cluster.await(SECOND, List.of(newcomer), cluster.all(), ONLINE);

        assertEquals(
                List.of(),
                cluster.stateChanges(cluster.all(), List.of(newcomer)).stream()
                        .filter(event -> !event.contains("is online"))
                        .toList());
        assertTrue(
                cluster.local.network.connectionCount(newcomer) <= 7,
                cluster.local.network.connectionCount(newcomer) + " connections");
    }

    @ParameterizedTest
    @CsvSource({"3, ONLINE", "7, OFFLINE"})
    void nodeThatHasNotCaughtUpYetMayBeSilentForLonger(int seconds, NodeState shown) {
        var cluster = new LargeCluster(10, seconds);
        SimHost newcomer = cluster.local.start(11, false);
        cluster.local.hangDisk(11);
        cluster.local.run(SECOND);

        newcomer.frozen = true;
        cluster.local.run(Duration.ofSeconds(seconds));

        cluster.assertShown(cluster.all(), List.of(11), shown);
    }

    /** The first pause is too short for an alarm. The second one is long enough for it, unless it follows the first. */
    @ParameterizedTest
    @CsvSource({"0, 2, OFFLINE", "300, 2, ONLINE", "300, 62, OFFLINE"})
    void observerThatHasJustPausedMayBeSilentForLonger(int firstMillis, int secondsBetween, NodeState shown) {
        var cluster = new LargeCluster(8, secondsBetween);
        SimHost slow = cluster.local.host(5);
        slow.frozen = true;
        cluster.local.run(Duration.ofMillis(firstMillis));
        slow.frozen = false;
        cluster.local.run(Duration.ofSeconds(secondsBetween));

        slow.frozen = true;
        cluster.local.run(Duration.ofMillis(1_100));

        cluster.assertShown(cluster.allExcept(List.of(5)), List.of(5), shown);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 24})
    void statusNamesTheSourceOfDistantNodesAndHasTheirFacts(int size) {
        var cluster = new LargeCluster(size, 1);
        cluster.local.run(Duration.ofSeconds(60));

        NodeStatus neighbour = cluster.status(10, 11);
        assertEquals(Optional.empty(), neighbour.reportedBy());
        assertTrue(neighbour.latencyMillis().isPresent());
        NodeStatus distant = cluster.status(10, 18);
        assertEquals(Optional.of("n1"), distant.reportedBy());
        long ageMillis = cluster.local.now().wallMillis()
                - distant.reportedAt().orElseThrow().toEpochMilli();
        assertTrue(ageMillis >= 0 && ageMillis < 7_000, ageMillis + " ms");
        assertEquals(Role.OBSERVER, distant.role());
        assertEquals(cluster.status(18, 18).version(), distant.version());
        assertEquals(OptionalLong.of(0), distant.lag());
        assertEquals(Optional.of("0"), distant.software());
        assertEquals(
                (double) cluster.status(18, 18).uptimeSeconds().orElseThrow(),
                (double) distant.uptimeSeconds().orElseThrow(),
                7.0);
        assertEquals(List.of(), cluster.local.host(10).snapshot().status().problems());
    }

    @Test
    void measuresLatencyAndClockOfAllDistantNodesInTurn() {
        assertAllAreMeasured(8, 60);
    }

    @Test
    @Tag("long")
    void measuresLatencyAndClockOfDistantNodesWithoutView() {
        assertAllAreMeasured(21, 1_140);
    }

    private static void assertAllAreMeasured(int size, int seconds) {
        var cluster = new LargeCluster(size, 1);

        cluster.local.run(Duration.ofSeconds(seconds));

        for (int node : cluster.allExcept(List.of(6))) {
            assertTrue(cluster.status(6, node).latencyMillis().isPresent(), "n" + node);
            assertEquals(OptionalDouble.of(0), cluster.status(6, node).clockOffsetMillis());
        }
    }

    @Test
    void advisesDeletionOfLostNodeOnlyWithQuorum() {
        var cluster = new LargeCluster(3, 1);
        Supplier<String> advice =
                () -> cluster.local.host(1).snapshot().status().problems().toString();

        cluster.local.kill(3);
        cluster.local.run(SECOND);
        assertTrue(advice.get().contains("awa node delete n3"), advice);

        cluster.local.kill(2);
        cluster.local.run(SECOND);
        assertFalse(advice.get().contains("awa node delete"), advice);
    }

    @Test
    void statusRequestShowsTheFullDiskOfDistantNodeWithoutContactingIt() {
        var cluster = new LargeCluster(26, 2);
        cluster.local.fillDisk(22);
        cluster.local.client.writeAndWait(1, new KvWrite.Unset("key"));
        cluster.local.run(SECOND);
        long connections = cluster.local.network.connectionCount(22);

        long token = cluster.local.client.request(12, t -> new Input.QueryStatus(t, SECOND.toNanos()));
        cluster.local.run(AT_ONCE);

        var status = (ClusterStatus)
                Objects.requireNonNull(cluster.local.host(12).answers.get(token));
        assertEquals(
                List.of("n22"), status.problems().stream().map(Problem::subject).toList());
        assertEquals(connections, cluster.local.network.connectionCount(22));
    }

    @ParameterizedTest
    @CsvSource({"7, 2", "7, 4", "8, 5", "20, 2", "20, 7", "24, 2", "24, 9", "24, 23"})
    void killedNodeIsKnownToAllAtOnceAndSoIsItsReturn(int size, int victim) {
        var cluster = new LargeCluster(size, victim);
        List<Integer> others = cluster.allExcept(List.of(victim));

        cluster.local.kill(victim);
        cluster.await(AT_ONCE, others, List.of(victim), OFFLINE);
        others.forEach(viewer ->
                assertEquals("process ended", cluster.status(viewer, victim).reason()));
        cluster.local.run(Duration.ofSeconds(2));
        cluster.local.boot(cluster.local.host(victim));
        cluster.await(SECOND, cluster.all(), cluster.all(), ONLINE);
        cluster.local.run(Duration.ofSeconds(4));

        assertEquals(List.of(), cluster.stateChanges(others, others));
        assertEquals(
                3,
                cluster.stateChanges(List.of(others.get(2)), List.of(victim)).size(),
                "two local events and one of the cluster");
    }

    @ParameterizedTest
    @CsvSource({"7, 2", "20, 2", "20, 10", "20, 7", "24, 2", "24, 9", "24, 23"})
    void hangingNodeIsKnownToAllWithinOneSecondAndBlamesNobody(int size, int victim) {
        var cluster = new LargeCluster(size, victim);
        List<Integer> others = cluster.allExcept(List.of(victim));

        cluster.local.host(victim).frozen = true;
        cluster.await(SECOND, others, List.of(victim), OFFLINE);
        cluster.local.run(Duration.ofSeconds(2));
        cluster.local.host(victim).frozen = false;
        cluster.await(SECOND, cluster.all(), cluster.all(), ONLINE);
        cluster.local.run(Duration.ofSeconds(3));

        assertEquals(List.of(), cluster.stateChanges(cluster.all(), others));
    }

    @ParameterizedTest
    @CsvSource({"12, 1", "12, 2", "12, 10", "24, 1", "24, 12"})
    void nodeThatStopsIsShownAsLeft(int size, int stopping) {
        var cluster = new LargeCluster(size, stopping);
        List<Integer> others = cluster.allExcept(List.of(stopping));

        cluster.local.stop(stopping);
        cluster.await(Duration.ofMillis(200), others, List.of(stopping), LEFT);
        cluster.local.run(SECOND);
        assertEquals(List.of(), cluster.stateChanges(others, others));
        for (int viewer : others) {
            String prefix = "n" + viewer + ": n" + stopping;
            assertEquals(
                    List.of(prefix + " has left", prefix + " has left gracefully"),
                    cluster.stateChanges(List.of(viewer), List.of(stopping)).stream()
                            .sorted()
                            .toList(),
                    "the local event and that of the log");
        }
    }

    @Tag("long")
    @Test
    void nodeThatLeftAndDoesNotReturnBecomesOffline() {
        var cluster = new LargeCluster(12, 1);

        cluster.local.stop(10);

        cluster.await(
                LivenessTiming.LEFT_TOLERANCE.plusSeconds(10), cluster.allExcept(List.of(10)), List.of(10), OFFLINE);
        assertEquals("left and did not return", cluster.status(4, 10).reason());
    }

    /** The links are between two observers, the leader and its neighbour, the leader and a distant node, and two voters. */
    @ParameterizedTest
    @CsvSource({
        "10, 11, true",
        "10, 11, false",
        "1, 2, true",
        "2, 1, false",
        "1, 2, false",
        "1, 10, true",
        "1, 7, true",
        "7, 1, false",
        "7, 14, true"
    })
    void oneBadLinkMakesNoNodeOfflineForOthers(int from, int to, boolean bothWays) {
        var cluster = new LargeCluster(20, from * 100L + to);

        if (bothWays) {
            cluster.local.network.cut(from, to);
        } else {
            cluster.local.network.cutOneWay(from, to);
        }
        cluster.local.run(Duration.ofSeconds(15));

        assertEquals(List.of(), cluster.stateChanges(cluster.allExcept(List.of(from, to)), cluster.all()));
        assertTrue(
                cluster.stateChanges(List.of(from, to), cluster.all()).size() <= 4,
                cluster.stateChanges(List.of(from, to), cluster.all()) + "");
        cluster.local.network.heal();
        cluster.await(SECOND, cluster.all(), cluster.all(), ONLINE);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 24})
    void nodeThatTheLeaderCannotReachReturnsWhenItsNeighboursHearIt(int size) {
        var cluster = new LargeCluster(size, 3);
        cluster.local.network.cut(1, 10);
        cluster.local.kill(10);
        cluster.await(SECOND, cluster.allExcept(List.of(10)), List.of(10), OFFLINE);

        cluster.local.boot(cluster.local.host(10));

        cluster.await(Duration.ofSeconds(3), cluster.allExcept(List.of(1, 10)), cluster.all(), ONLINE);
    }

    @Test
    void decisionStaysWhileObserversDisagree() {
        var cluster = new LargeCluster(20, 4);

        cluster.local.network.together(() -> List.of(1, 14).forEach(voter -> cluster.local.network.cut(voter, 7)));
        cluster.local.run(Duration.ofSeconds(30));

        assertEquals(
                List.of("n3: n7 is offline: unreachable"),
                cluster.stateChanges(List.of(3), List.of(7)).stream()
                        .filter(event -> !event.contains("since"))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 24})
    void observerThatReachesNoVoterFollowsTheLogThroughItsNeighbours(int size) {
        var cluster = new LargeCluster(size, 5);
        cluster.local.network.together(() -> cluster.voters().forEach(voter -> cluster.local.network.cut(voter, 10)));
        cluster.local.run(Duration.ofSeconds(10));

        cluster.local.kill(18);

        cluster.await(AT_ONCE, List.of(10), List.of(18), OFFLINE);
    }

    @ParameterizedTest
    @CsvSource({"20, true", "20, false", "24, true", "24, false"})
    void nodeThatOnlySendsOrOnlyReceivesSeesAllReturnAfterwards(int size, boolean sends) {
        var cluster = new LargeCluster(size, 6);
        List<Integer> others = cluster.allExcept(List.of(10));

        cluster.local.network.together(
                () -> others.forEach(other -> cluster.local.network.cutOneWay(sends ? other : 10, sends ? 10 : other)));
        cluster.local.run(Duration.ofSeconds(10));

        cluster.assertShown(others, List.of(10), sends ? ONLINE : OFFLINE);
        assertEquals(List.of(), cluster.stateChanges(others, others));
        cluster.local.network.heal();
        cluster.await(Duration.ofSeconds(4), cluster.all(), cluster.all(), ONLINE);
    }

    @ParameterizedTest
    @CsvSource({"20, 3, true", "20, 10, true", "20, 10, false", "24, 12, true", "24, 12, false"})
    void threeNeighboursLostTogetherAreAllFound(int size, int first, boolean killed) {
        var cluster = new LargeCluster(size, first);
        List<Integer> victims = List.of(first, first + 1, first + 2);
        List<Integer> others = cluster.allExcept(victims);

        victims.forEach(victim -> {
            if (killed) {
                cluster.local.kill(victim);
            } else {
                cluster.local.host(victim).frozen = true;
            }
        });

        cluster.await(Duration.ofMillis(killed ? 1_000 : 1_500), others, victims, OFFLINE);
        assertEquals(List.of(), cluster.stateChanges(others, others));
    }

    @ParameterizedTest
    @CsvSource({"20, 2", "20, 10", "24, 12", "30, 5"})
    void leaderKilledWithAnObserverAreBothKnownAfterTheElection(int size, int observer) {
        var cluster = new LargeCluster(size, observer);
        List<Integer> victims = List.of(cluster.local.leader(), observer);
        List<Integer> others = cluster.allExcept(victims);

        cluster.local.network.together(() -> victims.forEach(cluster.local::kill));

        cluster.await(Duration.ofMillis(300), others, victims, OFFLINE);
        cluster.local.run(Duration.ofSeconds(3));
        assertEquals(List.of(), cluster.stateChanges(others, others));
        assertEquals(
                List.of(),
                cluster.stateChanges(others, victims).stream()
                        .filter(event -> event.contains("is online"))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"8, 1", "14, 2", "20, 3", "20, 4", "20, 5", "24, 6", "30, 7"})
    void bothHalvesOfPartitionShowItAndItHeals(int size, long seed) {
        var cluster = new LargeCluster(size, seed);

        assertPartitionIsShown(cluster, cluster.half(seed), Duration.ofSeconds(3));
    }

    @Tag("long")
    @Test
    void longRunOfUnreachableNodesIsFound() {
        var cluster = new LargeCluster(60, 9);

        assertPartitionIsShown(cluster, IntStream.rangeClosed(25, 54).boxed().toList(), Duration.ofSeconds(4));
    }

    static void assertPartitionIsShown(LargeCluster cluster, List<Integer> side, Duration limit) {
        List<Integer> others = cluster.allExcept(side);

        cluster.partition(side);
        cluster.local.run(limit);
        cluster.assertShown(side, others, OFFLINE);
        cluster.assertShown(others, side, OFFLINE);
        cluster.local.network.heal();
        cluster.await(Duration.ofSeconds(2), cluster.all(), cluster.all(), ONLINE);
        cluster.local.run(Duration.ofSeconds(3));

        assertEquals(List.of(), cluster.localChanges(side));
        assertEquals(List.of(), cluster.localChanges(others));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 24})
    void withoutQuorumNeighboursPassOnFailuresAndReturns(int size) {
        var cluster = new LargeCluster(size, 10);
        List<Integer> voters = cluster.voters();
        cluster.local.network.together(() -> voters.forEach(cluster.local::kill));
        List<Integer> running = cluster.allExcept(voters);
        cluster.local.run(Duration.ofSeconds(3));
        cluster.assertShown(running, voters, OFFLINE);

        cluster.local.kill(10);
        cluster.await(
                Duration.ofMillis(200),
                running.stream().filter(number -> number != 10).toList(),
                List.of(10),
                OFFLINE);
        String observer = cluster.status(18, 10).reportedBy().orElseThrow();
        assertTrue(running.stream().anyMatch(number -> number != 10 && observer.equals("n" + number)), observer);
        cluster.local.boot(cluster.local.host(10));

        cluster.await(SECOND, running, running, ONLINE);
        cluster.assertShown(running, voters, OFFLINE);
    }

    @Test
    void withoutQuorumNodeContradictsBadLink() {
        var cluster = new LargeCluster(20, 11);
        List<Integer> voters = cluster.voters();
        cluster.local.network.together(() -> voters.forEach(cluster.local::kill));
        cluster.local.run(Duration.ofSeconds(4));

        cluster.local.network.cut(10, 11);
        cluster.local.run(Duration.ofSeconds(2));
        cluster.local.host(18).events.clear();
        cluster.local.run(Duration.ofSeconds(15));

        cluster.assertShown(List.of(18), List.of(10, 11), ONLINE);
        assertEquals(List.of(), cluster.stateChanges(List.of(18), cluster.all()));
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 20, 24})
    void connectionToSilentNodeIsKeptForShortTimeOnly(int size) {
        var cluster = new LargeCluster(size, 14);
        cluster.local.host(size).frozen = true;

        cluster.local.run(Duration.ofMillis(2_500));
        assertEquals(Set.of(), cluster.local.host(1).lostNodes);
        cluster.local.run(Duration.ofSeconds(2));
        assertEquals(Set.of(LocalCluster.id(size)), cluster.local.host(1).lostNodes);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 24})
    void afterRestartOfTheWholeClusterMissingNodesAreFound(int size) {
        var cluster = new LargeCluster(size, 12);
        List<Integer> missing = List.of(4, 10, 11, 12);
        List<Integer> running = cluster.allExcept(missing);

        cluster.local.network.together(() -> cluster.all().forEach(cluster.local::kill));
        cluster.local.network.together(() -> running.forEach(number -> cluster.local.boot(cluster.local.host(number))));

        cluster.await(Duration.ofSeconds(size > SizeLimits.STANDARD.view() ? 7 : 5), running, missing, OFFLINE);
        cluster.assertShown(running, running, ONLINE);
    }

    @Test
    void clusterThatShrinksToSixMonitorsAllNodesAgain() {
        var cluster = new LargeCluster(7, 15);
        List<Integer> others = cluster.allExcept(List.of(4));

        cluster.local.stop(4);
        cluster.local.client.editAndWait(1, new TableEdit.Delete(LocalCluster.id(4), false));
        cluster.local.run(Duration.ofSeconds(3));

        others.forEach(subject ->
                assertEquals(Optional.empty(), cluster.status(2, subject).reportedBy()));
        assertEquals(List.of(), cluster.stateChanges(others, others));
    }
}
