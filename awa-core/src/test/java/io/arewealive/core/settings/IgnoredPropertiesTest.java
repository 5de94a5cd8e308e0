package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.config.ConfigProblem;
import io.arewealive.spi.RemedyStyle;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An embedded node reads no system properties, and says so. */
class IgnoredPropertiesTest {

    private final ConfigFixture fixture;

    IgnoredPropertiesTest(@TempDir Path directory) {
        fixture = new ConfigFixture(directory);
    }

    @Test
    void warnsOnceAboutAllPropertiesWithoutTheirValues() {
        fixture.embedded()
                .systemProperty("awa.http.port", "8080")
                .systemProperty("awa.snmp.v2c.community", "hidden")
                .systemProperty("awa.home", "home")
                .systemProperty("other", "x");

        assertEquals(
                List.of("awa.http.port, awa.snmp.v2c.community (system properties): ignored, because an embedded node"
                        + " reads no system properties; call set(key, value) on the builder instead"),
                warnings());
    }

    @Test
    void doesNotWarnIfTheApplicationPassesThePropertyOn() {
        fixture.embedded().systemProperty("awa.node.name", "web-1").option("awa.node.name", "web-1");

        assertEquals(List.of(), warnings());
    }

    @Test
    void doesNotWarnUnderSpringBoot() {
        fixture.embedded()
                .resource(RemedyStyle.class, RemedyStyle.SPRING_PROPERTIES)
                .systemProperty("awa.enabled", "true");

        assertEquals(List.of(), warnings());
    }

    @Test
    void doesNotWarnInTheLauncher() {
        fixture.systemProperty("awa.node.name", "db-1");

        assertEquals(List.of(), warnings());
    }

    private List<String> warnings() {
        return fixture.load().warnings().stream().map(ConfigProblem::toString).toList();
    }
}
