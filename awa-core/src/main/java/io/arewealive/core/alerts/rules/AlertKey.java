package io.arewealive.core.alerts.rules;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;

/**
 * Identifies what an alert is about. Problems with the same key form one alert, even if different nodes report them.
 *
 * <p>One failure can pass through several problem codes. For example, a crashed instance is {@code node-offline} until
 * its node table entry is deleted, and {@code instance-lost} afterward. That change is neither a recovery nor a new
 * failure, so both codes have the same key.
 */
public record AlertKey(ProblemCode code, String subject) {

    /** The key of the summary alert, which stands in for the problems that exceed the limit on open alerts. */
    public static final AlertKey SUMMARY = new AlertKey(ProblemCode.MORE_PROBLEMS, "alerts");

    /** Returns the key of a problem. */
    public static AlertKey of(Problem problem) {
        String subject = problem.subject();
        return switch (problem.code()) {
            case NODE_SUSPECT, NODE_LEFT, NODE_NEVER_HEARD, INSTANCE_LOST ->
                new AlertKey(ProblemCode.NODE_OFFLINE, subject);
            case JOB_LOST, JOB_OVERDUE, JOB_HANGING, JOB_PAUSED, JOB_UNREGISTERED ->
                new AlertKey(ProblemCode.JOB_FAILED, subject);
            case PACKAGE_NODE_LOST, PACKAGE_BLOCKED, PACKAGE_FAILED ->
                new AlertKey(ProblemCode.PACKAGE_NOT_RUNNING, subject);
            case SERVICE_RESTARTED -> new AlertKey(ProblemCode.SERVICE_DOWN, subject);
            // Use one key for all database problems, including tie-breaker problems. The tie-breaker is usually the
            // database, and an exhausted connection pool makes both the database and the tie-breaker unusable.
            case DATABASE_UNAVAILABLE, DATABASE_BEHIND, POOL_EXHAUSTED, TIE_BREAKER_UNAVAILABLE ->
                new AlertKey(ProblemCode.DATABASE_UNAVAILABLE, "");
            case KEYS_EXPIRING, CONNECTION_LIMIT, ALERTS_NOT_RECORDED -> new AlertKey(problem.code(), "");
            case NODE_FAILED, STATUS_OUTDATED, NO_QUORUM, WRITES_STALLED -> new AlertKey(ProblemCode.NO_QUORUM, "");
            default -> new AlertKey(problem.code(), subject);
        };
    }
}
