package io.arewealive.failover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * Options for a scheduled job, such as retries and a time limit. With the {@linkplain #DEFAULT defaults}, each scheduled run starts at most
 * once and has no time limit.
 *
 * <pre>{@code
 * JobOptions options = JobOptions.DEFAULT.withRetries(3, Duration.ofMinutes(1)).withTimeLimit(Duration.ofMinutes(30));
 * awa.schedule("billing", Schedule.every(Duration.ofHours(1)), options, run -> bill(run.due()));
 * }</pre>
 *
 * <p>The options apply to runs on the node that registered them. This class is immutable. Its methods throw
 * {@link IllegalArgumentException} for a value that is out of range.
 */
public final class JobOptions {
    /** The defaults of all options. */
    public static final JobOptions DEFAULT = new JobOptions(
            Optional.empty(), 0, Duration.ZERO, false, Optional.empty(), Optional.empty(), false, List.of());

    /**
     * How long {@link io.arewealive.Awa#close} lets a run continue, unless the job has its own
     * {@linkplain #withStopTimeout stop timeout}.
     */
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
     * Returns a copy with the given job lease. The lease is the longest outage that a run is sure to survive while its
     * node is suspended, partitioned or without a quorum. It does not limit how long a run may take; use
     * {@link #withTimeLimit} for that.
     *
     * <p>If the outage lasts longer, the run is interrupted after at most 7/6 of the lease plus one second. Other nodes
     * wait another tenth of the lease before they start the next run.
     *
     * <p>The default is half the job's interval, but at most 5 minutes. It is never less than the short lease, which is
     * the time until the next scheduled run, but at least 3 s and at most 30 s. A job with {@link #withRerunIfLost} uses
     * the short lease by default, so that a lost run is repeated soon.
     *
     * <p>A lease shorter than {@code awa.lease} is raised to {@code awa.lease}. If the JVM was launched for debugging and
     * the node is alone in its cluster, the default is 10 minutes, so that a breakpoint does not interrupt the run.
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
     * Returns a copy that retries a run after it throws an exception or exceeds its time limit. A retry can run on any
     * node. Scheduled runs that become due in the meantime count as missed.
     *
     * @param count the number of attempts after the first; 0 to 1,000
     * @param delay the delay before the first retry, up to 24 h. The delay doubles with each further retry, up to 32
     *     times this value
     */
    public JobOptions withRetries(int count, Duration delay) {
        if (count < 0 || count > MAX_RETRIES) {
            throw new IllegalArgumentException("a job's " + count + " retries must lie between 0 and " + MAX_RETRIES);
        }
        requireRange("retry delay", delay, 0, 24);
        return new JobOptions(lease, count, delay, isRerunIfLost, timeLimit, stopTimeout, isFixedDelay, interceptors);
    }

    /**
     * Returns a copy that repeats a run, up to ten times, if its instance was lost or stopped or its lease expired. The
     * job must be idempotent, because the lost run may have done some or all of its work. The default
     * {@linkplain #withLease job lease} of such a job is at most 30 s.
     */
    public JobOptions withRerunIfLost() {
        return new JobOptions(lease, retries, retryDelay, true, timeLimit, stopTimeout, isFixedDelay, interceptors);
    }

    /**
     * Returns a copy that interrupts a run after this timeout and counts the run as failed. The next run still waits
     * until the interrupted run has returned.
     *
     * @param time 1 s to 720 h
     */
    public JobOptions withTimeLimit(Duration time) {
        requireRange("time limit", time, 1, 720);
        return new JobOptions(
                lease, retries, retryDelay, isRerunIfLost, Optional.of(time), stopTimeout, isFixedDelay, interceptors);
    }

    /**
     * Returns a copy with a grace period for shutdown. After the node or the job's registration is closed, a run in
     * progress may continue for this long before it is interrupted. {@link io.arewealive.Awa#close} waits for the run;
     * closing the registration does not.
     *
     * @param time up to 24 h
     */
    public JobOptions withStopTimeout(Duration time) {
        requireRange("stop timeout", time, 0, 24);
        return new JobOptions(
                lease, retries, retryDelay, isRerunIfLost, timeLimit, Optional.of(time), isFixedDelay, interceptors);
    }

    /**
     * Returns a copy that treats the interval of {@link Schedule#every} as a fixed delay. The delay counts from the
     * completion of the previous run or, for the first run, from the job's first registration. A late run is never
     * skipped.
     */
    public JobOptions withFixedDelay() {
        return new JobOptions(lease, retries, retryDelay, isRerunIfLost, timeLimit, stopTimeout, true, interceptors);
    }

    /** Returns a copy with an additional interceptor. The interceptor that was added first is the outermost. */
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

    /** Returns the job lease, or empty if the lease is derived from the schedule. */
    public Optional<Duration> lease() {
        return lease;
    }

    /** Returns the maximum number of retries after a failed run. */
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

    /** Returns how long a run may continue at shutdown, or empty for the default. */
    public Optional<Duration> stopTimeout() {
        return stopTimeout;
    }

    /** Returns whether the interval counts from the completion of the previous run. */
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
