package io.arewealive.internal;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;

/**
 * The wait of a management interface for a port or a name that something else holds. In a deployment, that is the previous instance, so the
 * wait raises an alarm only when it lasts longer than a deployment.
 *
 * @param name the name of the interface, such as {@code snmp}
 * @param since when the wait began
 */
public record InterfaceWait(String name, Instant since) {

    /** The time between two attempts, and thus the longest time for which a released port does not answer. */
    public static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private static final Duration WARN_AFTER = Duration.ofMinutes(15);

    /**
     * Returns the wait as a problem.
     *
     * @param obstacle what is in use, and how to change that
     */
    public Problem problem(String node, String obstacle, Instant now) {
        boolean isOverdue = Duration.between(since, now).compareTo(WARN_AFTER) >= 0;
        String limit = WARN_AFTER.toMinutes() + " minutes";
        return isOverdue
                ? new Problem(
                        ProblemCode.INTERFACE_FAILED,
                        Severity.WARNING,
                        name,
                        node + " has waited for more than " + limit + " to open this interface: " + obstacle,
                        "remove the cause; the interface then opens without a restart")
                : new Problem(
                        ProblemCode.INTERFACE_FAILED,
                        Severity.INFO,
                        name,
                        node + " waits to open this interface: " + obstacle,
                        "nothing in a deployment, where it opens when the previous instance has stopped; after " + limit
                                + " this becomes a warning");
    }
}
