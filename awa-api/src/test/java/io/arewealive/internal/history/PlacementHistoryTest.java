package io.arewealive.internal.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlacementHistoryTest {

    private static final Instant START = Instant.parse("2026-11-20T12:00:00Z");

    private final NodeStatus a = Statuses.node("a", NodeState.ONLINE, "");
    private final NodeStatus b = Statuses.node("b", NodeState.ONLINE, "");
    private final List<Event> events = new ArrayList<>();

    @Test
    void outageBeginsWhenServerIsKilled() {
        leaderChanged(0, "package.db", "a", "");
        packageChanged(1, "starting", "a");
        packageChanged(2, "running", "a");
        leaderChanged(101, "package.db", "b", "a");
        packageChanged(101, "starting", "b");
        packageChanged(103, "running", "b");
        nodeLost(105, a, 100); // reported after the hold time

        PlacementHistory db = of(1_002, runningOn("b"));

        assertEquals(List.of("a 2-100", "NOWHERE 100-103 a: process ended", "b 103-1002 now"), lines(db));
        assertEquals(1, db.outages());
        assertEquals(Duration.ofSeconds(3), db.down());
        assertEquals(99.7, db.availability().orElseThrow(), 0.001);
    }

    @Test
    void failedPackageIsNowhereUntilItRunsAgain() {
        packageChanged(0, "running", "a");
        packageChanged(50, "failing", "a", "reason", "no licence");
        packageChanged(51, "failed", "a");
        packageChanged(60, "starting", "b");
        packageChanged(61, "failing", "b");
        packageChanged(70, "waiting", "b");
        packageChanged(90, "running", "a");

        assertEquals(
                List.of("a 0-50", "NOWHERE 50-90 db is failing on a", "a 90-100 now"), lines(of(100, runningOn("a"))));
    }

    @Test
    void doesNotCountIntendedStopAsOutage() {
        packageChanged(0, "running", "a");
        packageChanged(20, "halting", "a", "wanted", "stop");
        packageChanged(21, "halted", "a", "wanted", "stop");
        packageChanged(80, "starting", "a");
        packageChanged(81, "running", "a");

        PlacementHistory db = of(100, runningOn("a"));

        assertEquals(List.of("a 0-20", "STOPPED 20-81", "a 81-100 now"), lines(db));
        assertEquals(100.0, db.availability().orElseThrow(), 0.001);
    }

    @Test
    void showsLeadershipBeforeAndAfterTakeover() {
        nodeLost(0, b, 0);
        leaderChanged(40, "master", "b", "a");
        leaderChanged(60, "report", "a", "");

        PlacementHistory master = of(100, new CurrentPlacement(false, "master", Optional.of("b"), false));

        assertEquals(List.of("a 0-40", "b 40-100 now"), lines(master));
    }

    @Test
    void assumesCurrentPlacementWithoutEvents() {
        nodeLost(0, b, 0);

        assertEquals(List.of("a 0-100 now"), lines(of(100, runningOn("a"))));
        assertTrue(of(100, new CurrentPlacement(true, "db", Optional.empty(), true))
                .availability()
                .isEmpty());
    }

    @Test
    void packageOfLostNodeIsNowhere() {
        packageChanged(0, "running", "a");
        nodeLost(65, a, 60);

        PlacementHistory db = History.of(
                        START,
                        time(100),
                        events,
                        List.of(Statuses.node("a", NodeState.OFFLINE, "process ended"), b),
                        Optional.empty())
                .with(List.of(new CurrentPlacement(true, "db", Optional.empty(), false)), events)
                .places()
                .get(0);

        assertEquals(List.of("a 0-60", "NOWHERE 60-100 now a: process ended"), lines(db));
    }

    private static CurrentPlacement runningOn(String node) {
        return new CurrentPlacement(true, "db", Optional.of(node), false);
    }

    private PlacementHistory of(int until, CurrentPlacement current) {
        return History.of(START, time(until), events, List.of(a, b), Optional.empty())
                .with(List.of(current), events)
                .places()
                .get(0);
    }

    private static List<String> lines(PlacementHistory history) {
        return history.periods().stream()
                .map(period -> (period.node().isEmpty() ? period.place().name() : period.node())
                        + " " + seconds(period.span().from()) + "-"
                        + seconds(period.span().to())
                        + (period.over() ? "" : " now")
                        + (period.reason().isEmpty() ? "" : " " + period.reason()))
                .toList();
    }

    private static long seconds(Instant time) {
        return Duration.between(START, time).toSeconds();
    }

    private static Instant time(int second) {
        return START.plusSeconds(second);
    }

    private void packageChanged(int second, String state, String node, String... others) {
        Map<String, String> details = new HashMap<>(Map.of("state", state, "node", node));
        for (int i = 0; i < others.length; i += 2) {
            details.put(others[i], others[i + 1]);
        }
        add(second, EventType.PACKAGE, "db", "db is " + state + " on " + node, details);
    }

    private void leaderChanged(int second, String what, String leader, String before) {
        EventType type = what.equals("master") ? EventType.MASTER : EventType.LEADERSHIP;
        add(second, type, what, leader + " leads " + what, Map.of("leader", leader, "before", before));
    }

    private void nodeLost(int second, NodeStatus node, int away) {
        add(
                second,
                EventType.NODE_STATUS,
                node.name(),
                node.name() + " is offline",
                Map.of(
                        "node",
                        node.id().toString(),
                        "from",
                        "online",
                        "to",
                        "offline",
                        "away",
                        time(away).toString(),
                        "reason",
                        "process ended"));
    }

    private void add(int second, EventType type, String subject, String message, Map<String, String> details) {
        events.add(new Event(
                EventStream.CLUSTER, events.size() + 1L, time(second), type, Severity.INFO, subject, message, details));
    }
}
