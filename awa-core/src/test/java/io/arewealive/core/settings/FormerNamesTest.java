package io.arewealive.core.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.config.ConfigProblem;
import io.arewealive.core.fleet.check.CheckDefinition;
import io.arewealive.core.settings.keys.FormerNames;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormerNamesTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "awa.witness, awa.tie-breaker",
        "AWA_WITNESS, awa.tie-breaker",
        "awa.witness.user, awa.tie-breaker.user",
        "awa.drivers.a.kind, awa.hooks.a.kind",
        "awa.instances.b.ip, awa.machines.b.ip",
        "awa.services.c.least, awa.services.c.min",
        "awa.services.c.most, awa.services.c.max"
    })
    void formerNameInAFileIsAnErrorThatNamesTheCurrentOne(String former, String current) {
        ConfigProblem problem = new ConfigFixture(directory)
                .file("awa.properties", former + "=x")
                .onlyProblem();

        assertEquals("has been renamed to " + current + "; use the new name", problem.message());
    }

    @Test
    void formerVariableIsAnErrorThatNamesTheCurrentOne() {
        ConfigProblem problem = new ConfigFixture(directory)
                .variable("AWA_WITNESS_PASSWORD", "not-for-logs")
                .onlyProblem();

        assertEquals("AWA_WITNESS_PASSWORD", problem.key());
        assertEquals("has been renamed to AWA_TIE_BREAKER_PASSWORD; use the new name", problem.message());
    }

    @Test
    void formerNameOfALimitIsReadOnlyFromAStoredService() {
        Map<String, String> former = Map.of("probe", "disk", "least", "5%");

        assertEquals(
                "awa.services.a.least has been renamed to awa.services.a.min; use the new name",
                assertThrows(IllegalArgumentException.class, () -> ServiceSettings.forAllNodes("a", former))
                        .getMessage());
        assertEquals(
                Optional.of("5%"),
                ServiceSettings.forAllNodes("a", FormerNames.withCurrentParts(former))
                        .find("min"));
    }

    @Test
    void formerNameOfALimitIsReadOnlyFromAStoredCheck() {
        String former = "{\"a\": {\"type\": \"load\", \"most\": 3}}";

        assertEquals(
                "check a: most has been renamed to max; use the new name",
                assertThrows(IllegalArgumentException.class, () -> CheckDefinition.readNew(former))
                        .getMessage());
        assertEquals(Optional.of("3"), CheckDefinition.read(former).get(0).find("max"));
    }

    /** Otherwise a cluster would report different settings during an upgrade. */
    @Test
    void fingerprintOfAServiceIsThatOfEarlierVersions() {
        var current = new ServiceSettings("a", Map.of("probe", "disk", "min", "5%"));

        assertEquals("afacc10d", current.fingerprint());
    }
}
