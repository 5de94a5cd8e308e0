package io.arewealive.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean's method once for each due time, on one of the instances that are ready. A shutdown or the loss of its lease
 * interrupts a run in progress.
 *
 * <p>The method returns {@code void}, and is not private, static or final. It may have an {@link java.time.Instant} parameter for the due
 * time, or a {@link io.arewealive.failover.JobRun}, which also has the fencing token. All attributes may contain placeholders.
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
    String cron();

    /** The time zone of the expression. The default does not depend on the host, so that all instances have the same due times. */
    String zone() default "UTC";

    /**
     * The lease of a run, such as {@code 20s} or {@code PT2M}. By default the interval of the job, between 3 and 30 s.
     *
     * @see io.arewealive.failover.JobOptions#withLease
     */
    String lease() default "";
}
