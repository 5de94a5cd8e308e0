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

    /** Returns the reason if only information with this code remains of a problem. */
    static EndReason ofInformation(ProblemCode code) {
        return switch (code) {
            case JOB_PAUSED -> PAUSED;
            case JOB_UNREGISTERED -> REMOVED;
            default -> MUTED;
        };
    }
}
