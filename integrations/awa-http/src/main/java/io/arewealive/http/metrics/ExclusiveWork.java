package io.arewealive.http.metrics;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;

/** Tells whether a status can be trusted about leaderships and packages. */
public final class ExclusiveWork {

    private ExclusiveWork() {}

    /** Returns true if the reporting node knows where exclusive work runs, because its records are being updated. */
    public static boolean isKnown(ClusterStatus status) {
        return status.quorum() && status.problems().stream().noneMatch(problem -> blocksUpdates(problem, status));
    }

    private static boolean blocksUpdates(Problem problem, ClusterStatus status) {
        return problem.code() == ProblemCode.WRITES_STALLED
                || (problem.code() == ProblemCode.LOG_NOT_WRITABLE
                        && problem.subject().equals(status.viewer()));
    }
}
