package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.AlertKey;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Adds to a status the problems that only other nodes observe, so that a console may ask any node. */
public final class SharedProblems {
    private SharedProblems() {}

    /** Returns the status with what the online nodes have stored. Without a quorum that may be outdated, and is left out. */
    public static ClusterStatus addTo(ClusterStatus status, RecordSnapshot records) {
        if (!status.quorum() || !records.hasAny(AlertRecords.NODES)) {
            return status;
        }
        Set<List<Object>> shown = new HashSet<>();
        status.problems().forEach(each -> shown.add(identity(each)));
        List<Problem> problems = new ArrayList<>(status.problems());
        status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE && !node.id().equals(status.viewerId()))
                .flatMap(node -> AlertRecords.ofNode(records, node.id()).from(node).stream())
                .map(Report::problem)
                .filter(each -> shown.add(identity(each)))
                .forEach(problems::add);
        if (problems.size() == status.problems().size()) {
            return status;
        }
        problems.sort(Comparator.comparing(Problem::severity).reversed());
        return status.with(status.nodes(), problems);
    }

    private static List<Object> identity(Problem problem) {
        return List.of(AlertKey.of(problem), problem.severity());
    }
}
