package io.arewealive.failover;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/** Options of a scheduled job. They apply to the runs on the node that registers them. Immutable. */
public final class JobOptions {

    /** The defaults of all options. */
    public static final JobOptions DEFAULT = new JobOptions(Optional.empty());

    private final Optional<Duration> lease;

    private JobOptions(Optional<Duration> lease) {
        this.lease = lease;
    }

    /**
     * Returns a copy with another lease: for how long a run continues at least while its node is suspended, disconnected or without a
     * quorum. The run is interrupted within a sixth of the lease and a second after that, and other nodes wait another tenth. The lease
     * does not limit the duration of a run.
     *
     * <p>The default is the time from the due time of the run to the next one, but 3 s at least and 30 s at most. A lease shorter than
     * {@code awa.lease} counts as that.
     *
     * @param time 1 s to 1 h
     * @throws IllegalArgumentException if the time is out of range
     */
    public JobOptions withLease(Duration time) {
        if (time.compareTo(Duration.ofSeconds(1)) < 0 || time.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("a job's lease of "
                    + time.toString().substring(2).toLowerCase(Locale.ROOT) + " must lie between 1 s and 1 h");
        }
        return new JobOptions(Optional.of(time));
    }

    /** Returns the lease; empty if it follows from the schedule. */
    public Optional<Duration> lease() {
        return lease;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JobOptions options && lease.equals(options.lease);
    }

    @Override
    public int hashCode() {
        return lease.hashCode();
    }

    @Override
    public String toString() {
        return "JobOptions[lease=" + lease.map(Duration::toString).orElse("default") + "]";
    }
}
