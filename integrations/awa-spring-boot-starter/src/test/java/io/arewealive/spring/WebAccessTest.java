package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

class WebAccessTest {

    @ParameterizedTest
    @CsvSource({
        // properties, the server is local, Actuator is local, the health details are public
        "server.port=8080, false, false, false",
        "server.address=0.0.0.0, false, false, false",
        "server.address=127.0.0.1 management.endpoint.health.show-details=always, true, true, false",
        "server.address=127.0.0.1 management.server.port=8081, true, false, false",
        "management.server.address=127.0.0.1 management.server.port=8081, false, true, false",
        "management.endpoint.health.show-details=when-authorized, false, false, false",
        "management.endpoint.health.show-details=always, false, false, true",
        "management.endpoint.health.group.readiness.show-details=ALWAYS, false, false, true"
    })
    void followsTheAddressesAndTheHealthProperties(
            String properties, boolean server, boolean actuator, boolean health) {
        Map<String, Object> values = new HashMap<>();
        for (String property : properties.split(" ", -1)) {
            String[] parts = property.split("=", 2);
            values.put(parts[0], parts[1]);
        }
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("test", values));

        var access = new WebAccess(environment);

        assertEquals(
                List.of(server, actuator, health),
                List.of(access.isServerLocal(), access.isActuatorLocal(), access.areHealthDetailsPublic()));
    }
}
