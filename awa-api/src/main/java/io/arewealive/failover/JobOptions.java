package io.arewealive.failover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Options of a scheduled job. They apply to the runs on the node that registers them. By default a due time runs at most once. Immutable;
 * a value that is out of range causes an {@link IllegalArgumentException}.
 */
public final class JobOptions {
    /** The defaults of all options. */
    public static final JobOptions DEFAULT = new JobOptions(
            Optional.empty(), 0, Duration.ZERO, false, Optional.empty(), Optional.empty(), false, List.of());

    /** How long {@link io.arewealive.Awa#close} lets a run continue, unless its job has {@link #withStopTimeout another time}. */
    public static final Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(3);

    private static final int MAX_RETRIES = 1_000;

    private final Optional<Duration> lease;
    private final int retries;
    private final Duration retryDelay;
    private final boolean isRerunIfLost;
    private final Optional<Duration> timeLimit;
    private final Optional<Duration> stopTimeout;
    private final boolean isFixedDelay;
    private final List<JobInterceptor> interceptors;

    private JobOptions(
            Optional<Duration> lease,
            int retries,
            Duration retryDelay,
            boolean isRerunIfLost,
            Optional<Duration> timeLimit,
            Optional<Duration> stopTimeout,
            boolean isFixedDelay,
            List<JobInterceptor> interceptors) {
        this.lease = lease;
        this.retries = retries;
        this.retryDelay = retryDelay;
        this.isRerunIfLost = isRerunIfLost;
        this.timeLimit = timeLimit;
        this.stopTimeout = stopTimeout;
        this.isFixedDelay = isFixedDelay;
        this.interceptors = List.copyOf(interceptors);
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
        requireRange("lease", time, 1, 1);
        return new JobOptions(
                Optional.of(time),
                retries,
                retryDelay,
                isRerunIfLost,
                timeLimit,
                stopTimeout,
                isFixedDelay,
                interceptors);
    }

    /**
     * Returns a copy that repeats a run, on any node, after it has thrown an exception or exceeded its time limit. Due times that pass
     * meanwhile count as missed.
     *
     * @param count the attempts after the first; 0 to 1,000
     * @param delay the time before the first retry, up to 24 h. It doubles with each further one, up to 32 times this value
     */
    public JobOptions withRetries(int count, Duration delay) {
        if (count < 0 || count > MAX_RETRIES) {
            throw new IllegalArgumentException("a job's " + count + " retries must lie between 0 and " + MAX_RETRIES);
        }
        requireRange("retry delay", delay, 0, 24);
        return new JobOptions(lease, count, delay, isRerunIfLost, timeLimit, stopTimeout, isFixedDelay, interceptors);
    }

    /**
     * Returns a copy that runs a due time again, up to ten times, if its instance was lost or stopped or its lease expired. The job must be
     * idempotent: the lost run may have done any part of its work, or all of it.
     */
    public JobOptions withRerunIfLost() {
        return new JobOptions(lease, retries, retryDelay, true, timeLimit, stopTimeout, isFixedDelay, interceptors);
    }

    /**
     * Returns a copy that interrupts a run after this time, and counts it as failed. The next run still waits for its end.
     *
     * @param time 1 s to 720 h
     */
    public JobOptions withTimeLimit(Duration time) {
        requireRange("time limit", time, 1, 720);
        return new JobOptions(
                lease, retries, retryDelay, isRerunIfLost, Optional.of(time), stopTimeout, isFixedDelay, interceptors);
    }

    /**
     * Returns a copy that lets a run continue for this time after its node or its registration was closed, and interrupts it then.
     * {@link io.arewealive.Awa#close} waits for the run; closing the registration does not.
     *
     * @param time up to 24 h
     */
    public JobOptions withStopTimeout(Duration time) {
        requireRange("stop timeout", time, 0, 24);
        return new JobOptions(
                lease, retries, retryDelay, isRerunIfLost, timeLimit, Optional.of(time), isFixedDelay, interceptors);
    }

    /**
     * Returns a copy that counts the interval of {@link Schedule#every} from the end of the previous run, or from the first registration.
     * A late run is never skipped.
     */
    public JobOptions withFixedDelay() {
        return new JobOptions(lease, retries, retryDelay, isRerunIfLost, timeLimit, stopTimeout, true, interceptors);
    }

    /** Returns a copy with a further interceptor. The one that was added first is the outermost. */
    public JobOptions withInterceptor(JobInterceptor interceptor) {
        List<JobInterceptor> all = new ArrayList<>(interceptors);
        all.add(Objects.requireNonNull(interceptor, "interceptor"));
        return new JobOptions(lease, retries, retryDelay, isRerunIfLost, timeLimit, stopTimeout, isFixedDelay, all);
    }

    private static void requireRange(String option, Duration time, int minSeconds, int maxHours) {
        if (time.compareTo(Duration.ofSeconds(minSeconds)) < 0 || time.compareTo(Duration.ofHours(maxHours)) > 0) {
            throw new IllegalArgumentException(
                    "a job's " + option + " of " + time.toString().substring(2).toLowerCase(Locale.ROOT)
                            + " must lie between " + minSeconds + " s and " + maxHours + " h");
        }
    }

    /** Returns the lease; empty if it follows from the schedule. */
    public Optional<Duration> lease() {
        return lease;
    }

    /** Returns how often a failed run is repeated. */
    public int retries() {
        return retries;
    }

    /** Returns the time before the first retry. */
    public Duration retryDelay() {
        return retryDelay;
    }

    /** Returns whether a lost run is repeated. */
    public boolean isRerunIfLost() {
        return isRerunIfLost;
    }

    /** Returns the time limit of a run; empty if there is none. */
    public Optional<Duration> timeLimit() {
        return timeLimit;
    }

    /** Returns the time that a run has to finish; empty for the default. */
    public Optional<Duration> stopTimeout() {
        return stopTimeout;
    }

    /** Returns whether the interval counts from the end of a run. */
    public boolean isFixedDelay() {
        return isFixedDelay;
    }

    /** Returns the interceptors, the outermost first. */
    public List<JobInterceptor> interceptors() {
        return interceptors;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof JobOptions options && values().equals(options.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    private List<Object> values() {
        return List.of(lease, retries, retryDelay, isRerunIfLost, timeLimit, stopTimeout, isFixedDelay, interceptors);
    }

    @Override
    public String toString() {
        return "JobOptions[lease=" + lease.map(Duration::toString).orElse("default") + ", retries=" + retries
                + ", retryDelay=" + retryDelay
                + ", rerunIfLost=" + isRerunIfLost + ", timeLimit="
                + timeLimit.map(Duration::toString).orElse("none")
                + ", stopTimeout=" + stopTimeout.map(Duration::toString).orElse("default") + ", fixedDelay="
                + isFixedDelay + "]";
    }
}
