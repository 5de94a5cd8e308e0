package io.arewealive.failover;

/** The state of a scheduled job. */
public enum JobState {
    /** It waits for its next due time; the last run, if any, has succeeded. */
    WAITING,
    /** A run is in progress. */
    RUNNING,
    /** The last run did not succeed, and another attempt follows. */
    RETRYING,
    /** An operator has paused it. */
    PAUSED,
    /** No instance has it any more. */
    UNREGISTERED,
    /** The last run has failed, and is not repeated. */
    FAILED,
    /** The outcome of the last run is unknown, and it is not repeated. */
    LOST,
    /** A run should have begun. */
    OVERDUE,
    /** A run should have ended. */
    HANGING,
    /** The reporting node cannot know, for example without a quorum. */
    UNKNOWN;

    /** Returns whether this state needs no attention. An earlier failure may: see {@link io.arewealive.status.ClusterStatus#failingJobs}. */
    public boolean isHealthy() {
        return compareTo(FAILED) < 0;
    }
}
