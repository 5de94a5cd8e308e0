package io.arewealive.core.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.status.Section;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeletedServicesTest {
    private final Scenario scenario = new Scenario();
    private final List<ServiceDefinition> web = List.of(
            new ServiceDefinition(Service.named("web").withHost("web.test"), (now, timeout) -> Finding.RUNNING));

    private List<String> services() {
        return scenario.status().sections().of(Section.SERVICES).stream()
                .map(ServiceStatus::name)
                .toList();
    }

    @Test
    void deletedServiceDisappearsWhileOneOfItsProbersIsOffline() {
        scenario.write(ServiceRecords.DEFINITIONS.writeAt(0, "web", Map.of("probe", "tcp", "port", "80")));
        scenario.nodes.forEach(
                node -> node.follow(records -> records.hasAny(ServiceRecords.DEFINITIONS) ? web : List.of()));
        scenario.await(0, 20, () -> services().contains("web"));
        scenario.n3.kill();
        scenario.run(5);

        new Operator(scenario).services().delete("web");

        scenario.await(0, 10, () -> services().isEmpty());
        assertEquals(List.of(), scenario.alarms());
    }

    @Test
    void serviceInTheSettingsOfAnOfflineNodeStays() {
        scenario.n3.monitor(web.get(0));
        scenario.await(0, 20, () -> services().contains("web"));

        scenario.n3.kill();
        scenario.run(30);

        assertEquals(List.of("web"), services());
    }
}
