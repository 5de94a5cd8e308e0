package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which events cause alerts, and when. */
@Tag("slow")
class QuietTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final LocalCluster cluster = new LocalCluster(7);
    private int leader;
    private int victim;
    private int viewer;

    @BeforeEach
    void startThreeNodes() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
        cluster.run(Duration.ofSeconds(3));
        leader = 1;
        victim = 3;
        viewer = 2;
        assertEquals(Optional.of("n1"), cluster.host(2).snapshot().status().leader());
        cluster.hosts.values().forEach(host -> host.events.clear());
    }

    @Test
    void outageShorterThanTheHoldIsReportedWithoutAlert() {
        cluster.kill(victim);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(NodeState.OFFLINE, statusOf(victim).state());
        cluster.run(Duration.ofMillis(3_400));
        boot(victim);

        cluster.run(Duration.ofSeconds(20));

        assertEquals(List.of(), alerts(viewer));
        assertEquals(1, statusEvents(viewer, victim).size());
        Event stall = statusEvents(viewer, victim).get(0);
        assertTrue(stall.message().matches("n3 was gone for 4\\.\\d s: process ended"), stall.message());
        assertEquals("true", stall.details().get("stalled"));
    }

    @Test
    void longerOutageAlertsOnceOnEveryNode() {
        cluster.kill(victim);

        Duration delay = cluster.runUntil(
                Duration.ofSeconds(8), "an alert", () -> !alerts(viewer).isEmpty());
        assertTrue(delay.toMillis() >= 5_000 && delay.toMillis() < 5_400, delay + "");
        assertEquals(Severity.CRITICAL, alerts(viewer).get(0).severity());
        assertTrue(alerts(viewer).get(0).message().startsWith("n3 is offline since "), alerts(viewer) + "");
        cluster.run(Duration.ofSeconds(60));
        assertEquals(1, alerts(viewer).size());
        assertEquals(1, alerts(leader).size());
        assertEquals(alerts(leader).get(0).number(), alerts(viewer).get(0).number());

        boot(victim);
        cluster.run(Duration.ofSeconds(10));
        assertEquals(1, alerts(viewer).size());
        assertEquals(2, statusEvents(viewer, victim).size());
        assertTrue(
                statusEvents(viewer, victim).get(1).message().startsWith("n3 is online again, after 65."),
                statusEvents(viewer, victim) + "");
    }

    @Test
    void rollingRestartCausesNoAlert() {
        for (int number = 3; number >= 1; number--) {
            stop(number);
            cluster.run(Duration.ofSeconds(2));
            boot(number);
            cluster.run(Duration.ofSeconds(5));
        }

        for (int number = 1; number <= 3; number++) {
            assertEquals(List.of(), alerts(number));
        }
    }

    @Test
    void lossOfLeaderAlertsOnceAfterTheHold() {
        cluster.kill(leader);

        cluster.run(Duration.ofMillis(4_800));
        assertEquals(List.of(), alerts(viewer));
        cluster.run(Duration.ofSeconds(30));

        assertEquals(1, alerts(viewer).size());
        assertEquals("n1", alerts(viewer).get(0).subject());
    }

    @Test
    void leaderChangeDuringTheHoldKeepsTheSingleAlert() {
        cluster.start(4, false);
        cluster.start(5, false);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3, 4, 5);
        cluster.run(Duration.ofSeconds(1));
        cluster.hosts.values().forEach(host -> host.events.clear());
        cluster.kill(5);
        cluster.run(Duration.ofSeconds(3));
        stop(leader);

        cluster.run(Duration.ofSeconds(30));

        assertEquals(1, statusEvents(viewer, 5).size());
        assertEquals(Severity.CRITICAL, statusEvents(viewer, 5).get(0).severity());
    }

    @Test
    void holdIsClusterWideSetting() {
        assign("awa.notify.hold", "1s");

        cluster.kill(victim);

        Duration delay = cluster.runUntil(
                Duration.ofSeconds(8), "an alert", () -> !alerts(viewer).isEmpty());
        assertTrue(delay.toMillis() >= 1_000 && delay.toMillis() < 1_400, delay + "");
    }

    @Test
    void flappingNodeStopsAlertingUntilItIsStable() {
        for (int i = 0; i < 6; i++) {
            flap(Duration.ofSeconds(8));
        }
        boot(victim);
        cluster.run(Duration.ofSeconds(5));

        List<Event> alerts = alerts(viewer);
        assertEquals(3, alerts.size(), alerts + ""); // two alerts for outages, then one for flapping
        assertTrue(
                alerts.get(2).message().startsWith("n3 is flapping: 5 changes within 10 minutes, now offline"),
                alerts + "");
        assertEquals(Severity.WARNING, alerts.get(2).severity());
        assertEquals("flapping", statusOf(victim).reason());
        assertEquals(Severity.WARNING, problemsOf("n3").get(0).severity());
        assertTrue(problemsOf("n3").get(0).message().startsWith("flapping"), problemsOf("n3") + "");

        cluster.run(Duration.ofMinutes(11));
        assertEquals("", statusOf(victim).reason());
        assertEquals(List.of(), problemsOf("n3"));
        assertEquals(3, alerts(viewer).size());
        List<Event> statusEvents = statusEvents(viewer, victim);
        assertEquals(
                "n3 is stable again: online",
                statusEvents.get(statusEvents.size() - 1).message());

        cluster.kill(victim);
        cluster.run(Duration.ofSeconds(6));
        assertEquals(4, alerts(viewer).size());
    }

    @Test
    void outageAfterGracefulRestartsCausesAlert() {
        for (int i = 0; i < 3; i++) {
            stop(victim);
            cluster.kill(victim); // its process has ended
            cluster.run(Duration.ofSeconds(2));
            boot(victim);
            cluster.run(Duration.ofSeconds(8));
        }
        assertEquals(List.of(), alerts(viewer));

        cluster.kill(victim);
        cluster.run(Duration.ofSeconds(20));

        assertEquals(1, alerts(viewer).size(), alerts(viewer) + "");
        assertEquals(Severity.CRITICAL, alerts(viewer).get(0).severity());
    }

    @Test
    void flappingNodeThatStaysOfflineCausesAlert() {
        for (int i = 0; i < 4; i++) {
            flap(Duration.ofSeconds(2));
        }
        assertEquals(1, alerts(viewer).size());

        cluster.run(Duration.ofMinutes(11));

        assertEquals(2, alerts(viewer).size());
        assertEquals(Severity.CRITICAL, alerts(viewer).get(1).severity());
        assertTrue(alerts(viewer).get(1).message().startsWith("n3 is offline since"), alerts(viewer) + "");
        assertEquals(NodeState.OFFLINE, statusOf(victim).state());
        assertFalse(
                statusOf(victim).reason().contains("flapping"), statusOf(victim).reason());
    }

    @Test
    void maintenanceSuppressesAlertsUntilItExpires() {
        assertInstanceOf(Outcome.Done.class, maintain(Optional.of(id(victim)), Duration.ofMinutes(1), "new disk"));
        var window = statusOf(victim).maintenance().orElseThrow();
        assertEquals("new disk", window.reason());
        assertEquals("operator:test", window.author());
        cluster.kill(victim);

        cluster.run(Duration.ofSeconds(50));
        assertEquals(List.of(), alerts(viewer));
        assertEquals(NodeState.OFFLINE, statusOf(victim).state());
        assertTrue(problemsOf("n3").stream().allMatch(problem -> problem.severity() == Severity.INFO));
        assertTrue(
                problemsOf("n3").stream()
                        .anyMatch(p -> p.message().startsWith("in maintenance until ")
                                && p.message().endsWith(", by operator:test: new disk")),
                problemsOf("n3") + "");

        cluster.run(Duration.ofSeconds(20));
        assertEquals(1, alerts(viewer).size());
        assertEquals("n3", alerts(viewer).get(0).subject());
        assertEquals(Optional.empty(), statusOf(victim).maintenance());
        assertEquals(
                List.of(
                        "n3 is in maintenance until 1970-01-01T00:01:",
                        "n3 is not in maintenance any more: its time is over"),
                maintenanceEvents().stream()
                        .map(event ->
                                event.message().length() > 60 && event.message().contains("until")
                                        ? event.message().substring(0, 44)
                                        : event.message())
                        .toList());
    }

    @Test
    void nodeThatLeftIsOverdueOnceMaintenanceEnds() {
        maintain(Optional.of(id(victim)), Duration.ofHours(2), "");
        stop(victim);

        cluster.run(Duration.ofMinutes(40));
        assertEquals(NodeState.LEFT, statusOf(victim).state());
        assertEquals(List.of(), alerts(viewer));

        assertInstanceOf(Outcome.Done.class, maintain(Optional.of(id(victim)), Duration.ZERO, ""));
        cluster.run(Duration.ofSeconds(2));
        assertEquals(NodeState.OFFLINE, statusOf(victim).state());
        assertEquals("left and did not return", statusOf(victim).reason());
        assertEquals(1, alerts(viewer).size());
    }

    @Test
    void clusterMaintenanceSuppressesAlertForLostQuorum() {
        maintain(Optional.empty(), Duration.ofMinutes(5), "");
        cluster.kill(leader);
        cluster.kill(victim);

        cluster.run(Duration.ofMinutes(4));

        assertEquals(List.of(), localAlerts(viewer));
        assertTrue(cluster.host(viewer).snapshot().status().problems().stream()
                .allMatch(problem -> problem.severity() == Severity.INFO));
        cluster.run(Duration.ofMinutes(2));
        assertEquals(1, localAlerts(viewer).size());
        assertEquals(Severity.CRITICAL, cluster.host(viewer).snapshot().status().severity());
    }

    @Test
    void singleNodeCannotLeaveClusterMaintenanceButHasOneOfItsOwn() {
        maintain(Optional.empty(), Duration.ofMinutes(5), "");

        var refused = assertInstanceOf(Outcome.Refused.class, maintain(Optional.of(id(victim)), Duration.ZERO, ""));

        assertEquals("n3 is in maintenance with the whole cluster; end that with --all", refused.message());
        maintain(Optional.of(id(victim)), Duration.ofMinutes(3), "");
        cluster.run(Duration.ofSeconds(1));
        assertFalse(statusOf(victim).maintenance().orElseThrow().wholeCluster());
        assertEquals(
                Set.of(
                        "it expires automatically; to end it now: awa maintenance off --all",
                        "it expires automatically; to end it now: awa maintenance off n3"),
                cluster.host(viewer).snapshot().status().problems().stream()
                        .map(Problem::remedy)
                        .collect(Collectors.toSet()));
        maintain(Optional.empty(), Duration.ZERO, "");
        cluster.run(Duration.ofSeconds(1));
        assertEquals(Optional.empty(), statusOf(viewer).maintenance());
        assertTrue(statusOf(victim).maintenance().isPresent());

        maintain(Optional.empty(), Duration.ZERO, "");
        cluster.run(Duration.ofSeconds(1));
        assertEquals(Optional.empty(), statusOf(victim).maintenance());
    }

    @Test
    void refusesMaintenanceOfUnknownNode() {
        var refused = assertInstanceOf(Outcome.Refused.class, maintain(Optional.of(id(77)), Duration.ofMinutes(5), ""));

        assertEquals(Refusal.NO_SUCH_NODE, refused.reason());
    }

    @Test
    void lostQuorumIsReportedAtOnceAndAlertsIfItLasts() {
        cluster.kill(leader);
        cluster.kill(victim);

        cluster.run(Duration.ofSeconds(1));
        assertEquals(List.of(), localAlerts(viewer));
        assertEquals(1, quorumEvents().size());
        cluster.run(Duration.ofSeconds(20));

        assertEquals(1, localAlerts(viewer).size());
        assertEquals(2, quorumEvents().size());
        assertEquals(EventType.QUORUM, localAlerts(viewer).get(0).type());
    }

    @Test
    void reportsPeriodWithoutLeaderAsGapInHistory() {
        cluster.kill(leader);
        cluster.kill(victim);
        cluster.run(Duration.ofMinutes(3));
        boot(victim);
        cluster.run(Duration.ofSeconds(10));

        List<Event> gaps = cluster.host(viewer).events.stream()
                .filter(event -> event.stream() == EventStream.CLUSTER && event.type() == EventType.QUORUM)
                .toList();

        assertEquals(1, gaps.size(), cluster.host(viewer).events + "");
        var from = java.time.Instant.parse(gaps.get(0).details().get("from"));
        var to = java.time.Instant.parse(gaps.get(0).details().get("to"));
        long seconds = Duration.between(from, to).toSeconds();
        assertTrue(seconds >= 179 && seconds <= 245, seconds + " s");
    }

    @Test
    void quickLeaderChangeIsNoGap() {
        cluster.kill(leader);
        cluster.run(Duration.ofSeconds(10));

        assertTrue(cluster.host(viewer).events.stream()
                .noneMatch(event -> event.stream() == EventStream.CLUSTER && event.type() == EventType.QUORUM));
    }

    @Test
    void maintenanceSurvivesSnapshot() {
        var state = new ClusterState(LocalCluster.CLUSTER);
        state.apply(
                new io.arewealive.core.consensus.raft.Entry(
                        1,
                        1,
                        io.arewealive.core.consensus.raft.Entry.Kind.COMMAND,
                        new Envelope(
                                        CommandId.madeAt(0),
                                        1_000,
                                        "operator",
                                        new Command.BeginMaintenance(Optional.empty(), 60_000, "all"))
                                .encode()),
                io.arewealive.core.consensus.raft.Membership.of(java.util.Set.of(id(1))));

        var restored = ClusterState.restore(state.snapshot());

        assertEquals(state.snapshot(), restored.snapshot());
        assertEquals(
                "all",
                restored.failureDecisions()
                        .maintenances()
                        .ofCluster(2_000)
                        .orElseThrow()
                        .reason());
    }

    private void flap(Duration away) {
        if (!cluster.host(victim).isUp()) {
            boot(victim);
        }
        cluster.run(Duration.ofSeconds(3));
        cluster.kill(victim);
        cluster.run(away);
    }

    private void boot(int number) {
        cluster.boot(cluster.host(number));
    }

    private void stop(int number) {
        long token = cluster.client.request(number, t -> new Input.Leave(t, TIMEOUT.toNanos()));
        cluster.runUntil(
                TIMEOUT.plusSeconds(1),
                "the node has left",
                () -> cluster.host(number).answers.containsKey(token));
        cluster.run(Duration.ofMillis(50));
        cluster.kill(number);
    }

    private Outcome maintain(Optional<NodeId> node, Duration time, String reason) {
        return submit(
                time.isZero()
                        ? new Command.EndMaintenance(node)
                        : new Command.BeginMaintenance(node, time.toMillis(), reason));
    }

    private void assign(String key, String value) {
        submit(new Command.Assign(key, value));
    }

    private Outcome submit(Command command) {
        return cluster.client.await(
                viewer,
                cluster.client.request(
                        viewer,
                        token -> new Input.Submit(
                                token, CommandId.madeAt(0), "operator:test", command, TIMEOUT.toNanos())));
    }

    private NodeStatus statusOf(int number) {
        return cluster.host(viewer).snapshot().status().nodes().stream()
                .filter(node -> node.id().equals(id(number)))
                .findFirst()
                .orElseThrow();
    }

    private List<Problem> problemsOf(String name) {
        return cluster.host(viewer).snapshot().status().problems().stream()
                .filter(problem -> problem.subject().equals(name))
                .toList();
    }

    /** The cluster events that caused an alert. */
    private List<Event> alerts(int number) {
        return alerts(number, EventStream.CLUSTER);
    }

    private List<Event> localAlerts(int number) {
        return alerts(number, EventStream.LOCAL);
    }

    private List<Event> alerts(int number, EventStream stream) {
        return cluster.host(number).events.stream()
                .filter(event -> event.stream() == stream && event.severity() != Severity.INFO)
                .toList();
    }

    private List<Event> statusEvents(int number, int subject) {
        return cluster.host(number).events.stream()
                .filter(event -> event.stream() == EventStream.CLUSTER && event.type() == EventType.NODE_STATUS)
                .filter(event -> event.subject().equals("n" + subject))
                .toList();
    }

    private List<Event> quorumEvents() {
        return cluster.host(viewer).events.stream()
                .filter(event -> event.stream() == EventStream.LOCAL && event.type() == EventType.QUORUM)
                .toList();
    }

    private List<Event> maintenanceEvents() {
        return cluster.host(viewer).events.stream()
                .filter(event -> event.stream() == EventStream.CLUSTER && event.type() == EventType.MAINTENANCE)
                .toList();
    }

    private static NodeId id(int number) {
        return LocalCluster.id(number);
    }
}
