package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.registry.DefaultHealthContributorRegistry;

/** {@code HostApplicationIT} covers reactive indicators and the readiness probe in real applications. */
class Boot4ActuatorTest {

    @Test
    void flattensComposites() {
        HealthIndicator down = () -> Health.down().build();
        HealthIndicator silent = () -> null;
        var registry = new DefaultHealthContributorRegistry();
        registry.registerContributor("db", CompositeHealthContributor.fromMap(Map.of("orders", down)));
        registry.registerContributor("mail", silent);
        var beans = new DefaultListableBeanFactory();
        beans.registerSingleton("registry", registry);

        assertEquals(
                List.of("db.orders DOWN", "mail UNKNOWN"),
                Boot4Actuator.contributors(beans).stream()
                        .map(each -> each.path() + " " + each.check().state())
                        .sorted()
                        .toList());
    }
}
