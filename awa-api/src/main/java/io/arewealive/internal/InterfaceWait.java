package io.arewealive.internal;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;

/**
 * Tracks how long a management interface has waited for a port or name that is in use. During a deployment the previous
 * instance holds that port or name, so the wait becomes a warning only if it lasts longer than a deployment should.
 *
 * @param name the name of the interface, such as {@code snmp}
 * @param since when the wait began
 */
public record InterfaceWait(String name, Instant since) {

    /**
     * The interval between attempts to open the interface. It is also the longest time that a released port stays
     * unanswered.
     */
    public static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private static final Duration WARN_AFTER = Duration.ofMinutes(15);

    /**
     * Returns the problem that reports this wait.
     *
     * @param obstacle a message that states what is in use, and how to fix that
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
