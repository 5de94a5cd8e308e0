package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reports the leader tasks that have failed or that do not stop. Every node reports a failed task. A task that
 * does not stop is reported by its own node, whose alert report then reaches the other nodes.
 */
public final class LeaderTaskProblems {

    private LeaderTaskProblems() {}

    /**
     * Returns the problems; none without a quorum, because the records may be outdated.
     *
     * @param isReportedElsewhere tests whether another component reports the problems of a leadership's work
     */
    public static List<Problem> of(
            RecordSnapshot records, ClusterStatus status, Predicate<String> isReportedElsewhere, Wording wording) {
        if (!status.quorum()) {
            return List.of();
        }
        List<Problem> problems = new ArrayList<>();
        Map<String, List<Candidate>> failed = new HashMap<>();
        LeadershipStates.of(records).leaderships().forEach((name, state) -> {
            state.held()
                    .filter(held -> held.holder().isStopOverdue() && !isReportedElsewhere.test(name))
                    .filter(held -> held.holder().node().equals(status.viewerId()))
                    .ifPresent(held -> problems.add(notStopped(name, held, wording)));
            if (state.candidates().stream()
                    .anyMatch(each -> !each.shownFailure().isEmpty())) {
                failed.put(name, state.candidates());
            }
        });
        // Skip this step unless a task has failed, because it scans the node table.
        if (!failed.isEmpty()) {
            var failures = new TaskFailureProblems(status);
            failed.forEach(failures::add);
            problems.addAll(failures.problems());
        }
        return problems;
    }

    /**
     * Returns whether {@link #of} reports a failed task of this leadership, which it does only for nodes that are
     * online.
     */
    static boolean hasFailed(String name, RecordSnapshot records, ClusterStatus status) {
        return LeadershipStates.of(records)
                .leaderships()
                .getOrDefault(name, ClusterSnapshot.LeadershipState.UNKNOWN)
                .candidates()
                .stream()
                .filter(each -> !each.shownFailure().isEmpty())
                .anyMatch(each -> status.nodes().stream()
                        .anyMatch(node -> node.id().equals(each.node()) && node.state() == NodeState.ONLINE));
    }

    /**
     * Returns the problem of a task that is still running a minute after its leadership was released or lost. Only the
     * task's own node knows about this problem.
     */
    static Optional<Problem> ofLocal(Participation part, RecordSnapshot records, String node) {
        long token = part.stoppingFor(Duration.ofMinutes(1));
        if (token == 0 || token == records.lease(LeadershipRecords.HOLDERS, part.name())) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ProblemCode.LEADER_TASK_NOT_STOPPED,
                Severity.CRITICAL,
                "leadership " + part.name(),
                "a task, listener or call on " + node
                        + " is still running a minute after the leadership was released or lost: that node cannot lead again, and another node may run the same task",
                "wait, or take a thread dump and restart " + node));
    }

    private static Problem notStopped(String name, HeldLease held, Wording wording) {
        String node = held.holder().name();
        return new Problem(
                ProblemCode.LEADER_TASK_NOT_STOPPED,
                Severity.CRITICAL,
                "leadership " + name,
                "the handover has been blocked for more than a minute: a task, listener or call on " + node
                        + " has not stopped",
                "wait, or take a thread dump and restart " + node
                        + "; to force the handover, at the risk of running the task twice: "
                        + wording.name(Remedies.revokeOwnLease(held.lease())));
    }
}
