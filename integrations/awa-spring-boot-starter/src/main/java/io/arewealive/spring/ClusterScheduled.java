package io.arewealive.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean's method once for each due time, on one of the instances that are ready. At shutdown a run may finish within
 * {@code spring.lifecycle.timeout-per-shutdown-phase}. Set one of {@link #cron}, {@link #fixedRate} and {@link #fixedDelay}.
 *
 * <p>The method returns {@code void}, and is not private, static or final. It may have an {@link java.time.Instant} parameter for the due
 * time, or a {@link io.arewealive.failover.JobRun}, which also has the attempt and the fencing token. Texts may contain
 * placeholders and expressions. Durations are written as {@code 20s} or {@code PT2M}.
 *
 * <p>Each run has the observation of a {@code @Scheduled} method, and passes all {@link io.arewealive.failover.JobInterceptor} beans. A run can be
 * interrupted, and {@code @Transactional} commits on an {@link InterruptedException} unless it has {@code rollbackFor}.
 *
 * @see io.arewealive.failover.Failover#schedule
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface ClusterScheduled {

    /** The name of the job, unique in the application. */
    String name();

    /** Five fields as in a crontab, or six with seconds first. {@code -} disables the job on this instance. */
    String cron() default "";

    /** The interval between due times, counted from the beginning of 1970. */
    String fixedRate() default "";

    /** The time from the end of a run to the next one. */
    String fixedDelay() default "";

    /** The time zone of the expression. The default is UTC on every host, so that all instances have the same due times. */
    String zone() default "";

    /**
     * The lease of a run. By default the interval of the job, between 3 and 30 s.
     *
     * @see io.arewealive.failover.JobOptions#withLease
     */
    String lease() default "";

    /**
     * How often a run is repeated after an exception or its time limit.
     *
     * @see io.arewealive.failover.JobOptions#withRetries
     */
    int retries() default 0;

    /** The time before the first retry. It doubles with each further one, up to 32 times this value. */
    String retryDelay() default "10s";

    /** Whether a due time runs again if its instance was lost or stopped. Only for idempotent methods. */
    boolean rerunIfLost() default false;

    /** The time after which a run is interrupted and counts as failed. By default there is none. */
    String timeLimit() default "";

    /** Whether due times that are more than a minute late are discarded. By default one run makes up for them. */
    boolean skipMissed() default false;
}
