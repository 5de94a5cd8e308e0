package io.arewealive.core.fleet.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.Ties;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.testkit.Statuses;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertSuppressionTest {

    @ParameterizedTest
    @CsvSource({
        "LEFT, '', 110, SERVING, true",
        "LEFT, '', 130, SERVING, false",
        "LEFT, '', 130, SILENT, true",
        "LEFT, '', 130, REFUSED, false",
        "OFFLINE, left and did not return, 1, SERVING, false",
        "OFFLINE, unreachable, 130, SERVING, true"
    })
    void stoppedNodeMutesAHostThatAnswersForTwoMinutes(
            NodeState state, String reason, int seconds, Presence ofOtherService, boolean isMuted) {
        NodeStatus away = Statuses.node("db-2", state, reason);
        NodeStatus online = Statuses.node("db-1", NodeState.ONLINE, "");
        var states =
                new TreeMap<>(Map.of("service/web", onHost(Presence.SILENT), "service/ssh", onHost(ofOtherService)));
        var prober = new Prober(
                online.id(),
                "db-1",
                Instant.EPOCH,
                states.navigableKeySet(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty());
        var records = new RegistrySnapshot(
                states,
                new TreeMap<>(),
                new TreeMap<>(Map.of(online.id().toString(), stored(prober))),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Map.of());

        Optional<String> cause = AlertSuppression.findCause(
                "service/web",
                "db-2",
                records,
                Statuses.cluster(List.of(online, away)),
                away.since().plusSeconds(seconds));

        assertEquals(isMuted, cause.isPresent());
    }

    private static StoredRecord<ServiceRecord> onHost(Presence presence) {
        return stored(new ServiceRecord(
                new ServiceInfo("tcp", "tcp", "na", "", "db-2"),
                presence == Presence.SERVING ? StateCode.RUNNING : StateCode.SILENT,
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                false,
                Instant.EPOCH,
                false,
                false,
                presence,
                Ties.NONE));
    }

    private static <T> StoredRecord<T> stored(T record) {
        return new StoredRecord<>(1, 0, Optional.of(record), Optional.empty());
    }
}
