package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.Mutes;
import io.arewealive.status.NodeStatus;
import java.util.List;

/**
 * The data that one node contributes to alerting.
 *
 * @param receivers the ids of the node's receivers
 * @param reports the problems that only this node knows
 */
public record NodeReports(List<String> receivers, List<Report> reports) {
    public static final NodeReports NONE = new NodeReports(List.of(), List.of());

    public NodeReports {
        receivers = List.copyOf(receivers);
        reports = List.copyOf(reports);
    }

    /**
     * Returns the reports as the cluster sees them: labeled with the node's name, and downgraded to informational if
     * the node's maintenance mutes them.
     */
    public List<Report> from(NodeStatus node) {
        return reports.stream().map(each -> from(node, each)).toList();
    }

    private static Report from(NodeStatus node, Report report) {
        return report.on(
                node.name(), Mutes.of(node).apply(report.problem(), node.name()).severity());
    }
}
