package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.packages.records.FirstContact;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.internal.history.History;
import io.arewealive.internal.history.Outage;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Events and node states that the cluster has agreed on have the same time on every node: when they happened. */
class AgreedTimesTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    private final LocalCluster cluster = new LocalCluster(20);

    /** A joining node is in the node table before its first heartbeat arrives. */
    @ParameterizedTest
    @ValueSource(ints = {0, 300, 1_000, 5_000, 9_000})
    void joiningNodeIsReportedOnlineNotLost(int silentMillis) {
        cluster.start(1, true);
        cluster.settle(SOON, 1);
        cluster.run(Duration.ofSeconds(30));
        int known = cluster.host(1).events.size();
        cluster.start(2, false);
        cluster.runUntil(
                SOON,
                "a row for n2",
                () -> cluster.host(1).snapshot().table().find("n2").isPresent());
        cluster.host(2).frozen = true;
        cluster.run(Duration.ofMillis(silentMillis));
        cluster.host(2).frozen = false;
        cluster.settle(SOON, 1, 2);
        cluster.run(Duration.ofSeconds(2));

        List<Event> events = cluster.host(1).events;
        assertEquals(
                List.of("n2 is online"),
                events.subList(known, events.size()).stream()
                        .filter(event -> event.stream() == EventStream.CLUSTER)
                        .filter(event -> event.type() == EventType.NODE_STATUS)
                        .map(Event::message)
                        .toList());
    }

    /** A lost voter is replaced after one minute, possibly without any other command in the meantime. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20, 40, 55})
    @Tag("slow")
    void voterChangeEventHasTimeOfChange(int idleSeconds) {
        startThree();
        cluster.start(4, false);
        cluster.settle(SOON, 1, 2, 3, 4);
        cluster.run(Duration.ofSeconds(idleSeconds));
        int lost = 1 + cluster.leader() % 3;
        cluster.kill(lost);
        int viewer = cluster.leader();
        for (String joint : List.of("true", "false")) {
            int known = cluster.host(viewer).events.size();
            cluster.runUntil(
                    Duration.ofMinutes(2),
                    "voters",
                    () -> voters(viewer, known, joint).isPresent());
            Event event = voters(viewer, known, joint).orElseThrow();
            long earlyMillis = cluster.now().wallMillis() - event.time().toEpochMilli();
            assertTrue(earlyMillis < 100, () -> event + " is " + earlyMillis + " ms too early");
        }
    }

    private Optional<Event> voters(int viewer, int known, String joint) {
        List<Event> events = cluster.host(viewer).events;
        return events.subList(known, events.size()).stream()
                .filter(event -> event.type() == EventType.VOTERS)
                .filter(event -> joint.equals(event.details().get("joint")))
                .findFirst();
    }

    @Test
    void allNodesReportSameTimeOfStateChange() {
        startThree();
        assertSameTimes(1, 2, 3);
        cluster.run(Duration.ofSeconds(20));
        Instant down = Instant.ofEpochMilli(cluster.now().wallMillis());
        cluster.kill(3);
        awaitState(1, 3, NodeState.OFFLINE);
        cluster.run(Duration.ofSeconds(2));
        assertSameTimes(1, 2);
        assertFalse(statusOf(1, 3).since().isBefore(down));
        Instant up = Instant.ofEpochMilli(cluster.now().wallMillis());
        cluster.boot(cluster.host(3));
        cluster.settle(SOON, 1, 2, 3);
        cluster.run(Duration.ofSeconds(2));
        assertSameTimes(1, 2, 3);
        assertFalse(statusOf(1, 3).since().isBefore(up));
        assertTrue(statusOf(3, 1).since().isBefore(down), "the viewer's own start changes nothing");
    }

    @Test
    void restartedNodeShowsTheLossThatTheClusterHasRecorded() {
        startThree();
        cluster.kill(3);
        cluster.run(SOON);
        cluster.kill(1);
        cluster.boot(cluster.host(1));
        cluster.settle(SOON, 1, 2);
        cluster.run(Duration.ofSeconds(2));

        assertEquals(NodeState.OFFLINE, statusOf(1, 3).state());
        assertEquals(statusOf(2, 3).reason(), statusOf(1, 3).reason());
        assertSameTimes(1, 2);
        Problem worst = cluster.host(1).snapshot().status().problems().get(0);
        assertEquals(ProblemCode.NODE_OFFLINE, worst.code());
        assertEquals(Severity.CRITICAL, worst.severity());
        assertTrue(FirstContact.isAwaited(cluster.host(1).snapshot().status(), statusOf(1, 3)), "packages wait");
        assertFalse(FirstContact.isAwaited(cluster.host(2).snapshot().status(), statusOf(2, 3)));
        cluster.run(SOON);
        assertFalse(FirstContact.isAwaited(cluster.host(1).snapshot().status(), statusOf(1, 3)));

        cluster.boot(cluster.host(3));
        awaitState(1, 3, NodeState.ONLINE);
    }

    @Test
    void nodeThatRestartsWithoutQuorumDoesNotTrustAnOldRecord() {
        startThree();
        cluster.kill(3);
        cluster.run(SOON);
        cluster.kill(2);
        cluster.kill(1);
        cluster.boot(cluster.host(1));
        cluster.run(SOON);

        assertEquals(NodeState.UNKNOWN, statusOf(1, 3).state());
    }

    @Test
    void nodeWithoutQuorumReportsItsOwnObservations() {
        startThree();
        cluster.run(Duration.ofSeconds(20));
        Instant before = statusOf(3, 1).since();
        Instant cut = Instant.ofEpochMilli(cluster.now().wallMillis());
        cluster.network.cut(3, 1);
        cluster.network.cut(3, 2);
        awaitState(3, 1, NodeState.OFFLINE);
        cluster.run(Duration.ofSeconds(2));
        assertFalse(statusOf(3, 1).since().isBefore(cut));
        assertEquals(before, statusOf(2, 1).since());
        cluster.network.heal();
        cluster.settle(SOON, 1, 2, 3);
        cluster.run(Duration.ofSeconds(2));
        assertSameTimes(1, 2, 3);
        assertEquals(before, statusOf(3, 1).since());
    }

    @Test
    void lossWithoutQuorumKeepsItsTimeAfterTheElection() {
        startThree();
        int leader = cluster.leader();
        int viewer = 1 + leader % 3;
        int other = 1 + viewer % 3;
        cluster.kill(leader);
        cluster.kill(other);
        awaitState(viewer, leader, NodeState.OFFLINE);
        cluster.run(Duration.ofSeconds(40));
        Instant lost = statusOf(viewer, leader).since();

        cluster.boot(cluster.host(other));
        cluster.run(Duration.ofSeconds(20));

        assertTrue(cluster.host(viewer).snapshot().status().quorum());
        assertEquals(lost, statusOf(viewer, leader).since());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("slow")
    void allNodesAndTheHistoryUseTheTimeThatTheSurvivorHasObserved(int survivor) {
        startThree();
        int dead = 1 + survivor % 3;
        int other = 1 + dead % 3;
        cluster.kill(other);
        cluster.run(SOON);
        cluster.kill(dead);
        cluster.run(Duration.ofSeconds(40));
        Instant lost = statusOf(survivor, dead).since();

        cluster.boot(cluster.host(other));
        cluster.run(Duration.ofSeconds(20));
        assertEquals(lost, statusOf(other, dead).since());
        assertSameTimes(survivor, other);

        cluster.boot(cluster.host(dead));
        cluster.run(SOON);
        NodeSnapshot seen = cluster.host(other).snapshot();
        List<Outage> outages = History.of(
                        Instant.EPOCH,
                        seen.status().takenAt(),
                        seen.clusterEvents(),
                        List.of(statusOf(other, dead)),
                        Optional.empty())
                .nodes()
                .get(0)
                .outages();
        assertEquals(lost, outages.get(outages.size() - 1).span().from());
    }

    @Test
    @Tag("slow")
    void partitionedNodeDoesNotBackdateALaterLoss() {
        startThree();
        cluster.start(4, false);
        cluster.settle(SOON, 1, 2, 3, 4);
        cluster.network.cut(4, 1);
        cluster.network.cut(4, 2);
        cluster.network.cut(4, 3);
        cluster.run(Duration.ofSeconds(30));
        Instant down = Instant.ofEpochMilli(cluster.now().wallMillis());
        cluster.kill(3);
        cluster.network.heal();
        cluster.run(Duration.ofSeconds(20));

        assertFalse(statusOf(1, 3).since().isBefore(down));
        assertSameTimes(1, 2, 4);
    }

    @Test
    void onlineTimeRestartsAfterFullShutdown() {
        startThree();
        for (int node = 1; node <= 3; node++) {
            cluster.kill(node);
        }
        cluster.run(Duration.ofHours(1));
        Instant up = Instant.ofEpochMilli(cluster.now().wallMillis());
        for (int node = 1; node <= 3; node++) {
            cluster.boot(cluster.host(node));
        }
        cluster.settle(SOON, 1, 2, 3);
        cluster.run(Duration.ofSeconds(3));
        assertSameTimes(1, 2, 3);
        for (int node = 1; node <= 3; node++) {
            assertFalse(
                    statusOf(1, node).since().isBefore(up),
                    "n" + node + " since " + statusOf(1, node).since());
        }
    }

    private void startThree() {
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(SOON, 1, 2, 3);
        cluster.runUntil(
                SOON,
                "three voters",
                () -> cluster.host(3).snapshot().status().voters().size() == 3);
        cluster.run(Duration.ofSeconds(2));
    }

    private void assertSameTimes(int... viewers) {
        for (int node = 1; node <= 3; node++) {
            Set<Instant> times = new HashSet<>();
            for (int viewer : viewers) {
                times.add(statusOf(viewer, node).since());
            }
            assertEquals(1, times.size(), "n" + node + " since " + times);
        }
    }

    private void awaitState(int viewer, int node, NodeState state) {
        cluster.runUntil(SOON, state.word(), () -> statusOf(viewer, node).state() == state);
    }

    private NodeStatus statusOf(int viewer, int node) {
        return cluster.host(viewer).snapshot().status().nodes().stream()
                .filter(status -> status.id().equals(LocalCluster.id(node)))
                .findFirst()
                .orElseThrow();
    }
}
