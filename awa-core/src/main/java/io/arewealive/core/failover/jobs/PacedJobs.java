package io.arewealive.core.failover.jobs;

import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Limits the time that a regular reader spends on many jobs, by reusing the last result. Not thread-safe. */
public final class PacedJobs {
    private static final long NANOS_FOR_EACH_JOB = Duration.ofMillis(4).toNanos();

    /** Less than the default hold of alerts, so that a single observation raises none. */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(4).toNanos();

    private Result last = Result.EMPTY;
    private long lastNanos;

    /** The jobs and their problems. */
    public record Result(JobSection section, List<Problem> problems) {
        public static final Result EMPTY = new Result(JobSection.EMPTY, List.of());
    }

    /** Returns the result of the source, or the previous one if that is recent for its number of jobs. */
    public Result get(Supplier<Result> source, long nowNanos) {
        long maxAge = Math.min(MAX_AGE_NANOS, last.section().jobs().size() * NANOS_FOR_EACH_JOB);
        if (maxAge == 0 || nowNanos - lastNanos >= maxAge) {
            last = source.get();
            lastNanos = nowNanos;
        }
        return last;
    }
}
