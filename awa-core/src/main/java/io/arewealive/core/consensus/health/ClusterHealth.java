package io.arewealive.core.consensus.health;

import io.arewealive.health.HealthState;
import io.arewealive.status.Fitness;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The health of all nodes, derived from their descriptions. Every node computes this itself, so it needs neither a
 * quorum nor a log entry. Immutable.
 */
public final class ClusterHealth {
    private static final int MAX_ROWS = 2_000;

    private final List<DescribedNode> nodes;
    private final List<NodeInfo> infos;
    private final List<HealthCheckStatus> rows;
    private final List<Problem> problems;

    public ClusterHealth(List<DescribedNode> nodes) {
        this.nodes = List.copyOf(nodes);
        Map<String, SharedCheck> checks = byName(nodes);
        var fitness = new FitnessRules(nodes);
        this.infos =
                nodes.stream().map(node -> info(node, fitness.of(node), checks)).toList();
        this.rows = limited(checks.values().stream().flatMap(SharedCheck::rows).toList());
        this.problems = checks.values().stream()
                .flatMap(check -> check.problem().stream())
                .toList();
    }

    /** Returns the input of this evaluation. */
    public List<DescribedNode> nodes() {
        return nodes;
    }

    /** Returns the result for each node, in the order of {@link #nodes}. */
    public List<NodeInfo> infos() {
        return infos;
    }

    /** Returns the results of the checks, by check and node. */
    public List<HealthCheckStatus> rows() {
        return rows;
    }

    /** Returns one problem for each check that fails anywhere. */
    public List<Problem> problems() {
        return problems;
    }

    private static Map<String, SharedCheck> byName(List<DescribedNode> nodes) {
        Map<String, List<SharedCheck.Result>> results = new HashMap<>();
        for (DescribedNode node : nodes) {
            for (CheckReport check : node.checks()) {
                results.computeIfAbsent(check.name(), unused -> new ArrayList<>())
                        .add(new SharedCheck.Result(node, check));
            }
        }
        long instances =
                nodes.stream().filter(DescribedNode::mayServeApplication).count();
        Map<String, SharedCheck> checks = new TreeMap<>();
        results.forEach((name, ofCheck) -> checks.put(name, new SharedCheck(name, ofCheck, instances)));
        return checks;
    }

    private static NodeInfo info(DescribedNode node, Fitness fitness, Map<String, SharedCheck> checks) {
        NodeDescription description = node.description();
        return new NodeInfo(
                description.kind(),
                healthOf(node, checks),
                node.checks().stream()
                        .filter(check -> check.state().isFailing())
                        .map(CheckReport::name)
                        .sorted()
                        .toList(),
                description.release(),
                description.tags(),
                fitness,
                node.takesTraffic() && fitness != Fitness.AVOIDED);
    }

    /**
     * Returns the worst result of a node's checks. An optional check without a result is ignored, because some
     * frameworks supply checks that never have one.
     */
    private static HealthState healthOf(DescribedNode node, Map<String, SharedCheck> checks) {
        List<HealthState> states = node.checks().stream()
                .filter(check -> check.state() != HealthState.UNKNOWN || !check.isOptional())
                .map(check -> Objects.requireNonNull(checks.get(check.name())).effectOf(check))
                .toList();
        return Stream.of(HealthState.DOWN, HealthState.DEGRADED, HealthState.UNKNOWN, HealthState.UP)
                .filter(states::contains)
                .findFirst()
                .orElse(HealthState.UNKNOWN);
    }

    private static List<HealthCheckStatus> limited(List<HealthCheckStatus> all) {
        if (all.size() <= MAX_ROWS) {
            return all;
        }
        return all.stream()
                .sorted(Comparator.comparing(HealthCheckStatus::severity)
                        .thenComparing(row -> row.state() != HealthState.UP)
                        .reversed())
                .limit(MAX_ROWS)
                .sorted(Comparator.comparing(HealthCheckStatus::name).thenComparing(HealthCheckStatus::node))
                .toList();
    }
}
