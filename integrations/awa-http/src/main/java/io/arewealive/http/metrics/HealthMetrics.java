package io.arewealive.http.metrics;

import io.arewealive.health.HealthState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeKind;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import java.util.List;

/** The metrics of the application's health checks, and the health and release of each node. */
final class HealthMetrics {

    private static final String NAME = "name";
    private static final String NODE = "node";

    private HealthMetrics() {}

    static void add(Exposition out, ClusterStatus status) {
        addNodes(out, status.nodes());
        addChecks(out, status.sections().of(Section.HEALTH_CHECKS));
    }

    private static void addNodes(Exposition out, List<NodeStatus> nodes) {
        out.gauge("awa_node_health_info", "Worst result of the health checks of a node, as a label.");
        nodes.forEach(node ->
                out.sample(1, NODE, node.name(), "health", node.info().health().word()));
        out.gauge("awa_node_release_info", "Release of the application on a node, as a label.");
        nodes.forEach(node ->
                node.info().release().ifPresent(release -> out.sample(1, NODE, node.name(), "release", release)));
        out.gauge("awa_node_ready", "1 if a node should receive traffic; missing while that is unknown.");
        nodes.stream()
                .filter(node -> node.info().kind() != NodeKind.UNKNOWN)
                .forEach(node -> out.sample(node.info().isReady(), NODE, node.name()));
    }

    private static void addChecks(Exposition out, List<HealthCheckStatus> checks) {
        out.gauge("awa_health_check_info", "Result of a health check on a node, and its severity, as labels.");
        checks.forEach(each -> out.sample(
                1,
                NAME,
                each.name(),
                NODE,
                each.node(),
                "state",
                each.state().word(),
                "level",
                each.severity().word()));
        out.gauge("awa_health_check_up", "1 if a health check is up on a node; missing while its result is unknown.");
        checks.stream()
                .filter(each -> each.state() != HealthState.UNKNOWN)
                .forEach(each -> out.sample(each.state() == HealthState.UP, NAME, each.name(), NODE, each.node()));
    }
}
