package io.arewealive.core.fleet.registry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.Ties;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnreliableStatesTest {
    @ParameterizedTest
    @CsvSource({"true, 10.0.0., 1", "false, 10.0.0., 0", "true, 127.0.0., 0"})
    void warnsOfALocalServiceOnSeveralHosts(boolean examinesOwnHost, String network, int warnings) {
        var records = new TreeMap<>(Map.of(
                "service/web",
                new ServiceRecord(
                        new ServiceInfo("shop", "shop", "na", "", "127.0.0.1"),
                        StateCode.RUNNING,
                        Instant.EPOCH,
                        Optional.empty(),
                        Optional.empty(),
                        false,
                        Instant.EPOCH,
                        false,
                        false,
                        Presence.SERVING,
                        Ties.NONE)));
        List<NodeStatus> nodes = List.of(node(network + 1), node(network + 2));
        List<Prober> probers = nodes.stream()
                .map(node -> new Prober(
                        node.id(),
                        node.name(),
                        Instant.EPOCH,
                        records.navigableKeySet(),
                        new TreeMap<>(),
                        new TreeMap<>(),
                        Optional.empty(),
                        Optional.of(new Prober.Bindings(
                                examinesOwnHost ? Map.of("service/web", Set.of(Handling.PROBE)) : Map.of(), Map.of())),
                        new TreeSet<>(),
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
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NodeInfo.UNKNOWN);
    }
}
