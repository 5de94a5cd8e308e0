package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerNamesTest {
    private static final String TIE_BREAKER = "awa.tie-breaker";

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "awa.witness, awa.witness",
        "AWA_WITNESS, awa.witness",
        "awa.tie-breaker, awa.tie-breaker",
        "AWA_TIE_BREAKER, awa.tie-breaker"
    })
    void bothNamesFindASettingThatIsListedAsItWasWritten(String written, String listed) {
        AwaConfig config = new ConfigFixture(directory)
                .file("awa.properties", written + "=file:/shared")
                .load();

        assertEquals(Optional.of("file:/shared"), config.setting(TIE_BREAKER));
        assertEquals(Optional.of("file:/shared"), config.setting("awa.witness"));
        assertEquals(
                List.of(listed),
                config.settings().stream()
                        .filter(each -> each.value().equals("file:/shared"))
                        .map(Setting::key)
                        .toList());
        assertEquals(List.of(), config.warnings());
    }

    @Test
    void formerNameInALaterSourceOverridesTheCurrentOne() {
        AwaConfig config = new ConfigFixture(directory)
                .file("awa.properties", TIE_BREAKER + "=file:/a")
                .variable("AWA_WITNESS", "file:/b")
                .load();

        assertEquals(Optional.of("file:/b"), config.setting(TIE_BREAKER));
    }

    @Test
    void currentNameWinsWithinOneSource() {
        AwaConfig config = new ConfigFixture(directory)
                .file("awa.properties", TIE_BREAKER + "=file:/a", "awa.witness=file:/b")
                .load();

        assertEquals(Optional.of("file:/a"), config.setting(TIE_BREAKER));
        assertEquals(
                List.of("awa.witness"),
                config.warnings().stream().map(ConfigProblem::key).toList());
    }

    @Test
    void secretStaysMaskedUnderItsFormerName() {
        AwaConfig config = new ConfigFixture(directory)
                .option("awa.witness", "jdbc:postgresql://127.0.0.1/a")
                .variable("AWA_WITNESS_PASSWORD", "not-for-logs")
                .load();

        assertEquals(Optional.of("not-for-logs"), config.setting("awa.tie-breaker.password"));
        assertFalse(config.settings().toString().contains("not-for-logs"));
    }

    @Test
    void familiesMayMixBothNames() {
        AwaConfig config = new ConfigFixture(directory)
                .file(
                        "awa.properties",
                        "awa.drivers.a.kind=script",
                        "awa.hooks.a.start=true",
                        "awa.drivers.a.stop=${awa.drivers.a.start}",
                        "awa.instances.b.ip=127.0.0.1")
                .load();

        assertEquals(Optional.of("true"), config.setting("awa.hooks.a.stop"));
        assertEquals(
                List.of("b"),
                ServiceSettings.instances(config).stream()
                        .map(ServiceSettings::name)
                        .toList());
    }

    @Test
    void probeRefusesBothNamesOfALimit() {
        var both = new ServiceSettings("a", Map.of("probe", "disk", "min", "5%", "least", "6%"));

        assertEquals(
                "least is the former name of min; remove one of them",
                assertThrows(IllegalArgumentException.class, () -> both.probe(ServiceSettings.probeProviders()))
                        .getMessage());
    }

    /** Otherwise a cluster would report different settings during an upgrade. */
    @Test
    void fingerprintOfAServiceIsThatOfEarlierVersions() {
        var current = new ServiceSettings("a", Map.of("probe", "disk", "min", "5%"));

        assertEquals("afacc10d", current.fingerprint());
    }
}
