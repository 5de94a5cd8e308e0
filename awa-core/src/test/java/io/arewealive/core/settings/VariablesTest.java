package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.types.HostPort;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VariablesTest {

    private static final String PASSWORD = "awa.security.keystore-password";

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    private String password() {
        return fixture.load().security().password().orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"${file:secret}", "${file:UTF-8:secret}"})
    void readsSecretFromFileWithoutLastLineEnd(String expression) {
        fixture.file("secret", "Schlüssel, 1").option(PASSWORD, expression);

        assertEquals("Schlüssel, 1", password());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a${b}", "a$${b}", "${env:HOME}", "\\$1", "$", "${"})
    void keepsSpecialCharactersOfReferencedSecret(String text) {
        fixture.file("secret", text).variable("SECRET", text);

        assertEquals(
                text,
                fixture.option(PASSWORD, "${file:secret}")
                        .load()
                        .security()
                        .password()
                        .orElseThrow());
        assertEquals(
                text,
                fixture.option(PASSWORD, "${env:SECRET}")
                        .load()
                        .security()
                        .password()
                        .orElseThrow());
    }

    @Test
    void readsSecretFromEnvironment() {
        fixture.variable("KEY_PASSWORD", "p,w").file("awa.properties", PASSWORD + "=${env:KEY_PASSWORD}");

        assertEquals("p,w", password());
    }

    @Test
    void readsListFromOneVariable() {
        fixture.variable("PEERS", "a:1, b:2").file("awa.properties", "awa.join=${env:PEERS}");

        assertEquals(
                List.of(new HostPort("a", 1), new HostPort("b", 2)),
                fixture.load().start().join());
    }

    @Test
    void resolvesOtherSettingsAndTheirDefaults() {
        fixture.option("awa.data", "/srv/${awa.cluster}/${awa.node.votes}").option("awa.cluster", "orders");

        assertEquals(
                fixture.home().resolve("/srv/orders/auto"),
                fixture.load().place().directory().orElseThrow());
    }

    @Test
    void usesDefaultOfMissingVariable() {
        fixture.option("awa.cluster", "${env:CLUSTER:-orders}");

        assertEquals("orders", fixture.load().identity().cluster());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "${env:MISSING}",
                "${file:missing}",
                "${sys:missing}",
                "${nothing}",
                "${url:UTF-8:http://localhost/}",
                "${script:javascript:1}",
                "${dns:address|localhost}",
                "${const:java.lang.Integer.MAX_VALUE}"
            })
    void reportsUnresolvableVariable(String expression) {
        fixture.file("awa.properties", "", "awa.cluster = x" + expression);

        var problem = fixture.onlyProblem();

        assertEquals("awa.cluster", problem.key());
        assertEquals("awa.properties:2", problem.origin());
        String named = expression.replace("${file:", "${file:" + fixture.home() + File.separator);
        assertTrue(problem.message().startsWith(named + " "), problem::message);
    }

    @Test
    void rejectsCircularReference() {
        fixture.option("awa.cluster", "${awa.node.name}").option("awa.node.name", "${awa.cluster}");

        assertEquals(
                List.of(
                        "awa.cluster (builder): cannot be resolved: its variables refer to each other",
                        "awa.node.name (builder): cannot be resolved: its variables refer to each other"),
                fixture.problems().stream().map(Object::toString).sorted().toList());
    }

    @Test
    void readsDoubleDollarAsDollar() {
        fixture.option(PASSWORD, "a$${b}");

        assertEquals("a${b}", password());
    }

    @Test
    void masksSecretFromVariable() {
        fixture.variable("KEY_PASSWORD", "hush-hush").option(PASSWORD, "${env:KEY_PASSWORD}");

        assertFalse(fixture.load().settings().toString().contains("hush-hush"));
    }
}
