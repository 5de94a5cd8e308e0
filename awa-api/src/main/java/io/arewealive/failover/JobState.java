package io.arewealive.failover;

/** The state of a scheduled job. */
public enum JobState {
    /** The job is waiting for its next scheduled run. The last run, if any, succeeded, or was interrupted because the application closed its registration. */
    WAITING,
    /** A run is in progress. */
    RUNNING,
    /** The last run did not succeed, and another attempt follows. */
    RETRYING,
    /** An operator has paused the job. */
    PAUSED,
    /** The job is no longer registered on any instance. */
    UNREGISTERED,
    /** The last run failed and will not be retried. */
    FAILED,
    /** The outcome of the last run is unknown, and the run will not be repeated. */
    LOST,
    /** A run should have started by now. */
    OVERDUE,
    /** A run should have finished by now. */
    HANGING,
    /** The reporting node cannot determine the state, for example because it has no quorum. */
    UNKNOWN;

    /**
     * Returns whether this state needs no attention. A job in a healthy state can still have an unresolved earlier
     * failure; see {@link io.arewealive.status.ClusterStatus#failingJobs}.
     */
    public boolean isHealthy() {
        return compareTo(FAILED) < 0;
    }
}
