package io.arewealive.core.failover.jobs;

import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Caches the job status for a periodic reader, to limit the time that the reader spends when there are many jobs. Not
 * thread-safe.
 */
public final class PacedJobs {
    private static final long NANOS_FOR_EACH_JOB = Duration.ofMillis(4).toNanos();

    /**
     * The maximum age of a cached result. It is shorter than the default alert hold time, which is how long a problem
     * must last before it raises an alert. A problem that appears in only one cached result therefore raises no alert.
     */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(4).toNanos();

    private Result last = Result.EMPTY;
    private long lastNanos;

    /** The jobs and their problems. */
    public record Result(JobSection section, List<Problem> problems) {
        public static final Result EMPTY = new Result(JobSection.EMPTY, List.of());
    }

    /**
     * Returns the cached result if it is recent enough, and otherwise a new result from the source. The more jobs there
     * are, the longer a result is cached.
     */
    public Result get(Supplier<Result> source, long nowNanos) {
        long maxAge = Math.min(MAX_AGE_NANOS, last.section().jobs().size() * NANOS_FOR_EACH_JOB);
        if (maxAge == 0 || nowNanos - lastNanos >= maxAge) {
            last = source.get();
            lastNanos = nowNanos;
        }
        return last;
    }
}
