package io.arewealive.http.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.http.ExampleCluster;
import io.arewealive.http.ExampleClusters;
import io.arewealive.http.testkit.Programs;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsIT {

    private static final Path SHARE = Path.of("../../awa-standalone/src/dist/share/prometheus");
    private static final Pattern NAME = Pattern.compile("\\bawa_[a-z_]+");

    private final ExampleCluster cluster = ExampleClusters.withOutage(30);

    @BeforeEach
    void addKeysAndDisk(@TempDir Path data) {
        cluster.set(new LocalState(
                LocalState.Phase.RUNNING,
                Duration.ofMillis(250),
                Optional.of(Instant.ofEpochSecond(2_000_000_000)),
                Optional.of(data)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void followsConventionsOfPrometheus(boolean quorum) throws Exception {
        cluster.setQuorum(quorum);
        cluster.change("db-4", Map.of("name", "a\"b\\c\nü"));

        Programs.promtool(Metrics.of(cluster.awa()), "check", "metrics");
    }

    @Test
    void reportsValuesInBaseUnits() {
        assertTrue(
                samples()
                        .containsAll(List.of(
                                "awa_health{} 2",
                                "awa_quorum{} 1",
                                "awa_nodes{state=\"online\"} 29",
                                "awa_node_online{node=\"db-3\"} 0",
                                "awa_node_latency_seconds{node=\"db-2\"} 4.0E-4",
                                "awa_status_age_seconds{} 0.25",
                                "awa_keys_expiry_timestamp_seconds{} 2000000000",
                                "awa_leadership_info{name=\"import\",node=\"db-2\"} 1",
                                "awa_package_running{name=\"web\"} 1",
                                "awa_service_info{name=\"shop\",state=\"certificate ends soon\",level=\"warning\"} 1",
                                "awa_check_passed{name=\"disk\",node=\"db-1\"} 1")),
                samples()::toString);
    }

    @Test
    void omitsWhatIsUnknown() {
        cluster.setState("db-4", NodeState.UNKNOWN, "").setQuorum(false);

        List<String> unknown = List.of(
                "awa_node_online{node=\"db-4\"",
                "awa_node_latency_seconds{node=\"db-3\"",
                "awa_package_running",
                "awa_leadership_has_leader");

        assertEquals(
                List.of(),
                samples().stream()
                        .filter(line -> unknown.stream().anyMatch(line::startsWith))
                        .toList());
        assertTrue(samples().contains("awa_quorum{} 0"));
    }

    @Test
    void alertsFireWhenTheyShould() throws Exception {
        Programs.promtool("", "test", "rules", "src/test/resources/alerts-test.yml");
    }

    @Test
    void rulesAndDashboardUseOnlyMetricsThatExist() throws Exception {
        for (String file : List.of("awa-alerts.yml", "awa-dashboard.json")) {
            assertEquals(List.of(), missing(Files.readString(SHARE.resolve(file)), Metrics.of(cluster.awa())), file);
        }
    }

    @Test
    void manualListsExactlyTheMetricsThatExist() throws Exception {
        String manual = Files.readString(Path.of("../../docs/http.md"));

        assertEquals(List.of(), missing(Metrics.of(cluster.awa()), manual));
        assertEquals(List.of(), missing(manual, Metrics.of(cluster.awa())));
    }

    private static List<String> missing(String used, String in) {
        return names(used).stream().filter(name -> !names(in).contains(name)).toList();
    }

    private static List<String> names(String text) {
        return NAME.matcher(text).results().map(MatchResult::group).distinct().toList();
    }

    private List<String> samples() {
        return Metrics.of(cluster.awa())
                .replaceAll("cluster=\"orders\",viewer=\"db-1\",?", "")
                .lines()
                .toList();
    }
}
