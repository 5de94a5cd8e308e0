package io.arewealive.core.alerts.rules;

import io.arewealive.status.ProblemCode;

/** Why an alert was cleared. The words are stored. */
public enum EndReason {
    /** No node reports the problem any longer. */
    ENDED,
    /** The problem has become information, because maintenance or a known cause explains it. */
    MUTED,
    /** An operator has paused the job. */
    PAUSED,
    /** No instance has the job. */
    REMOVED,
    /** A critical alert replaces this warning. */
    ESCALATED;

    /** Returns what has happened to the alert, for people. */
    public String text() {
        return switch (this) {
            case ENDED -> "cleared";
            case MUTED -> "cleared, because maintenance or a known cause explains it";
            case PAUSED -> "cleared, because the job is paused";
            case REMOVED -> "cleared, because no instance has the job";
            case ESCALATED -> "replaced by a critical alert";
        };
    }

    /** Returns the reason if only information with this code remains of a problem. */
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
