package io.arewealive.maintenance;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * Starts and ends maintenance mode of nodes and of what they run, through the replicated log. Thread-safe.
 *
 * <p>A node in maintenance causes no alert when it is lost, and its problems are shown as information. If it is permanent and has left, it
 * stays {@code left}. Maintenance ends automatically; its author, start and reason are recorded and shown.
 */
public interface Maintenance extends Repeatable {

    /** The default duration. */
    Duration DEFAULT_TIME = Duration.ofHours(2);

    /** The maximum duration. */
    Duration MAX_TIME = Duration.ofDays(30);

    /** @deprecated Use {@link #MAX_TIME}. */
    @Deprecated
    Duration LONGEST_TIME = MAX_TIME;

    /** The minimum duration. */
    Duration MIN_TIME = Duration.ofSeconds(1);

    /** @deprecated Use {@link #MIN_TIME}. */
    @Deprecated
    Duration SHORTEST_TIME = MIN_TIME;

    /** The maximum length of a reason, in characters. */
    int MAX_REASON = 200;

    /**
     * Starts maintenance, or replaces the current one with another duration.
     *
     * @param node the node; empty for the whole cluster
     * @param time the duration, from {@link #MIN_TIME} to {@link #MAX_TIME}
     * @param reason at most {@link #MAX_REASON} characters; may be empty
     * @param timeout how long to wait for the outcome
     */
    Outcome begin(CommandId commandId, Optional<NodeId> node, Duration time, String reason, Duration timeout);

    /**
     * Ends maintenance. It is no error if it has already ended.
     *
     * @param node the node; empty for the maintenance of the cluster and of all nodes
     * @param timeout how long to wait for the outcome
     */
    Outcome end(CommandId commandId, Optional<NodeId> node, Duration timeout);

    /**
     * Starts maintenance of a package, a service or an instance, or replaces the current one: no alerts and no automatic actions. A package
     * stays on its node.
     *
     * @param resource {@code package.NAME}, {@code service.NAME} or {@code instance.NAME}
     * @param time the duration, from {@link #MIN_TIME} to {@link #MAX_TIME}
     * @param reason at most {@link #MAX_REASON} characters; may be empty
     * @param timeout how long to wait for the outcome
     */
    default Outcome beginFor(CommandId commandId, String resource, Duration time, String reason, Duration timeout) {
        throw new UnsupportedOperationException("this cluster supports maintenance of nodes only, not of " + resource);
    }

    /**
     * Starts maintenance of a package like {@link #beginFor}, and lets it keep running with its addresses when its server stops cleanly. The
     * restarted server adopts it. Until then, another node starts it only after a fence or a forced move. Refused for a package with a watchdog or
     * with relations to other packages, and while a server of an earlier version runs.
     *
     * @param packageName the name of the package, without a prefix
     */
    default Outcome beginKeepRunning(
            CommandId commandId, String packageName, Duration time, String reason, Duration timeout) {
        throw new UnsupportedOperationException("this cluster cannot keep " + packageName + " running");
    }

    /**
     * Ends the maintenance of a package, a service or an instance. It is no error if it has already ended.
     *
     * @param resource as in {@link #beginFor}
     */
    default Outcome endFor(CommandId commandId, String resource, Duration timeout) {
        throw new UnsupportedOperationException("this cluster supports maintenance of nodes only, not of " + resource);
    }

    /**
     * Checks a duration and returns it.
     *
     * @throws IllegalArgumentException if the duration is out of range
     */
    static Duration requireTime(Duration time) {
        if (time.compareTo(MIN_TIME) < 0 || time.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException(
                    "a maintenance duration of " + time.toSeconds() + " s must lie between 1 s and 30 d");
        }
        return time;
    }

    /**
     * Checks a reason and returns it.
     *
     * @throws IllegalArgumentException if the reason is too long or has control characters
     */
    static String requireReason(String reason) {
        if (reason.length() > MAX_REASON || reason.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "a reason has at most " + MAX_REASON + " characters, all of them printable");
        }
        return reason;
    }
}
