package io.arewealive.http.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.http.ExampleCluster;
import io.arewealive.http.ExampleClusters;
import io.arewealive.http.testkit.Programs;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsIT {

    private static final Path SHARE = Path.of("../../awa-standalone/src/dist/share/prometheus");
    private static final String OF_THE_STARTER = "awa_problem_severity awa_jobs_failed";
    private static final Pattern NAME = Pattern.compile("\\bawa_[a-z_]+");

    private final ExampleCluster cluster = ExampleClusters.withQueueDown(ExampleClusters.withOutage(30), "refused");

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
                                "awa_node_health_info{node=\"db-2\",health=\"down\"} 1",
                                "awa_node_health_info{node=\"db-4\",health=\"unknown\"} 1",
                                "awa_node_release_info{node=\"db-2\",release=\"1.4.2\"} 1",
                                "awa_node_ready{node=\"db-2\"} 0",
                                "awa_health_check_info{name=\"queue\",node=\"db-2\",state=\"down\",level=\"warning\"} 1",
                                "awa_health_check_up{name=\"queue\",node=\"db-1\"} 1",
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
                "awa_node_ready{node=\"db-4\"",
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

    /** Each code has a cluster of two nodes, for the metrics of the HTTP port and for those of the starter. */
    @ParameterizedTest
    @EnumSource
    void everyWarningAndCriticalProblemFiresOnceForItsCluster(Severity severity, @TempDir Path directory)
            throws Exception {
        List<String> series = new ArrayList<>();
        List<String> alerts = new ArrayList<>();
        for (ProblemCode code : ProblemCode.values()) {
            var affected = new ExampleCluster(2);
            affected.add(new Problem(code, severity, "something", "is wrong", "mend it"));
            for (String node : List.of("a", "b")) {
                Metrics.of(affected.awa())
                        .replace("orders", "http-" + code.word())
                        .replace("db-1", node)
                        .lines()
                        .filter(line -> line.matches("awa_(problem|quorum)\\{.*"))
                        .forEach(series::add);
                String labels = "cluster=\"starter-" + code.word() + "\",instance=\"" + node + "\"";
                series.add("awa_quorum{" + labels + "} 1");
                series.add("awa_problem{" + labels + ",code=\"" + code.word() + "\"} 1");
                series.add("awa_problem_severity{" + labels + ",code=\"" + code.word() + "\"} "
                        + (List.of(Severity.values()).indexOf(severity) + 1));
            }
            ProblemCode named =
                    code == ProblemCode.NODE_OFFLINE && severity == Severity.WARNING ? ProblemCode.INSTANCE_LOST : code;
            for (String source : severity == Severity.INFO ? List.<String>of() : List.of("http-", "starter-")) {
                alerts.add("{labels: '{cluster=\"%s\",code=\"%s\",severity=\"%s\"}', value: 1}"
                        .formatted(source + code.word(), named.word(), severity.word()));
            }
        }
        series.replaceAll(line -> line.replaceAll("(.*) (\\d+)", "{series: '$1', values: '$2+0x3'}"));
        Path test = Files.writeString(directory.resolve("test.yml"), """
        rule_files: ['%s']
        tests:
          - interval: 1m
            input_series: %s
            promql_expr_test:
              - expr: count by (cluster, code, severity) (ALERTS{alertstate="firing"})
                eval_time: 3m
                exp_samples: %s
        """.formatted(
                        SHARE.resolve("awa-alerts.yml").toAbsolutePath(), series, alerts));

        Programs.promtool("", "test", "rules", test.toString());
    }

    @Test
    void rulesAndDashboardUseOnlyMetricsThatExist() throws Exception {
        for (String file : List.of("awa-alerts.yml", "awa-dashboard.json")) {
            assertEquals(
                    List.of(),
                    missing(Files.readString(SHARE.resolve(file)), Metrics.of(cluster.awa()) + OF_THE_STARTER),
                    file);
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
