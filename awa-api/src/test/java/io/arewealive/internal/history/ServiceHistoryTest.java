package io.arewealive.internal.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A service that is monitored from second 100 on; its history is requested at second 1,100. */
class ServiceHistoryTest {

    private static final Instant START = Instant.parse("2026-11-20T12:00:00Z");

    private final List<Event> events = new ArrayList<>();

    @Test
    void availabilityCountsSinceStartOfMonitoring() {
        changed(600, StateCode.RUNNING, StateCode.SILENT, Optional.empty());
        changed(610, StateCode.SILENT, StateCode.RUNNING, Optional.empty());

        PlacementHistory web = of(StateCode.RUNNING);

        assertEquals(START.plusSeconds(100), web.since());
        assertEquals(99.0, web.availability().orElseThrow(), 0.001);
        assertEquals(Duration.ofSeconds(10), web.down());
        assertEquals(1, web.outages());
    }

    @Test
    void ignoresIntendedStopAndAssumesCurrentStateWithoutEvents() {
        assertEquals(100.0, of(StateCode.RUNNING).availability().orElseThrow(), 0.001);
        assertEquals(0.0, of(StateCode.SILENT).availability().orElseThrow(), 0.001);

        changed(600, StateCode.RUNNING, StateCode.SILENT, Optional.of("it was stopped by an action"));

        PlacementHistory web = of(StateCode.SILENT);
        assertEquals(100.0, web.availability().orElseThrow(), 0.001);
        assertEquals(0, web.outages());
    }

    @Test
    void ignoresUnknownStateAndEventsBeforeMonitoring() {
        changed(50, StateCode.RUNNING, StateCode.SILENT, Optional.empty());
        changed(600, StateCode.RUNNING, StateCode.UNKNOWN, Optional.empty());

        PlacementHistory web = of(StateCode.UNKNOWN);

        assertEquals(100.0, web.availability().orElseThrow(), 0.001);
        assertEquals(Duration.ofSeconds(500), web.unknown());
        assertEquals(0, web.outages());
    }

    private PlacementHistory of(StateCode now) {
        var status = new ServiceStatus(
                "web",
                "http",
                "nginx",
                "na",
                "",
                "10.0.0.1",
                now,
                START,
                Optional.empty(),
                Optional.of("a"),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.of(START.plusSeconds(100)));
        return new ServiceTimeline(MonitoredTarget.at(status), new Span(START, START.plusSeconds(1_100)))
                .of(events, List.of());
    }

    private void changed(long second, StateCode before, StateCode now, Optional<String> cause) {
        Map<String, String> details = new HashMap<>(Map.of("code", now.code(), "previous_code", before.code()));
        cause.ifPresent(why -> details.put("cause", why));
        events.add(new Event(
                EventStream.CLUSTER,
                events.size() + 1,
                START.plusSeconds(second),
                EventType.SERVICE,
                Severity.INFO,
                "web",
                "",
                details));
    }
}
