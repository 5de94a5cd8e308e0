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
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownCausesTest {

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
        RegistrySnapshot records = records(
                Map.of(
                        "service/web",
                        state("db-2", Presence.SILENT, away.since()),
                        "service/ssh",
                        state("db-2", ofOtherService, away.since())),
                online);

        Optional<String> cause = KnownCauses.findCause(
                "service/web",
                "db-2",
                records,
                Statuses.cluster(List.of(online, away)),
                away.since().plusSeconds(seconds));

        assertEquals(isMuted, cause.isPresent());
    }

    @ParameterizedTest
    @CsvSource({
        "db-2, LEFT, SILENT, 5, true",
        "db-2, LEFT, SILENT, 60, false",
        "127.0.0.1, OFFLINE, SERVING, 60, true",
        "127.0.0.1, OFFLINE, SILENT, 60, false",
        "127.0.0.1, LEFT, SERVING, 60, true",
        "10.0.0.9, OFFLINE, SERVING, 60, false"
    })
    void absentNodeExplainsItsOwnServicesUnlessTheyHadFailedBefore(
            String host, NodeState state, Presence presence, int secondsBefore, boolean isMuted) {
        NodeStatus away = Statuses.node("db-2", state, "");
        RegistrySnapshot records =
                records(Map.of("service/web", state(host, presence, away.since().minusSeconds(secondsBefore))), away);

        Optional<String> cause = KnownCauses.findCause(
                "service/web",
                host,
                records,
                Statuses.cluster(List.of(Statuses.node("db-1", NodeState.ONLINE, ""), away)),
                away.since());

        assertEquals(isMuted, cause.isPresent());
    }

    private static RegistrySnapshot records(Map<String, StoredRecord<ServiceRecord>> states, NodeStatus node) {
        var prober = new Prober(
                node.id(),
                node.name(),
                Instant.EPOCH,
                new TreeSet<>(states.keySet()),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                new TreeSet<>(),
                Optional.empty());
        return new RegistrySnapshot(
                new TreeMap<>(states),
                new TreeMap<>(),
                new TreeMap<>(Map.of(node.id().toString(), stored(prober))),
                new TreeMap<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Map.of());
    }

    private static StoredRecord<ServiceRecord> state(String host, Presence presence, Instant since) {
        return stored(new ServiceRecord(
                new ServiceInfo("tcp", "tcp", "na", "", host),
                presence == Presence.SERVING ? StateCode.RUNNING : StateCode.SILENT,
                since,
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
