package io.arewealive.http.metrics;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;

/** Determines whether the leadership and package information in a status can be trusted. */
public final class ExclusiveWork {

    private ExclusiveWork() {}

    /**
     * Returns true if the reporting node knows where leaderships and packages run. This requires up-to-date records:
     * the node has a quorum, writes are not stalled, and its log is writable.
     */
    public static boolean isKnown(ClusterStatus status) {
        return status.quorum() && status.problems().stream().noneMatch(problem -> blocksUpdates(problem, status));
    }

    private static boolean blocksUpdates(Problem problem, ClusterStatus status) {
        return problem.code() == ProblemCode.WRITES_STALLED
                || (problem.code() == ProblemCode.LOG_NOT_WRITABLE
                        && problem.subject().equals(status.viewer()));
    }
}
