package io.arewealive.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Skips calls of a bean's method unless this instance is the leader. It is usually combined with {@code @Scheduled}.
 *
 * <p>The instance is a candidate from the moment the application is ready until its shutdown, which waits for running calls. The leadership
 * is checked when a call begins; a call is not interrupted if it is lost.
 *
 * <p>The method returns {@code void}, and is not private, static or final. As with {@code @Transactional}, a call from within the same
 * bean is not intercepted.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface LeaderOnly {

    /** The name of the leadership; may contain placeholders. Methods with the same name run on the same instance. */
    String value() default "application";
}
