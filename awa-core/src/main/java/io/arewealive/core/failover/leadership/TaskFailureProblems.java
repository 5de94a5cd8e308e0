package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.problems.Mutes;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Turns failed leader tasks into one problem for each leadership or balancing group, regardless of how many nodes the
 * tasks failed on.
 */
final class TaskFailureProblems {

    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_NAMED_NODES = 5;

    private final Mutes mutes;
    private final Map<NodeId, NodeStatus> online;
    private final SortedMap<String, List<Failure>> bySubject = new TreeMap<>();

    /**
     * A failure of a task on one node.
     *
     * @param persists whether the task has not run successfully since the failure
     * @param isMuted whether the node is in maintenance
     */
    private record Failure(String leadership, String node, Candidate candidate, boolean persists, boolean isMuted) {

        boolean needsAttention() {
            return persists && !isMuted;
        }
    }

    TaskFailureProblems(ClusterStatus status) {
        mutes = Mutes.of(status);
        online = status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .collect(Collectors.toMap(NodeStatus::id, node -> node));
    }

    /** Adds the task failures of a leadership's online candidates. */
    void add(String leadership, List<Candidate> candidates) {
        boolean worksElsewhere = candidates.stream()
                .anyMatch(each -> each.hasWork() && each.shownFailure().isEmpty() && online.containsKey(each.node()));
        for (Candidate each : candidates) {
            NodeStatus node = online.get(each.node());
            if (node != null && !each.shownFailure().isEmpty()) {
                // A failure persists in two cases:
                // - It has not settled yet. A failure settles once the task has had time to fail again and has not done
                //   so.
                // - The task has failed on this candidate, but not on another candidate. Elections then skip this
                //   candidate, so it gets no chance to show that it has been repaired.
                boolean persists = !each.isFailureSettled() || (each.hasFailed() && worksElsewhere);
                boolean isMuted = mutes.nodes().contains(node.name());
                String subject = each.group().isEmpty() ? "leadership " + leadership : "group " + each.group();
                bySubject
                        .computeIfAbsent(subject, unused -> new ArrayList<>())
                        .add(new Failure(leadership, node.name(), each, persists, isMuted));
            }
        }
    }

    /**
     * Returns one problem for each leadership or group. Subjects beyond {@link #MAX_PROBLEMS} share one additional
     * problem.
     */
    List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        List<Failure> rest = new ArrayList<>();
        bySubject.forEach((subject, failures) -> {
            if (problems.size() < MAX_PROBLEMS) {
                problems.add(problem(subject, failures));
            } else {
                rest.addAll(failures);
            }
        });
        if (!rest.isEmpty()) {
            problems.add(problem("leaderships", rest));
        }
        return problems;
    }

    private static Problem problem(String subject, List<Failure> all) {
        List<Failure> current = all.stream().filter(Failure::needsAttention).toList();
        List<Failure> shown = current.isEmpty() ? all : current;
        Failure first = shown.stream()
                .min(Comparator.comparing(Failure::leadership).thenComparing(Failure::node))
                .orElseThrow();
        long otherTasks = shown.stream().map(Failure::leadership).distinct().count() - 1;
        String message = "the task of " + first.leadership() + (otherTasks == 0 ? "" : " and " + otherTasks + " more")
                + " failed on " + nodesOf(shown) + ": " + first.candidate().shownFailure();
        return new Problem(
                ProblemCode.LEADER_TASK_FAILED,
                current.isEmpty() ? Severity.INFO : Severity.WARNING,
                subject,
                message,
                all.stream().noneMatch(Failure::persists)
                        ? "the log of " + first.node()
                                + " shows the cause; nothing needs to be done unless the task fails again"
                        : "fix the cause shown in the log of " + first.node()
                                + "; the task is retried with increasing backoff");
    }

    private static String nodesOf(List<Failure> failures) {
        List<String> names =
                failures.stream().map(Failure::node).distinct().sorted().toList();
        int named = Math.min(names.size(), MAX_NAMED_NODES);
        return String.join(", ", names.subList(0, named))
                + (named == names.size() ? "" : " and " + (names.size() - named) + " more nodes");
    }
}
