package io.arewealive.maintenance;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;

/**
 * Turns maintenance mode on and off for nodes, failover packages, services and machines, so that planned work raises no alerts.
 *
 * <pre>{@code
 * Maintenance maintenance = awa.maintenance();
 * Optional<NodeId> node = Optional.of(awa.id());
 * Duration timeout = Duration.ofSeconds(5);
 *
 * maintenance.begin(maintenance.newCommandId(), node, Duration.ofHours(2), "new disk", timeout).orElseThrow();
 * replaceDisk();
 * maintenance.end(maintenance.newCommandId(), node, timeout).orElseThrow();
 * }</pre>
 *
 * <p>A node in maintenance raises no alert when it is lost, and its problems are shown as information. A permanent node that has left keeps
 * the state {@code left} instead of becoming {@code offline}.
 *
 * <p>A maintenance window expires automatically. Its author, start time and reason are recorded in the replicated log and shown in the
 * status. Implementations are thread-safe.
 */
public interface Maintenance extends Repeatable {

    /** The default duration. */
    Duration DEFAULT_TIME = Duration.ofHours(2);

    /** The maximum duration. */
    Duration MAX_TIME = Duration.ofDays(30);

    /** The minimum duration. */
    Duration MIN_TIME = Duration.ofSeconds(1);

    /** The maximum length of a reason, in characters. */
    int MAX_REASON = 200;

    /**
     * Starts a maintenance window for a node or the whole cluster. If that node or the cluster already has a window,
     * the new window replaces it.
     *
     * @param node the node; empty for the whole cluster
     * @param time the duration, from {@link #MIN_TIME} to {@link #MAX_TIME}
     * @param reason at most {@link #MAX_REASON} characters; may be empty
     * @param timeout how long to wait for the outcome
     */
    Outcome begin(CommandId commandId, Optional<NodeId> node, Duration time, String reason, Duration timeout);

    /**
     * Turns off maintenance mode for a node or the whole cluster. The call also succeeds if maintenance mode is already off.
     *
     * <p>A node's own window is independent of the cluster-wide window:
     *
     * <ul>
     *   <li>With a node, this method removes only that node's window. If a cluster-wide window is active and the node has no window of its
     *       own, the call is refused with {@link io.arewealive.command.Refusal#INVALID}.
     *   <li>Without a node, this method removes the cluster-wide window, and the windows of single nodes continue. If no cluster-wide
     *       window is active, it removes the windows of all nodes instead.
     * </ul>
     *
     * <p>A node's window is not independent if it began while some node ran an earlier version without this feature. Such a window is
     * removed together with the cluster-wide window, and cannot be removed separately while the cluster-wide window is active.
     *
     * @param node the node; empty for the whole cluster
     * @param timeout how long to wait for the outcome
     */
    Outcome end(CommandId commandId, Optional<NodeId> node, Duration timeout);

    /**
     * Starts or replaces the maintenance window of a failover package, a service or a machine. During the window, AWA
     * raises no alerts for the resource and takes no automatic action on it. A package stays on its node.
     *
     * @param resource {@code package.NAME}, {@code service.NAME} or, for a machine, {@code instance.NAME}
     * @param time the duration, from {@link #MIN_TIME} to {@link #MAX_TIME}
     * @param reason at most {@link #MAX_REASON} characters; may be empty
     * @param timeout how long to wait for the outcome
     */
    Outcome beginFor(CommandId commandId, String resource, Duration time, String reason, Duration timeout);

    /**
     * Starts maintenance of a package like {@link #beginFor}, and keeps the package and its addresses running when its
     * AWA server shuts down cleanly. The restarted server adopts the package. Until then, another node starts the
     * package only after fencing or a forced move.
     *
     * <p>The request is refused if the package has a watchdog or relations to other packages, or if any server runs an
     * earlier version without this feature.
     *
     * @param packageName the name of the package, without a prefix
     */
    Outcome beginKeepRunning(CommandId commandId, String packageName, Duration time, String reason, Duration timeout);

    /**
     * Turns off maintenance mode for a failover package, a service or a machine. The call also succeeds if maintenance
     * mode is already off.
     *
     * @param resource as in {@link #beginFor}
     */
    Outcome endFor(CommandId commandId, String resource, Duration timeout);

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
