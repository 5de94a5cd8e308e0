package io.arewealive.core.fleet.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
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
        "LEFT, '', 110, RUNNING, true",
        "LEFT, '', 130, RUNNING, false",
        "LEFT, '', 130, SILENT, true",
        "OFFLINE, left and did not return, 1, RUNNING, false",
        "OFFLINE, unreachable, 130, RUNNING, true"
    })
    void stoppedNodeMutesAHostThatAnswersForTwoMinutes(
            NodeState state, String reason, int seconds, StateCode ofOtherService, boolean isMuted) {
        NodeStatus away = Statuses.node("db-2", state, reason);
        NodeStatus online = Statuses.node("db-1", NodeState.ONLINE, "");
        var states =
                new TreeMap<>(Map.of("service/web", onHost(StateCode.SILENT), "service/ssh", onHost(ofOtherService)));
        var prober = new Prober(
                online.id(),
                "db-1",
                Instant.EPOCH,
                states.navigableKeySet(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty());
        var records = new RegistrySnapshot(
                states,
                new TreeMap<>(),
                new TreeMap<>(Map.of(online.id().toString(), stored(prober))),
                new TreeMap<>(),
                new TreeMap<>());

        Optional<String> cause = AlertSuppression.findCause(
                "service/web",
                "db-2",
                records,
                Statuses.cluster(List.of(online, away)),
                away.since().plusSeconds(seconds));

        assertEquals(isMuted, cause.isPresent());
    }

    private static StoredRecord<ServiceRecord> onHost(StateCode code) {
        return stored(new ServiceRecord(
                new ServiceInfo("tcp", "tcp", "na", "", "db-2"),
                code,
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                false,
                Instant.EPOCH,
                false,
                false));
    }

    private static <T> StoredRecord<T> stored(T record) {
        return new StoredRecord<>(1, 0, Optional.of(record), Optional.empty());
    }
}
