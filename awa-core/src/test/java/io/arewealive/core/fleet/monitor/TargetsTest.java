package io.arewealive.core.fleet.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.rules.TargetController;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TargetsTest {
    private final List<String> removed = new ArrayList<>();
    private final Targets targets = new Targets(
            definition -> new TargetController(definition, false),
            target -> removed.add(target.definition().fingerprint()));

    private static ServiceDefinition web(String settings) {
        return new ServiceDefinition(Service.named("web"), (now, timeout) -> Finding.RUNNING).withFingerprint(settings);
    }

    @Test
    void controllerIsReplacedOnlyIfItsDefinitionChanges() {
        targets.follow("store", List.of(web("first")));
        targets.follow("store", List.of(web("first")));
        assertEquals(List.of(), removed);

        targets.follow("store", List.of(web("second")));
        targets.retainSources(Set.of("store"));
        assertEquals(List.of("first"), removed);

        targets.retainSources(Set.of());
        assertEquals(List.of("first", "second"), removed);
        assertEquals(3, targets.changes());
    }

    @Test
    void sourceNeitherReplacesNorRemovesAServiceOfTheSettings() {
        targets.addOwn(web("own"));
        targets.follow("store", List.of(web("stored")));
        targets.follow("store", List.of());
        assertEquals(List.of(), removed);
    }
}
