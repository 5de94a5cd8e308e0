package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.AlertKey;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.core.problems.Mutes;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Converts the problems that a node observes into the problems that it shows in its status. The goal is that a
 * monitoring system sees problems that match the alerts, whichever node it polls.
 */
public final class ShownProblems {
    private ShownProblems() {}

    /** Returns the status to show. Returns the same instance if no problem needs to change. */
    public static ClusterStatus of(ClusterStatus observed, RecordSnapshot records) {
        List<Problem> problems = new ArrayList<>(observed.problems());
        problems.replaceAll(each -> isHeld(each, observed, records) ? asHeld(each) : each);
        // Add the other nodes' reports only with a quorum, because they may be outdated without one.
        if (observed.quorum() && records.hasAny(AlertRecords.NODES)) {
            Set<List<Object>> shown = new HashSet<>();
            problems.forEach(each -> shown.add(identity(each)));
            ofOtherNodes(observed, records)
                    .filter(each -> shown.add(identity(each)))
                    .forEach(problems::add);
        }
        // Mute the problems that are consequences of other problems. Mute nothing without a quorum, because the same
        // problems then explain why the quorum was lost.
        if (observed.quorum()) {
            muteConsequences(problems);
        }
        if (problems.equals(observed.problems())) {
            return observed;
        }
        problems.sort(Comparator.comparing(Problem::severity).reversed());
        return observed.with(observed.nodes(), problems);
    }

    /**
     * Downgrades a problem to informational if it is a consequence of another listed problem. Otherwise, a monitoring
     * system would raise a separate alarm for each problem code.
     */
    private static void muteConsequences(List<Problem> problems) {
        List<List<Object>> causes = problems.stream()
                .filter(each -> AlertPolicy.isCause(each.code()))
                .map(ShownProblems::identity)
                .toList();
        problems.replaceAll(
                each -> !causes.isEmpty() && !AlertPolicy.isCause(each.code()) && causes.contains(identity(each))
                        ? Mutes.asInformation(each)
                        : each);
    }

    private static boolean isHeld(Problem problem, ClusterStatus status, RecordSnapshot records) {
        return problem.severity() != Severity.INFO
                && AlertPolicy.of(problem.code()).hold() == AlertPolicy.Hold.QUIET_DEPLOYMENT
                && Stream.concat(
                                AlertRecords.log(records).openReports().stream(),
                                AlertRecords.ofNode(records, status.viewerId()).reports().stream())
                        .map(Report::key)
                        .noneMatch(key -> key.equals(AlertKey.of(problem)) || key.equals(AlertKey.SUMMARY));
    }

    private static Problem asHeld(Problem problem) {
        String suffix = " (a " + problem.severity().word() + " if this persists)";
        return new Problem(
                problem.code(), Severity.INFO, problem.subject(), problem.message() + suffix, problem.remedy());
    }

    private static Stream<Problem> ofOtherNodes(ClusterStatus status, RecordSnapshot records) {
        return status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE && !node.id().equals(status.viewerId()))
                .flatMap(node -> AlertRecords.ofNode(records, node.id()).from(node).stream())
                .map(Report::problem)
                // Omit a past outage, which is no longer a current problem.
                .filter(problem -> problem.code() != ProblemCode.CLUSTER_OUTAGE);
    }

    private static List<Object> identity(Problem problem) {
        return List.of(AlertKey.of(problem), problem.severity());
    }
}
