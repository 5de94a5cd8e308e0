package io.arewealive.core.fleet.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreliableStatesTest {
    @ParameterizedTest
    @CsvSource({
        "http, 127.0.0.1, 10.0.0., 1",
        "http, 10.0.0.9, 10.0.0., 0",
        "command, 127.0.0.1, 10.0.0., 0",
        "http, localhost, 127.0.0., 0"
    })
    void warnsOfALocalServiceOnSeveralHosts(String kind, String host, String network, int warnings) {
        var records = new TreeMap<>(Map.of(
                "service/web",
                new ServiceRecord(
                        new ServiceInfo(kind, kind, "na", "", host),
                        StateCode.RUNNING,
                        Instant.EPOCH,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Instant.EPOCH,
                        false,
                        false)));
        List<NodeStatus> nodes = List.of(node(network + 1), node(network + 2));
        List<Prober> probers = nodes.stream()
                .map(node -> new Prober(
                        node.id(),
                        node.name(),
                        Instant.EPOCH,
                        records.navigableKeySet(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        Optional.empty()))
                .toList();

        assertEquals(
                warnings,
                UnreliableStates.localToSeveral(records, probers, nodes).size());
    }

    private static NodeStatus node(String host) {
        OptionalLong none = OptionalLong.empty();
        return new NodeStatus(
                new NodeId(UUID.randomUUID()),
                host,
                host,
                7_800,
                NodeState.ONLINE,
                Role.VOTER,
                Lifetime.PERMANENT,
                none,
                none,
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                Optional.empty(),
                Instant.EPOCH,
                none,
                Optional.empty(),
                none,
                Optional.empty(),
                "");
    }
}
