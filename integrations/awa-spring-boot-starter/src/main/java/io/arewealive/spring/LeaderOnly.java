package io.arewealive.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean method only on the leader, and skips the call on all other instances. This annotation is usually combined with
 * {@code @Scheduled}:
 *
 * <pre>
 * &#64;Scheduled(fixedDelay = 10_000)
 * &#64;LeaderOnly
 * void pollInbox() {
 *     inbox.poll();
 * }
 * </pre>
 *
 * <p>While there is no leader, for example just after startup, all instances skip the call. Use {@link ClusterScheduled} for a job that
 * runs rarely and must not be skipped.
 *
 * <p>The instance is a candidate from the moment the application is ready until it shuts down. Shutdown waits for running calls. The
 * leadership is checked only when a call begins, so a running call is not interrupted if the leadership is lost. The next leader waits
 * for a running call, as long as this instance can renew its lease.
 *
 * <p>The method must return {@code void}, and must not be private, static or final. As with {@code @Transactional}, a call from within the
 * same bean is not intercepted.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface LeaderOnly {

    /** The name of the leadership; may contain placeholders. Methods with the same name run on the same instance. */
    String value() default "application";
}
