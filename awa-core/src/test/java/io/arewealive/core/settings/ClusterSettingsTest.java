package io.arewealive.core.settings;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.settings.keys.Catalogue;
import io.arewealive.core.settings.keys.KeySpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterSettingsTest {

    @TempDir
    Path directory;

    private ConfigFixture fixture;

    @BeforeEach
    void setUp() {
        fixture = new ConfigFixture(directory);
    }

    @Test
    void passesClusterSettingsToNewCluster() {
        fixture.file("awa.properties", "awa.profile=fast", "awa.node.name=db-1");

        assertEquals(Map.of("awa.profile", "fast"), fixture.load().clusterSeed());
    }

    @Test
    void prefersClusterOverFile() {
        AwaConfig own = fixture.file("awa.properties", "awa.voters.max=5").load();

        AwaConfig config = ClusterSettings.apply(own, Map.of("awa.voters.max", "1", "awa.profile", "wan"));

        assertEquals(1, config.votersMax());
        assertEquals(ofSeconds(3), config.liveness().suspect());
        assertEquals(own.identity(), config.identity());
        assertEquals(
                "cluster",
                config.settings().stream()
                        .filter(setting -> setting.key().equals("awa.profile"))
                        .findFirst()
                        .orElseThrow()
                        .origin());
    }

    @Test
    void ignoresFileWhereClusterHasDefault() {
        AwaConfig own = fixture.file("awa.properties", "awa.voters.max=5").load();

        assertEquals(3, ClusterSettings.apply(own, Map.of()).votersMax());
    }

    @Test
    void ignoresSettingsOfNewerVersion() {
        assertEquals(
                1,
                ClusterSettings.apply(fixture.load(), Map.of("awa.future", "x", "awa.voters.max", "1"))
                        .votersMax());
    }

    /** A value other than the default, and the same value in a different notation. */
    private static final Map<String, List<String>> OTHERS = Map.ofEntries(
            Map.entry("awa.profile", List.of("wan", "wan")),
            Map.entry("awa.voters.max", List.of("5", "5")),
            Map.entry("awa.liveness.beat", List.of("150ms", "150ms")),
            Map.entry("awa.liveness.suspect", List.of("60s", "1m")),
            Map.entry("awa.lease", List.of("4000ms", "4s")),
            Map.entry("awa.liveness.confirm", List.of("1000ms", "1s")),
            Map.entry("awa.changes.keep", List.of("500", "500")),
            Map.entry("awa.kv.max-bytes", List.of("1024KiB", "1MiB")),
            Map.entry("awa.events.keep", List.of("24h,10", "1d, 10")),
            Map.entry("awa.min-instances", List.of("2", "2")),
            Map.entry("awa.notify.hold", List.of("60000ms", "1m")));

    static Stream<KeySpec<?>> clusterWide() {
        return Catalogue.all().stream().filter(KeySpec::clusterWide);
    }

    @ParameterizedTest
    @MethodSource("clusterWide")
    void reportsOverriddenSettingWithEffectiveValue(KeySpec<?> spec) {
        String key = spec.name();
        String other = OTHERS.get(key).get(0);
        String same = OTHERS.get(key).get(1);
        AwaConfig defaults = fixture.load();
        String defaultValue = defaults.setting(key).orElseThrow();
        AwaConfig own = fixture.file("awa.properties", key + "=" + other).load();

        assertEquals(Map.of(key, defaultValue), ClusterSettings.overridden(own, Map.of()));
        assertEquals(Map.of(), ClusterSettings.overridden(own, Map.of(key, same)));
        assertEquals(Map.of(), ClusterSettings.overridden(defaults, Map.of(key, other)));
        assertEquals(
                Map.of(),
                ClusterSettings.overridden(
                        fixture.file("awa.properties", key + "=" + defaultValue).load(), Map.of()));
    }

    @Test
    void validatesNewValueTogetherWithCurrentOnes() {
        Map<String, String> current = Map.of("awa.profile", "fast");

        assertEquals(Optional.empty(), ClusterSettings.refusal(current, "awa.liveness.beat", "60ms"));
        assertTrue(ClusterSettings.refusal(current, "awa.liveness.beat", "61ms").isPresent());
        assertTrue(ClusterSettings.refusal(current, "awa.voters.max", "2").isPresent());
        assertEquals(Optional.empty(), ClusterSettings.refusal(current, "awa.profile", ""));
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 1_000, 100_000, 1_000_000})
    void rejectsLongTextQuicklyWithShortMessage(int length) {
        String text = "x".repeat(length);

        assertTimeoutPreemptively(ofSeconds(10), () -> {
            for (String key : List.of("awa.profile", "awa.profil" + text, text, "awa.snmp.users." + text + ".user")) {
                String refusal = ClusterSettings.refusal(Map.of(), key, text).orElseThrow();
                assertTrue(refusal.length() < 3_000, refusal.length() + " characters");
                assertTrue(refusal.contains("must be one of") || refusal.contains("the nearest setting is"), refusal);
            }
        });
    }

    @Test
    void acceptsOnlyClusterWideSettings() {
        assertTrue(ClusterSettings.refusal(Map.of(), "awa.node.name", "x")
                .orElseThrow()
                .contains("per-node setting"));
        assertTrue(ClusterSettings.refusal(Map.of(), "awa.profil", "x")
                .orElseThrow()
                .contains("awa.profile"));
    }
}
