package io.arewealive.internal;

import io.arewealive.failover.JobOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One attempt to execute a scheduled run of a job.
 *
 * @param number the attempt number, starting at 1
 * @param retries how many of the job's retries are used up
 * @param repeatAt when the next attempt is due; empty if none follows. While this attempt is running, the next attempt
 *     is the rerun that starts if this attempt's node is lost. Its time is recorded in advance, so that any node can
 *     start the rerun
 */
public record Attempt(int number, int retries, Optional<Instant> repeatAt) {
    /** The first attempt, before it begins. */
    public static final Attempt FIRST = new Attempt(1, 0, Optional.empty());

    /** The maximum number of reruns after a lost instance. It limits the damage of a run that crashes its instance. */
    private static final int MAX_RERUNS = 10;

    private static final int MAX_DOUBLINGS = 5;

    /**
     * Returns this attempt in its running state. If the job is rerun when its instance is lost, the result already
     * schedules that rerun.
     */
    public Attempt begun(JobOptions options, Instant now) {
        boolean mayRerun = options.isRerunIfLost() && number - retries <= MAX_RERUNS;
        return repeatedAt(mayRerun ? Optional.of(now) : Optional.empty());
    }

    /**
     * Returns this attempt after its task has finished, with the time of the retry or rerun if one follows.
     *
     * @param isStopping true if the job was removed from its node during the run, which may have caused the exception
     */
    public Attempt ended(
            JobOptions options,
            Optional<Interruption> interruption,
            boolean hasThrown,
            boolean isStopping,
            Instant now) {
        if (interruption.isEmpty() && !hasThrown) {
            return repeatedAt(Optional.empty());
        }
        if (interruption.map(cause -> cause != Interruption.TIME_LIMIT).orElse(isStopping && repeatAt.isPresent())) {
            return this;
        }
        Duration delay = options.retryDelay().multipliedBy(1L << Math.min(retries, MAX_DOUBLINGS));
        return retries < options.retries()
                ? new Attempt(number, retries + 1, Optional.of(now.plus(delay)))
                : repeatedAt(Optional.empty());
    }

    /** Returns a copy with a different time for the next attempt. */
    public Attempt repeatedAt(Optional<Instant> time) {
        return new Attempt(number, retries, time);
    }

    /** Returns the next attempt of the run with this due time, if there is one. */
    public Optional<NextRun> repetition(Instant due) {
        return repeatAt.map(time -> new NextRun(time, due, new Attempt(number + 1, retries, Optional.empty())));
    }
}
