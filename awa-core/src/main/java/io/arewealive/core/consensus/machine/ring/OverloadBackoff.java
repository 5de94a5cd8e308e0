package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Slows down the detection of silent nodes after a series of false alarms in a large cluster. Each alarm causes work on
 * all nodes and several new connections, so on overloaded hosts one alarm would keep triggering the next. All nodes
 * recognize the series from the log. Called from the node's loop only.
 */
public final class OverloadBackoff {
    private static final Duration EXTRA_TIME = Duration.ofSeconds(10);

    /** For how long after the latest false alarm the extra time applies. */
    private static final Duration PERIOD = Duration.ofMinutes(1);

    /**
     * The problem message. It states twice the extra time because the extra time applies twice: first on the monitoring
     * nodes, and then on the leader, which confirms their reports.
     */
    private static final String MESSAGE =
            "failure detection is slowed down after a series of false alarms: a hanging node is reported about "
                    + 2 * EXTRA_TIME.toSeconds() + " s later";

    private static final String REMEDY =
            "check the load of the hosts and the network, or increase awa.liveness.suspect";

    private final MachineContext context;
    private OptionalLong seenMillis = OptionalLong.empty();
    private long untilNanos;

    OverloadBackoff(MachineContext context) {
        this.context = context;
        this.untilNanos = context.nanos();
    }

    void update() {
        OptionalLong latest = context.state().failureDecisions().alarms().latestFalseAlarmMillis();
        boolean isNew = latest.isPresent() && !latest.equals(seenMillis);
        seenMillis = latest;
        // Ignore old false alarms, which a starting node sees when it replays the log.
        if (isNew
                && context.topology().isLargeCluster()
                && Math.abs(context.wallMillis() - latest.getAsLong()) < PERIOD.toMillis()) {
            untilNanos = context.nanos() + PERIOD.toNanos();
        }
        boolean isNeeded = context.nanos() - untilNanos < 0;
        if (isNeeded != isActive(context)) {
            context.liveness().setBackoff(isNeeded ? EXTRA_TIME.toNanos() : 0);
            context.changes().changed();
            context.emit(
                    isNeeded
                            ? new Effect.LogLine(Severity.WARNING, MESSAGE + "; " + REMEDY)
                            : new Effect.LogLine(Severity.INFO, "failure detection is back to normal speed"));
        }
    }

    /** Returns a problem for the status while failure detection is slowed down. */
    public static Optional<Problem> problem(MachineContext context) {
        return isActive(context)
                ? Optional.of(new Problem(ProblemCode.DETECTION_SLOWED, Severity.WARNING, "cluster", MESSAGE, REMEDY))
                : Optional.empty();
    }

    /** Returns true if failure detection is currently slowed down. */
    static boolean isActive(MachineContext context) {
        return context.liveness().backoffNanos() > 0;
    }
}
