package io.arewealive.core.alerts.rules;

import io.arewealive.status.ProblemCode;

/** Why an alert was cleared. The constant names are persisted; do not rename them. */
public enum EndReason {
    /** No node reports the problem any longer. */
    ENDED,
    /** The problem was downgraded to informational, because maintenance or a known cause explains it. */
    MUTED,
    /** An operator has paused the job. */
    PAUSED,
    /** The job is no longer registered on any instance. */
    REMOVED,
    /** A critical alert replaces this warning. */
    ESCALATED;

    /** Returns a human-readable description of what happened to the alert. */
    public String text() {
        return switch (this) {
            case ENDED -> "cleared";
            case MUTED -> "cleared, because maintenance or a known cause explains it";
            case PAUSED -> "cleared, because the job is paused";
            case REMOVED -> "cleared, because no instance has the job";
            case ESCALATED -> "replaced by a critical alert";
        };
    }

    /**
     * Returns the reason for clearing an alert whose problem is still reported with the given code, but only as
     * informational.
     */
    static EndReason ofInformation(ProblemCode code, boolean isClusterInMaintenance) {
        if (isClusterInMaintenance && code != ProblemCode.JOB_PAUSED) {
            return MUTED;
        }
        return switch (code) {
            case JOB_PAUSED -> PAUSED;
            case JOB_UNREGISTERED -> REMOVED;
            case JOB_FAILED, LEADER_TASK_FAILED -> ENDED;
            default -> MUTED;
        };
    }
}
