package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServiceLinksTest {

    @TempDir
    Path directory;

    /** Returns the prefixes of all setting variables: Kubernetes could have a service with such a name. */
    private static Set<String> services() {
        Set<String> services = new TreeSet<>();
        for (KeySpec<?> spec : Catalogue.all()) {
            String name = spec.environmentName();
            for (int at = name.indexOf('_'); at > 0; at = name.indexOf('_', at + 1)) {
                services.add(name.substring(0, at));
            }
            services.add(name);
        }
        return services;
    }

    private static Map<String, String> variablesOf(String service) {
        return Map.of(
                service + "_SERVICE_HOST", "10.96.3.4",
                service + "_SERVICE_PORT", "7091",
                service + "_SERVICE_PORT_JMX", "7091",
                service + "_PORT", "tcp://10.96.3.4:7091",
                service + "_PORT_7091_TCP", "tcp://10.96.3.4:7091",
                service + "_PORT_7091_TCP_PROTO", "tcp",
                service + "_PORT_7091_TCP_PORT", "7091",
                service + "_PORT_7091_TCP_ADDR", "10.96.3.4");
    }

    @Test
    void ignoresVariablesOfServicesWithAnyName() {
        AwaConfig alone = new ConfigFixture(directory).load();
        var machine = new ConfigFixture(directory);
        services().forEach(service -> variablesOf(service).forEach(machine::variable));

        AwaConfig withServices = machine.load();

        assertEquals(alone.settings(), withServices.settings());
        assertEquals(
                List.of("AWA_HTTP_PORT", "AWA_JMX_PORT", "AWA_NODE_PORT", "AWA_SNMP_PORT"),
                withServices.warnings().stream()
                        .map(problem -> problem.key())
                        .filter(key -> !key.matches(
                                "AWA_(SERVICES|MACHINES|NODE_TAGS)_.*")) // users choose the rest of these names
                        .sorted()
                        .toList());
    }

    @Test
    void readsPortThatWasSetBesideServiceOfSameName() {
        var machine = new ConfigFixture(directory);
        variablesOf("AWA_NODE").forEach(machine::variable);

        assertEquals(
                7_801,
                machine.variable("AWA_NODE_PORT", "7801")
                        .load()
                        .identity()
                        .port()
                        .orElseThrow());
    }

    @Test
    void warnsOfVariableThatOnlyResemblesServiceLink() {
        AwaConfig config = new ConfigFixture(directory)
                .variable("AWA_SERVICE_PORT", "7800")
                .load();

        assertTrue(config.warnings().toString().contains("AWA_SERVICE_PORT"), config.warnings()::toString);
    }
}
