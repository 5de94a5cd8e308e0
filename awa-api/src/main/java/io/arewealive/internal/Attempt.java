package io.arewealive.internal;

import io.arewealive.failover.JobOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One attempt to run a due time.
 *
 * @param number counts from 1
 * @param retries how many of the job's retries are used up
 * @param repeatAt when another attempt follows. During the run, that applies if its node is lost, so that any node can act on it
 */
public record Attempt(int number, int retries, Optional<Instant> repeatAt) {
    /** The first attempt, before it begins. */
    public static final Attempt FIRST = new Attempt(1, 0, Optional.empty());

    /** Limits the damage of a run that crashes its instance. */
    private static final int MAX_RERUNS = 10;

    private static final int MAX_DOUBLINGS = 5;

    /** Returns this attempt as it begins. */
    public Attempt begun(JobOptions options, Instant now) {
        return repeatedAt(Optional.of(now).filter(time -> options.isRerunIfLost() && number - retries <= MAX_RERUNS));
    }

    /**
     * Returns this attempt after its task has ended.
     *
     * @param isStopping whether the job was removed from its node meanwhile, which may have caused an exception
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

    /** Returns a copy with another time for the next attempt. */
    public Attempt repeatedAt(Optional<Instant> time) {
        return new Attempt(number, retries, time);
    }

    /** Returns the next attempt for this due time, if there is one. */
    public Optional<NextRun> repetition(Instant due) {
        return repeatAt.map(time -> new NextRun(time, due, new Attempt(number + 1, retries, Optional.empty())));
    }
}
