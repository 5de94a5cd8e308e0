package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.when;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The history of an application instance that was lost a minute ago, and whose row has been deleted. */
class HistoryCommandTest extends CommandTestBase {

    @BeforeEach
    void loseInstance() {
        List<Event> events = List.of(
                event(1, 600, EventType.TABLE_CHANGE, Map.of("action", "CREATE")),
                event(2, 600, EventType.NODE_STATUS, Map.of("from", "unknown", "to", "online")),
                event(
                        3,
                        60,
                        EventType.TABLE_CHANGE,
                        Map.of("action", "DELETE", "turnover", "LOST", "reason", "process ended")));
        when(awa.servers.events.last(EventStream.CLUSTER)).thenReturn(3L);
        when(awa.servers.events.since(eq(EventStream.CLUSTER), anyLong(), anyInt()))
                .thenAnswer(call -> events.stream()
                        .skip(call.<Long>getArgument(1))
                        .limit(call.<Integer>getArgument(2))
                        .toList());
    }

    @Test
    void showsTheOutageWhileTheLossIsReported() {
        var loss = new Problem(ProblemCode.INSTANCE_LOST, Severity.WARNING, "web-2", "lost", "start another instance");
        awa.servers.withStatus(Statuses.cluster(List.of(), loss));

        String out = awa.run("history").out();

        assertTrue(out.contains("web-2") && out.contains("90.000 %") && out.contains("process ended"), out);
    }

    @Test
    void showsAReplacedInstanceOnlyIfItIsNamed() {
        awa.servers.withStatus(Statuses.cluster(List.of()));

        assertFalse(awa.run("history").out().contains("web-2"));
        var named = awa.run("history", "web-2");
        assertEquals(0, named.code(), named.err());
        assertTrue(named.out().contains("process ended"), named.out());
        assertEquals(1, awa.run("history", "web-3").code());
    }

    private static Event event(long number, int secondsAgo, EventType type, Map<String, String> details) {
        Map<String, String> all = new HashMap<>(details);
        all.put("node", new NodeId(new UUID(1, 9)).toString());
        return new Event(
                EventStream.CLUSTER,
                number,
                Statuses.NOON.minusSeconds(secondsAgo),
                type,
                Severity.INFO,
                "web-2",
                "",
                all);
    }
}
