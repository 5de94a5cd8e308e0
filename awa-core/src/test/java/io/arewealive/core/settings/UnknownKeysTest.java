package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.config.ConfigProblem;
import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class UnknownKeysTest {

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    static Stream<KeySpec<?>> keys() {
        return Catalogue.all().stream().filter(spec -> !spec.isFamily());
    }

    @Test
    void reportsLineAndNearestKeyOfUnknownKey() {
        fixture.file("awa.properties", "# ports", "awa.node.prot=7800");

        assertEquals(
                "awa.node.prot (awa.properties:2): is not known; the nearest setting is awa.node.port",
                fixture.onlyProblem().toString());
    }

    @Test
    void rejectsUnknownOptionsAndSystemProperties() {
        fixture.option("awa.clustre", "x", "option --set")
                .systemProperty("awa.jion", "y")
                .option("bind", "z");

        assertEquals(
                List.of(
                        "awa.clustre (option --set): is not known; the nearest setting is awa.cluster",
                        "awa.jion (system property awa.jion): is not known; the nearest setting is awa.join",
                        "bind (builder): is not known; the nearest setting is awa.bind"),
                fixture.problems().stream().map(Object::toString).sorted().toList());
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "awa., 1, the nearest setting is",
        "awa.node.port=, 1, must be a whole number between 0 and 65535",
        "server.port=, 0, ''",
        "'', 0, ''"
    })
    void rejectsHugeLineQuicklyWithShortMessage(String begin, int errors, String rule) {
        String text = "x".repeat(1_000_000);
        fixture.file("awa.properties", begin + text).variable("AWA_" + text, "1");

        List<ConfigProblem> problems = assertTimeoutPreemptively(Duration.ofSeconds(10), fixture::problems);

        assertEquals(errors, problems.size());
        assertTrue(problems.toString().length() < 3_000 && problems.toString().contains(rule), problems.toString());
    }

    @Test
    void onlyWarnsOfUnknownVariable() {
        fixture.variable("AWA_CLUSTRE", "x").variable("AWA_HOME", "/opt/awa").variable("HOME", "/root");

        assertEquals(
                List.of(
                        "AWA_CLUSTRE (environment AWA_CLUSTRE): is not known and has no effect; the most similar variable is"
                                + " AWA_CLUSTER"),
                fixture.load().warnings().stream().map(Object::toString).toList());
    }

    @Test
    void ignoresOtherSystemProperties() {
        fixture.systemProperty("java.home", "/x").systemProperty("awake", "y").systemProperty("awa.home", "/opt/awa");

        assertEquals(List.of(), fixture.problems());
    }

    @ParameterizedTest
    @MethodSource("keys")
    void mapsVariableOfEachKeyToThatKey(KeySpec<?> spec) {
        assertEquals(
                spec.name(), Catalogue.keyOfVariable(spec.environmentName()).orElseThrow());
    }

    @Test
    void hasUniqueVariableForEachKey() {
        Set<String> variables = keys().map(KeySpec::environmentName).collect(Collectors.toSet());

        assertEquals(keys().count(), variables.size());
    }

    @Test
    void readsVariableOfKeyWithDashes() {
        fixture.variable("AWA_SECURITY_KEYSTORE_PASSWORD", "pw");

        assertEquals("pw", fixture.load().security().password().orElseThrow());
    }

    @Test
    void acceptsAnyNameInFamily() {
        fixture.file("awa.properties", "awa.snmp.users.Ops-1.auth-protocol = SHA-512")
                .variable("AWA_SNMP_USERS_MONITOR_PRIV_PASSWORD", "long enough");

        AwaConfig config = fixture.load();

        assertEquals(
                "SHA-512", config.setting("awa.snmp.users.Ops-1.auth-protocol").orElseThrow());
        assertEquals(
                "long enough",
                config.setting("awa.snmp.users.monitor.priv-password").orElseThrow());
    }

    @Test
    void rejectsInvalidValueInFamilyWithoutShowingSecret() {
        fixture.file(
                "awa.properties", "awa.snmp.users.ops.auth-protocol = MD5", "awa.snmp.users.ops.auth-password=short");

        String all = fixture.problems().toString();

        assertEquals(2, fixture.problems().size());
        assertTrue(all.contains("\"MD5\" must be one of SHA-256, SHA-512"), all);
        assertTrue(!all.contains("short") && all.contains("at least 8 characters"), all);
    }

    @Test
    void hasDescriptionAndRuleForEachKey() {
        List<String> incomplete = Catalogue.all().stream()
                .filter(spec ->
                        !spec.description().endsWith(".") || spec.type().rule().isBlank())
                .map(KeySpec::name)
                .toList();

        assertEquals(List.of(), incomplete);
    }
}
