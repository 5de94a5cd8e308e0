package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

class AwaPropertiesTest {

    private final ConfigurableEnvironment environment = new AbstractEnvironment() {};

    @Test
    void readsEverySettingFromItsVariable() {
        Map<String, Object> variables = new HashMap<>();
        Map<String, String> expected = new HashMap<>();
        for (KeySpec<?> spec : Catalogue.all()) {
            String variable = spec.environmentName();
            variables.put(spec.isFamily() ? variable.replaceFirst("_NAME", "_MY_DB") : variable, spec.name());
            expected.put(spec.name().replace("NAME", "my_db"), spec.name());
        }
        variables(variables);

        assertEquals(expected, read());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AWA_SECURITY_KEYSTOREPASSWORD",
                "awa.security.keystorePassword",
                "awa.security.keystore_password"
            })
    void acceptsRelaxedSpellings(String name) {
        properties(Map.of(name, "secret"));

        assertEquals(Map.of("awa.security.keystore-password", "secret"), read());
    }

    @Test
    void readsTagsFromVariablesPropertiesAndYaml() throws IOException {
        variables(Map.of("AWA_NODE_TAGS_RACK_1", "left", "AWA_NODE_TAGS_ROLE", "api"));
        properties(Map.of("awa.node.tags.role", "batch", "awa.node.tags.grpc-Port", 9000));
        byte[] yaml = "awa: {node: {tags: {canary: true}}}".getBytes(StandardCharsets.UTF_8);
        new YamlPropertySourceLoader()
                .load("yaml", new ByteArrayResource(yaml))
                .forEach(environment.getPropertySources()::addLast);

        assertEquals(
                Map.of(
                        "awa.node.tags.rack_1", "left",
                        "awa.node.tags.role", "api",
                        "awa.node.tags.grpc-Port", "9000",
                        "awa.node.tags.canary", "true"),
                read());
    }

    @Test
    void recognizesMisspelledVariableOfTag() {
        variables(Map.of("AWA_NODE_TAG_HTTP", "a", "AWA_NODE_TAGS_ROLE", "b"));

        assertEquals(
                Map.of("AWA_NODE_TAG_HTTP", "AWA_NODE_TAGS_HTTP"),
                new AwaProperties(environment).misspelledVariables());
    }

    @Test
    void ignoresUnrelatedVariablesAndServiceLinks() {
        variables(Map.of(
                "AWA_HOME",
                "/opt/awa",
                "AWA_NODE_PORT",
                "tcp://127.0.0.9:7800",
                "AWA_SERVICES_PORT",
                "tcp://127.0.0.9:80",
                "AWA_SERVICES_SERVICE_HOST",
                "127.0.0.9",
                "AWA_SERVICES_PORT_80_TCP_PORT",
                "80"));
        properties(Map.of("awa.node.port", 7900));

        assertEquals(Map.of("awa.node.port", "7900"), read());
    }

    @Test
    void firstSourceReplacesWholeListOrRemovesSetting() {
        variables(Map.of("AWA_JOIN_0", "c.test:1", "AWA_FIRST", ""));
        properties(Map.of("awa.join[0]", "a.test:1", "awa.join[1]", "b.test:1", "awa.first", true));

        assertEquals(Map.of("awa.join", "c.test:1"), read());
    }

    @Test
    void joinsListsAndResolvesPlaceholders() {
        properties(Map.of("awa.checks.roots[0]", "/a,b", "awa.checks.roots[1]", "${root}", "root", "/c"));

        assertEquals(Map.of("awa.checks.roots", "/a\\,b,/c"), read());
    }

    @Test
    void portThatIsNoServiceLinkAndElementsBeyondTheTenthAreKept() {
        variables(Map.of(
                "AWA_NODE_PORT",
                "7900",
                "AWA_JOIN_10",
                "b.test:1",
                "AWA_JOIN_2",
                "a.test:1",
                "AWA_FIRST",
                "${unset:}"));
        assertEquals(Map.of("awa.node.port", "7900", "awa.join", "a.test:1,b.test:1"), read());
    }

    @ParameterizedTest
    @CsvSource({", 30, 27", "100s, 100, 90", "10d, 86400, 86400"})
    void jobsAreInterruptedBeforeTheShutdownPhaseEnds(String setting, long phase, long interrupt) {
        properties(setting == null ? Map.of() : Map.of("spring.lifecycle.timeout-per-shutdown-phase", setting));
        assertEquals(phase, ActiveTasks.phaseTimeout(environment).toSeconds());
        assertEquals(interrupt, ActiveTasks.stopTimeout(environment).toSeconds());
    }

    private void variables(Map<String, Object> variables) {
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    }

    private void properties(Map<String, Object> properties) {
        environment.getPropertySources().addLast(new MapPropertySource("file", properties));
    }

    private Map<String, String> read() {
        ConfigurationPropertySources.attach(environment);
        Map<String, String> texts = new HashMap<>();
        new AwaProperties(environment).read().forEach((key, value) -> texts.put(key, value.text()));
        return texts;
    }
}
