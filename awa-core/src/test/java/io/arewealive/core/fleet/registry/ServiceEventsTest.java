package io.arewealive.core.fleet.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Flapping;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ServiceEvents;
import io.arewealive.core.fleet.service.ServiceEvents.CurrentState;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.Ties;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ServiceEventsTest {

    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    private static final ServiceInfo SERVICE_INFO = new ServiceInfo("db", "mariadb", "slave", "", "10.0.0.47");
    private static final Observation SILENT =
            Observation.of(Finding.of(StateCode.DATABASE_SILENT, "connection refused"));

    private Optional<ServiceRecord> stored = Optional.empty();
    private final List<ClusterEventDraft> events = new ArrayList<>();
    private Flapping flapping = Flapping.NONE;

    @Test
    @Tag("H5")
    void publishesChangeOnceWithPreviousState() {
        update(Observation.HEALTHY, 0, false);
        update(Observation.HEALTHY, 1, false);
        assertEquals(List.of(), events);

        update(SILENT, 2, false);
        update(Observation.of(Finding.of(StateCode.DATABASE_SILENT, "no route to host")), 3, false);

        assertEquals(1, events.size());
        ClusterEventDraft event = events.get(0);
        assertEquals(Severity.CRITICAL, event.severity());
        assertEquals("node11: Database communication failure: connection refused", event.message());
        assertEquals(
                Map.of(
                        "type", "services",
                        "name", "node11",
                        "ip", "10.0.0.47",
                        "previous_state", "running",
                        "previous_code", "000000",
                        "state", "Database communication failure",
                        "code", "ER0003"),
                event.details());
        assertEquals(NOON.plusSeconds(2), stored.orElseThrow().since());
    }

    @Test
    @Tag("H6")
    void publishesNewServiceExceptDuringStartup() {
        update(SILENT, 0, false);
        assertEquals(List.of(), events);

        stored = Optional.empty();
        update(SILENT, 1, true);
        assertEquals(
                List.of("node11 is new: Database communication failure: connection refused"),
                events.stream().map(ClusterEventDraft::message).toList());
    }

    @Test
    void storesNewDescriptionWithoutEvent() {
        update(Observation.HEALTHY, 0, false);
        var master = new ServiceInfo("db", "mariadb", "master", "", "10.0.0.47");

        stored = ServiceEvents.of(
                        stored,
                        new CurrentState(
                                Level.SERVICES,
                                "node11",
                                master,
                                Observation.HEALTHY,
                                flapping,
                                NOON,
                                false,
                                Ties.NONE),
                        false,
                        Optional.empty())
                .map(ServiceEvents::record);

        assertEquals(master, stored.orElseThrow().info());
    }

    @Test
    void doesNotAlertIfNodeOfServiceIsOffline() {
        update(Observation.HEALTHY, 0, false);

        ClusterEventDraft event = ServiceEvents.of(
                        stored,
                        new CurrentState(
                                Level.SERVICES, "node11", SERVICE_INFO, SILENT, flapping, NOON, false, Ties.NONE),
                        false,
                        Optional.of("db-2 is offline"))
                .flatMap(ServiceEvents::notice)
                .orElseThrow();

        assertEquals(Severity.INFO, event.severity());
        assertEquals("db-2 is offline", event.details().get("cause"));
    }

    /** While a service is flapping, its state is still recorded, but without events. */
    @Test
    void publishesOnlyStartAndEndOfFlapping() {
        update(Observation.HEALTHY, 0, false);
        for (int i = 1; i <= 100; i++) {
            flapping = flapping.withChange(NOON.plusSeconds(i).toEpochMilli());
            update(i % 2 == 0 ? Observation.HEALTHY : SILENT, i, false);
        }
        assertEquals(Flapping.START_THRESHOLD, events.size());
        assertEquals(Severity.CRITICAL, events.get(Flapping.START_THRESHOLD - 1).severity());

        for (Observation now : List.of(SILENT, Observation.HEALTHY, SILENT)) {
            int second =
                    (int) Duration.between(NOON, stored.orElseThrow().since()).toSeconds() + 10;
            update(now, second, false);
            assertEquals(now.code(), stored.orElseThrow().code());
        }
        assertEquals(Flapping.START_THRESHOLD, events.size());

        Instant later = NOON.plus(Duration.ofHours(1));
        assertEquals(true, flapping.isSteady(later.toEpochMilli()));
        flapping = Flapping.NONE;
        update(Observation.HEALTHY, 3_600, false);

        assertEquals(Flapping.START_THRESHOLD + 1, events.size());
        assertEquals(
                "node11 is stable again: running",
                events.get(Flapping.START_THRESHOLD).message());
    }

    @Test
    void flappingThatBeginsWhileTheServiceRunsIsAWarning() {
        update(SILENT, 0, false);
        for (int i = 1; i <= Flapping.START_THRESHOLD; i++) {
            flapping = flapping.withChange(NOON.plusSeconds(i).toEpochMilli());
            update(i % 2 == 0 ? SILENT : Observation.HEALTHY, i, false);
        }

        assertEquals(Severity.WARNING, events.get(events.size() - 1).severity());
    }

    private void update(Observation finding, int second, boolean isNew) {
        var state = new CurrentState(
                Level.SERVICES, "node11", SERVICE_INFO, finding, flapping, NOON.plusSeconds(second), false, Ties.NONE);
        ServiceEvents.of(stored, state, isNew, Optional.empty()).ifPresent(change -> {
            stored = ServiceRecords.STATES.find("service/node11", ServiceRecords.STATES.write(change.record()));
            assertEquals(change.record(), stored.orElseThrow());
            change.notice().ifPresent(events::add);
        });
    }
}
