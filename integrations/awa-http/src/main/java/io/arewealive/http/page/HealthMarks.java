package io.arewealive.http.page;

import io.arewealive.health.HealthState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Shows the health checks of the application: in the tile of each node, and in a table of their own. */
final class HealthMarks {

    private final List<HealthCheckStatus> checks;
    private final Map<String, Tone> alertsByNode = new HashMap<>();
    private final boolean isUsed;

    HealthMarks(ClusterStatus status) {
        this.checks = status.sections().of(Section.HEALTH_CHECKS);
        this.isUsed = !checks.isEmpty()
                || status.nodes().stream().anyMatch(node -> node.info().health() != HealthState.UNKNOWN);
        checks.stream()
                .filter(check -> check.severity() != Severity.INFO)
                .forEach(check -> alertsByNode.merge(check.node(), Tone.of(check.severity()), Tone::worse));
    }

    /** Returns the tone of the most severe alert among the health checks of a node; good if there is no alert. */
    Tone alertOf(NodeStatus node) {
        return alertsByNode.getOrDefault(node.name(), Tone.GOOD);
    }

    /** Returns the lines for the tile of a node. They omit the health unless some node has a health check. */
    List<Element> linesOf(NodeStatus node) {
        NodeInfo info = node.info();
        List<Element> lines = new ArrayList<>();
        if (isUsed) {
            Tone tone = Tone.worse(alertOf(node), withoutAlert(info.health()));
            String failing = info.failingChecks().isEmpty() ? "" : ": " + String.join(", ", info.failingChecks());
            lines.add(new Element("p")
                    .text("Health ")
                    .add(tone.mark(info.health().word()))
                    .text(failing));
        }
        info.release().ifPresent(release -> lines.add(new Element("p").text("Release " + release)));
        return lines;
    }

    /** Returns the table of all results; empty if there are none. */
    Optional<Element> table() {
        return checks.isEmpty()
                ? Optional.empty()
                : Optional.of(Cards.table(
                        "health-checks",
                        "Health checks",
                        List.of("Name", "Node", "Result", "Since"),
                        checks.stream().map(HealthMarks::row).toList()));
    }

    private static Cards.Row row(HealthCheckStatus check) {
        Tone tone = check.severity() == Severity.INFO ? withoutAlert(check.state()) : Tone.of(check.severity());
        return new Cards.Row(
                tone,
                List.of(
                        Cards.name(check.name(), check.essential() ? "essential" : ""),
                        Cards.cell(check.node()),
                        Cards.cell(tone.mark(check.state().word())).add(Cards.soft(check.text())),
                        Cards.cell(Times.withDistance(check.since()))));
    }

    private static Tone withoutAlert(HealthState state) {
        return state == HealthState.UP ? Tone.GOOD : Tone.IDLE;
    }
}
