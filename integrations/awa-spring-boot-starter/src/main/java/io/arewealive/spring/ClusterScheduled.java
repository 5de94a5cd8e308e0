package io.arewealive.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Schedules a bean method as a cluster-wide job. Unlike with {@code @Scheduled}, each scheduled run executes on only one of the ready
 * instances.
 *
 * <pre>
 * &#64;ClusterScheduled(name = "report", cron = "0 2 * * *", zone = "Europe/Berlin")
 * void report(Instant due) {
 *     reports.write(due);
 * }
 * </pre>
 *
 * <p>Set exactly one of {@link #cron}, {@link #fixedRate} and {@link #fixedDelay}. String attributes may contain property placeholders and
 * SpEL expressions. Write durations as {@code 20s} or {@code PT2M}.
 *
 * <p>The method must return {@code void}, and must not be private, static or final. It may have one parameter: an {@link java.time.Instant}
 * for the scheduled time, or a {@link io.arewealive.failover.JobRun}, which also provides the attempt number and the fencing token.
 *
 * <p>{@code @Async} and {@link LeaderOnly} on the same method do not apply to the job's runs, only to the application's own calls. Startup
 * fails if Spring also schedules the method because of {@code @Scheduled}.
 *
 * <p>Micrometer observes each run like a {@code @Scheduled} method, and all {@link io.arewealive.failover.JobInterceptor} beans are applied
 * to it.
 *
 * <p>At shutdown, a run in progress has nine tenths of {@code spring.lifecycle.timeout-per-shutdown-phase} to finish. If a
 * {@code @Transactional} method fails because it was interrupted, its transaction is rolled back, unless {@code noRollbackFor} applies.
 *
 * @see io.arewealive.failover.Failover#schedule
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ClusterScheduled {

    /** The name of the job, unique in the application. */
    String name();

    /**
     * A cron expression: five fields as in a crontab, or six with seconds first. {@code -} disables the job on this
     * instance.
     */
    String cron() default "";

    /**
     * The interval between scheduled runs. Intervals count from 1970-01-01T00:00:00Z, so an hourly job runs at each
     * full hour in UTC.
     */
    String fixedRate() default "";

    /** The delay between the completion of one run and the start of the next. */
    String fixedDelay() default "";

    /**
     * The time zone of the cron expression. The default is UTC on every host, so that all instances compute the same
     * times.
     */
    String zone() default "";

    /**
     * The job lease: the longest outage that a run is sure to survive. The default is 5 minutes for a job that runs
     * every 10 minutes or less often, and shorter for a more frequent job or with {@link #rerunIfLost}.
     *
     * @see io.arewealive.failover.JobOptions#withLease
     */
    String lease() default "";

    /**
     * The maximum number of retries after a run throws an exception or exceeds its time limit.
     *
     * @see io.arewealive.failover.JobOptions#withRetries
     */
    int retries() default 0;

    /** The delay before the first retry. The delay doubles with each further retry, up to 32 times this value. */
    String retryDelay() default "10s";

    /** Whether to repeat a run if its instance was lost or stopped. Enable this only for idempotent methods. */
    boolean rerunIfLost() default false;

    /** The time after which a run is interrupted and counts as failed. By default there is none. */
    String timeLimit() default "";

    /**
     * Whether to skip scheduled runs that are more than a minute late. By default, the job catches up on missed runs
     * with a single run.
     */
    boolean skipMissed() default false;
}
