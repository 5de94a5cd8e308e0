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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryTest {

    private static final Instant START = Instant.parse("2026-11-20T12:00:00Z");

    private final NodeStatus db1 = Statuses.node("db-1", NodeState.ONLINE, "");
    private final NodeStatus db2 = Statuses.node("db-2", NodeState.ONLINE, "");
    private final List<Event> events = new ArrayList<>();

    @Test
    void outageLastsFromLossToReturn() {
        changed(0, db1, "unknown", "online", 0);
        changed(100, db1, "online", "offline", 95, "reason", "process ended");
        changed(195, db1, "offline", "online", 95);

        NodeHistory history = of(1_000, db1);

        assertEquals(1, history.outages().size());
        assertEquals(
                new Outage(span(95, 195), true, "process ended"),
                history.outages().get(0));
        assertEquals(Duration.ofSeconds(100), history.down());
        assertEquals(90.0, history.availability().orElseThrow(), 0.001);
        assertEquals(Duration.ZERO, history.unknown());
    }

    @Test
    void outageShortlyBeforeAFullStopIsNotUnobserved() {
        changed(0, db1, "unknown", "online", 0);
        changed(105, db1, "online", "offline", 100, "reason", "process ended");
        changed(120, db1, "offline", "online", 100);
        add(399, EventType.LEADER, Map.of());
        withoutLeader(90, 400);

        NodeHistory history = of(1_000, db1);

        assertEquals(Duration.ofSeconds(20), history.down());
        assertEquals(Duration.ofSeconds(280), history.unknown());
    }

    @Test
    void countsStallWithoutAlertAsOutage() {
        changed(0, db1, "unknown", "online", 0);
        changed(60, db1, "offline", "online", 56, "stalled", "true", "reason", "unreachable");

        assertEquals(
                List.of(new Outage(span(56, 60), true, "unreachable")),
                of(100, db1).outages());
    }

    @Test
    void leavesCurrentOutageOpen() {
        changed(0, db1, "unknown", "online", 0);
        changed(50, db1, "online", "left", 50, "reason", "left gracefully");
        changed(950, db1, "left", "offline", 50, "reason", "left and did not return");

        NodeHistory history = of(1_000, Statuses.node("db-1", NodeState.OFFLINE, "left and did not return"));

        assertEquals(List.of(new Outage(span(50, 1_000), false, "left and did not return")), history.outages());
        assertEquals(5.0, history.availability().orElseThrow(), 0.001);
    }

    @Test
    void countsTimeWithoutLeaderAsUnknown() {
        changed(0, db1, "unknown", "online", 0);
        changed(100, db1, "online", "offline", 100, "reason", "unreachable");
        withoutLeader(200, 600);
        changed(700, db1, "offline", "online", 100);

        NodeHistory history = of(1_000, db1);

        assertEquals(Duration.ofSeconds(400), history.unknown());
        assertEquals(Duration.ofSeconds(200), history.down());
        assertEquals(100.0 * 400 / 600, history.availability().orElseThrow(), 0.001);
    }

    @Test
    void countsTimeSinceLossOfLeaderAsUnknown() {
        changed(0, db1, "unknown", "online", 0);

        NodeHistory history = History.of(START, time(100), events, List.of(db1), Optional.of(time(40)))
                .nodes()
                .get(0);

        assertEquals(Duration.ofSeconds(60), history.unknown());
        assertEquals(100.0, history.availability().orElseThrow(), 0.001);
    }

    @Test
    void assumesCurrentStateForNodeWithoutEvents() {
        changed(0, db1, "unknown", "online", 0);

        assertEquals(100.0, of(100, db2).availability().orElseThrow(), 0.001);
        NodeHistory never = of(100, Statuses.unknownNode("db-9"));
        assertEquals(Duration.ofSeconds(100), never.unknown());
        assertTrue(never.availability().isEmpty());
    }

    @Test
    void derivesEarlierStateFromFirstStoredEvent() {
        changed(500, db2, "online", "online", 500);
        changed(900, db1, "offline", "online", 100);

        NodeHistory history = of(1_000, db1);

        assertEquals(span(500, 900), history.outages().get(0).span());
        assertEquals(20.0, history.availability().orElseThrow(), 0.001);
    }

    @Test
    void knowsNothingBeforeFirstStoredEvent() {
        changed(500, db1, "unknown", "online", 500);

        History history = History.of(START, time(1_000), events, List.of(db1), Optional.empty());

        assertEquals(time(500), history.known());
        assertEquals(START, history.asked());
    }

    @Test
    void countsNodeSinceItWasAdded() {
        changed(0, db2, "unknown", "online", 0);
        event(400, EventType.TABLE_CHANGE, db1, Map.of("action", "CREATE"));
        changed(410, db1, "unknown", "online", 410);

        NodeHistory history = of(1_000, db1);

        assertEquals(time(400), history.since());
        assertEquals(Duration.ofSeconds(10), history.unknown());
        assertEquals(100.0, history.availability().orElseThrow(), 0.001);
    }

    /** Older servers report this for a node whose first heartbeat arrives shortly after its row was added. */
    @Test
    void doesNotCountJoinAsOutage() {
        changed(0, db2, "unknown", "online", 0);
        event(400, EventType.TABLE_CHANGE, db1, Map.of("action", "CREATE"));
        changed(410, db1, "offline", "online", 401, "stalled", "true", "reason", "not heard by the leader");
        changed(500, db1, "offline", "online", 490, "stalled", "true", "reason", "unreachable");

        NodeHistory history = of(1_000, db1);

        assertEquals(List.of(new Outage(span(490, 500), true, "unreachable")), history.outages());
        assertEquals(Duration.ofSeconds(10), history.unknown());
    }

    @Test
    void countsEachOutageOfFlappingNode() {
        changed(0, db1, "unknown", "online", 0);
        for (long i = 1; i <= 5; i++) {
            changed(100 * i, db1, "online", "offline", 100 * i, "reason", "process ended", "flapping", "true");
            changed(100 * i + 50, db1, "offline", "online", 100 * i, "stalled", "false");
        }
        changed(900, db1, "online", "online", 500, "flapping", "false");

        NodeHistory history = of(1_000, db1);

        assertEquals(5, history.outages().size());
        assertEquals(75.0, history.availability().orElseThrow(), 0.001);
    }

    @Test
    void detailThatIsNoTimeCostsOnlyItself() {
        changed(0, db1, "unknown", "online", 0);
        add(10, EventType.QUORUM, Map.of("from", "a backup of cluster orders"));
        add(20, EventType.QUORUM, Map.of("from", time(15).toString()));
        add(30, EventType.RESYNC, Map.of("from", "4", "to", "4", "type", "awa.future"));
        changed(50, db1, "online", "offline", 45, "away", "yesterday");

        NodeHistory history = of(100, db1);

        assertEquals(List.of(new Outage(span(50, 100), false, "")), history.outages());
        assertEquals(Duration.ZERO, history.unknown());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outageOfLostInstanceLastsUntilItsNameIsOnlineAgain(boolean keepsId) {
        NodeStatus earlier = keepsId ? db1 : db2;
        changed(0, earlier, "unknown", "online", 0, "name", "db-1");
        event(
                110,
                EventType.TABLE_CHANGE,
                earlier,
                Map.of(
                        "name",
                        "db-1",
                        "action",
                        "DELETE",
                        "turnover",
                        "LOST",
                        "away",
                        time(100).toString(),
                        "reason",
                        "unreachable"));
        event(144, EventType.TABLE_CHANGE, db1, Map.of("action", "CREATE"));
        changed(145, db1, "unknown", "online", 145);

        NodeHistory history = of(1_000, db1);

        assertEquals(List.of(new Outage(span(100, 145), true, "unreachable")), history.outages());
        assertEquals(95.5, history.availability().orElseThrow(), 0.001);
    }

    @Test
    void cleanRestartOfInstanceKeepsEarlierOutagesAndIsUnknown() {
        changed(0, db2, "unknown", "online", 0, "name", "db-1");
        changed(60, db2, "offline", "online", 50, "name", "db-1", "stalled", "true", "reason", "unreachable");
        changed(200, db2, "online", "left", 200, "name", "db-1");
        event(201, EventType.TABLE_CHANGE, db2, Map.of("name", "db-1", "action", "DELETE", "turnover", "LEFT"));
        event(229, EventType.TABLE_CHANGE, db1, Map.of("action", "CREATE"));
        changed(230, db1, "unknown", "online", 230);

        NodeHistory history = of(1_000, db1);

        assertEquals(List.of(new Outage(span(50, 60), true, "unreachable")), history.outages());
        assertEquals(Duration.ofSeconds(30), history.unknown());
    }

    private NodeHistory of(long until, NodeStatus node) {
        return History.of(START, time(until), events, List.of(node), Optional.empty())
                .nodes()
                .get(0);
    }

    private void changed(long second, NodeStatus node, String from, String to, long away, String... others) {
        Map<String, String> details =
                new HashMap<>(Map.of("from", from, "to", to, "away", time(away).toString()));
        for (int i = 0; i < others.length; i += 2) {
            details.put(others[i], others[i + 1]);
        }
        event(second, EventType.NODE_STATUS, node, details);
    }

    private void withoutLeader(long from, long to) {
        add(to, EventType.QUORUM, Map.of("from", time(from).toString(), "to", time(to).toString()));
    }

    private void event(long second, EventType type, NodeStatus node, Map<String, String> details) {
        Map<String, String> all = new HashMap<>(details);
        all.put("node", node.id().toString());
        add(second, type, all);
    }

    private void add(long second, EventType type, Map<String, String> details) {
        events.add(new Event(
                EventStream.CLUSTER,
                events.size() + 1L,
                time(second),
                type,
                Severity.INFO,
                details.getOrDefault("name", "x"),
                "x",
                details));
    }

    private static Span span(long from, long to) {
        return new Span(time(from), time(to));
    }

    private static Instant time(long second) {
        return START.plusSeconds(second);
    }
}
