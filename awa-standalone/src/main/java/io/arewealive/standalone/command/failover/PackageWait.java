package io.arewealive.standalone.command.failover;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.SlowStop;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Duration;
import java.util.Map;

/** Decides how long a command waits for a package. Not thread-safe. */
final class PackageWait {
    /** Additional time for the writes and status checks around a stop. */
    private static final Duration EXTRA_TIME = Duration.ofSeconds(10);

    /**
     * How long the command keeps waiting for a stop although the package appears to be blocked or started again. The
     * status lags behind the stop request, so it may still show the state from before the request.
     */
    private static final Duration STATUS_LAG = Duration.ofSeconds(5);

    private final Duration limit;
    private final Duration operatorLimit;
    private final boolean mayStopSlowly;
    private Duration slowStop = Duration.ZERO;

    private PackageWait(Duration limit, Duration operatorLimit, boolean mayStopSlowly) {
        this.limit = limit;
        this.operatorLimit = operatorLimit;
        this.mayStopSlowly = mayStopSlowly;
    }

    static PackageWait atMost(Duration limit) {
        return new PackageWait(limit, limit, false);
    }

    /**
     * Returns a wait that covers the stop of the package, and the stops of the packages that must stop before it. A
     * {@link SlowStop} extends the wait.
     */
    static PackageWait forStop(String name, Map<String, PackageDefinition> all) {
        return new PackageWait(
                all.getOrDefault(name, PackageDefinition.DEFAULT)
                        .stop()
                        .plus(EXTRA_TIME)
                        .plus(new PackageRelations(all).longestWait(name)),
                STATUS_LAG,
                all.values().stream().anyMatch(PackageDefinition::mayStopSlowly));
    }

    PackageWait plus(Duration more) {
        return new PackageWait(limit.plus(more), operatorLimit, mayStopSlowly);
    }

    /**
     * Returns true if the wait has timed out.
     *
     * <p>If the package may have a {@link SlowStop}, the timeout starts again each time this method sees the package
     * halting. For example, with a timeout of one minute, a package that was last seen halting after five minutes times
     * out after six minutes. The timeout is no longer restarted after {@link SlowStop#LIMIT}.
     */
    boolean isOver(PackageState state, Duration elapsed) {
        if (mayStopSlowly && state == PackageState.HALTING && elapsed.compareTo(SlowStop.LIMIT) < 0) {
            slowStop = elapsed;
        }
        return elapsed.compareTo(total()) > 0;
    }

    /**
     * Like {@link #isOver}, but gives up early if the package will not stop without an operator, because it is blocked
     * or was started again.
     */
    boolean givesUpStop(PackageState state, boolean shouldRun, Duration elapsed) {
        boolean needsOperator = shouldRun || state == PackageState.BLOCKED;
        return isOver(state, elapsed) || (needsOperator && elapsed.compareTo(operatorLimit) > 0);
    }

    Duration total() {
        return limit.plus(slowStop);
    }
}
