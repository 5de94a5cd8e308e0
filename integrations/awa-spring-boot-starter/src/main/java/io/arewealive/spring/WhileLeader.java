package io.arewealive.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a long-running bean method on one instance at a time. The method starts on its own thread when this instance becomes the leader, and
 * is interrupted when the leadership is lost or the application shuts down.
 *
 * <pre>
 * &#64;WhileLeader("import")
 * void consume(long token) throws InterruptedException {
 *     while (true) {
 *         importMessage(inbox.take(), token);
 *     }
 * }
 * </pre>
 *
 * <p>The instance becomes a candidate once the application is ready. The method must return {@code void}, and must not be private, static
 * or final. It may have a {@code long} parameter for the fencing token.
 *
 * <p>If a {@code @Transactional} method fails because it was interrupted, its transaction is rolled back, unless {@code noRollbackFor}
 * applies.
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
     * The group of leaderships that are distributed evenly over the instances; by default none. May contain
     * placeholders.
     *
     * @see io.arewealive.failover.LeadershipOptions#withBalancingGroup
     */
    String balancingGroup() default "";
}
