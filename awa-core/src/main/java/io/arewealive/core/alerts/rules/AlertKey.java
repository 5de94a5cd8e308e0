package io.arewealive.core.alerts.rules;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;

/**
 * What an alert is about. Problems with the same key are one alert, also on different nodes.
 *
 * <p>One failure can pass through several codes. A crashed instance is {@code node-offline} until its row is deleted, and {@code instance-lost}
 * afterwards. That is no recovery and no new failure, so both have the same key.
 */
public record AlertKey(ProblemCode code, String subject) {

    /** Stands for the problems beyond a limit. */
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
            // The tie-breaker usually is the database, and neither can be used while the pool is exhausted.
            case DATABASE_UNAVAILABLE, DATABASE_BEHIND, POOL_EXHAUSTED, TIE_BREAKER_UNAVAILABLE ->
                new AlertKey(ProblemCode.DATABASE_UNAVAILABLE, "");
            case KEYS_EXPIRING, CONNECTION_LIMIT, ALERTS_NOT_RECORDED -> new AlertKey(problem.code(), "");
            case NODE_FAILED, STATUS_OUTDATED, NO_QUORUM, WRITES_STALLED -> new AlertKey(ProblemCode.NO_QUORUM, "");
            default -> new AlertKey(problem.code(), subject);
        };
    }
}
