package io.arewealive.core.problems;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.HashSet;
import java.util.Set;

/** Determines from a status why writes do not complete although there is a quorum. */
public final class WriteFailures {

    private WriteFailures() {}

    /** Returns true if the cluster's writes are delayed or stalled, so that the stored records may be outdated. */
    public static boolean isDelayed(ClusterStatus status) {
        for (Problem problem : status.problems()) {
            if (problem.code() == ProblemCode.WRITES_STALLED) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if the cluster's writes are stalled outside a cluster-wide maintenance window. */
    public static boolean isStalled(ClusterStatus status) {
        return status.problems().stream()
                .anyMatch(each -> each.code() == ProblemCode.WRITES_STALLED && each.severity() != Severity.INFO);
    }

    /** Returns true if the reporting node's copy of the records is not being updated, although it may have a quorum. */
    public static boolean hasOutdatedRecords(ClusterStatus status) {
        return isDelayed(status) || hasOwnDiskProblem(status);
    }

    /** Returns true if the reporting node cannot write its log. */
    public static boolean hasOwnDiskProblem(ClusterStatus status) {
        return nodesWithDiskProblems(status).contains(status.viewer());
    }

    /** Returns the names of the nodes that cannot write their logs. */
    public static Set<String> nodesWithDiskProblems(ClusterStatus status) {
        Set<String> names = new HashSet<>();
        for (Problem problem : status.problems()) {
            if (problem.code() == ProblemCode.LOG_NOT_WRITABLE) {
                names.add(problem.subject());
            }
        }
        return names;
    }
}
