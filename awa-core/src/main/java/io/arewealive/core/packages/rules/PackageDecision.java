package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.LeadershipOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** What the {@link PackageMachine} asks its node to do. */
public sealed interface PackageDecision {

    /** Joins the election with a lease that suits this definition, or changes the options of the candidacy. */
    record Enter(PackageDefinition definition, LeadershipOptions options) implements PackageDecision {}

    /** Withdraws from the election. */
    record Leave() implements PackageDecision {}

    /** Gives up the leadership, and does not claim it again for this time. */
    record Resign(Duration pause) implements PackageDecision {}

    /** Writes records. The outcome is passed to {@link PackageMachine#written}. */
    record Write(Change change) implements PackageDecision {}

    /** Logs a warning. */
    record Warn(String message) implements PackageDecision {}

    /** Gives the {@link Stop} in progress its whole time limit again from now, if the lease still lasts. The watchdog waits as long. */
    record ExtendStop() implements PackageDecision {}

    /** Sets when the systemd units are killed if no {@link Stop} has succeeded, by the monotonic clock; empty for never. */
    record KillUnitsAt(OptionalLong nanos) implements PackageDecision {}

    /** Ends the {@link Fence} that is in progress. */
    record CancelFence() implements PackageDecision {}

    /**
     * A call of the control, whose result is passed to {@link PackageMachine#returned}. A fence runs beside other calls; any other call
     * first ends the one before it.
     */
    sealed interface Call extends PackageDecision {
        /** Identifies the call. */
        long number();
    }

    /** Checks whether the package is stopped, outside of a run, and then whether the watchdog works if it is needed. */
    record Probe(long number, Duration timeout, boolean needsWatchdog) implements Call {}

    /** Looks for a run that something else has started since the probe. The result is OK if it is stopped, IMPAIRED if it runs, and otherwise unknown. */
    record FindStray(long number, Duration timeout) implements Call {}

    /** Calls the stop command outside of a run. */
    record StopStray(long number, Duration timeout) implements Call {}

    /**
     * Begins a run: passes it to the stop supervisor, assigns its addresses and starts the package.
     *
     * @param isPreviousSilent whether a lost node may still have the addresses
     * @param adopts whether the package is not started, because the former process has left it running
     */
    record Start(
            long number,
            Presence.Run run,
            int attempt,
            Optional<String> before,
            boolean isPreviousSilent,
            boolean adopts)
            implements Call {
        /** The last attempt whose number differs from the first one of the next token. */
        public static final int LAST_ATTEMPT = 999;
    }

    /** Ends the current run, but leaves the package and its addresses as they are. After a failure, it must be stopped. */
    record Detach(long number) implements Call {}

    /** Checks the package of the current run. */
    record Check(long number) implements Call {}

    /** Ends the current run. It succeeds only if the package is stopped. */
    record Stop(long number) implements Call {}

    /**
     * Ensures that another node does not run the package.
     *
     * @param token the fencing token of the node that waits for this; 0 if there is none
     * @param byAgent whether the fence agent of the node does that, and not the control
     */
    record Fence(long number, String node, long token, Duration timeout, boolean byAgent) implements Call {}
}
