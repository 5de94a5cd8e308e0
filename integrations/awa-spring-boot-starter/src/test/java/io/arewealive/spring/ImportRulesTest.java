package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportRulesTest {

    @Test
    void skipsOwnAndExcludedContributorsAndPutsEssentialOnesFirst() {
        var rules = new ImportRules(true, List.of("db", "mail"), List.of("queue", "mail", "redis"));

        Map<String, Contributor> selected = rules.select(contributors(
                "awa", "awaJoin", "readinessState", "livenessState", "db.orders", "dbx", "mail", "queue.in"));

        assertEquals(List.of("queue.in", "dbx"), List.copyOf(selected.keySet()));
        assertEquals(List.of("mail", "redis"), rules.unmatchedEssentials(selected));
        assertTrue(rules.optionsOf(selected.get("queue.in")).isEssential());
        HealthOptions options = rules.optionsOf(selected.get("dbx"));
        assertFalse(options.isEssential());
        assertTrue(options.isImported());
        assertEquals(Duration.ofSeconds(10), options.interval());
    }

    @Test
    void namesAreValidAndUnique() {
        String longName = "x".repeat(64);

        Map<String, Contributor> selected = new ImportRules(true, List.of(), List.of())
                .select(contributors("a b", "a_b", "-c", "", longName + "1", longName + "2"));

        assertEquals(
                List.of("a_b", "_", "_c", "a_b-2", longName, "x".repeat(62) + "-2"), List.copyOf(selected.keySet()));
        assertEquals("a_b", selected.get("a_b").path());
    }

    @ParameterizedTest
    @CsvSource({"UP, UP", "DOWN, DOWN", "OUT_OF_SERVICE, DOWN", "Warning, DEGRADED", "UNKNOWN, UNKNOWN", "ODD, UNKNOWN"
    })
    void statusBecomesState(String status, HealthState state) {
        assertEquals(state, new Contributor("queue", () -> status).check().state());
    }

    private static List<Contributor> contributors(String... paths) {
        return Stream.of(paths).map(path -> new Contributor(path, () -> "UP")).toList();
    }
}
