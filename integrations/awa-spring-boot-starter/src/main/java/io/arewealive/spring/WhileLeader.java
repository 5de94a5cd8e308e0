package io.arewealive.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a bean's method on a thread of its own when this instance becomes the leader, and interrupts it when the leadership is lost or the
 * application shuts down. The instance is a candidate once the application is ready.
 *
 * <p>The method returns {@code void}, and is not private, static or final. It may have a {@code long} parameter for the fencing token.
 *
 * @see io.arewealive.failover.Leadership#whileLeader
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface WhileLeader {

    /** The name of the leadership; may contain placeholders. */
    String value();

    /**
     * The group of leaderships that are distributed evenly over the instances; by default none. May contain placeholders.
     *
     * @see io.arewealive.failover.LeadershipOptions#withBalancingGroup
     */
    String balancingGroup() default "";
}
