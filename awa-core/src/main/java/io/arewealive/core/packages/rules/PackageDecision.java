package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.failover.LeadershipOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** An action that the {@link PackageMachine} asks its node to perform. */
public sealed interface PackageDecision {

    /** Joins the election with a lease that suits this definition, or changes the options of the candidacy. */
    record Enter(PackageDefinition definition, LeadershipOptions options) implements PackageDecision {}

    /** Withdraws from the election. */
    record Leave() implements PackageDecision {}

    /** Gives up the leadership, and does not claim it again during the pause. */
    record Resign(Duration pause) implements PackageDecision {}

    /** Writes records. The outcome is passed to {@link PackageMachine#written}. */
    record Write(Change change) implements PackageDecision {}

    /** Logs a warning. */
    record Warn(String message) implements PackageDecision {}

    /**
     * Restarts the timeout of the {@link Stop} in progress, unless the lease has expired. The watchdog deadline is
     * extended accordingly.
     */
    record ExtendStop() implements PackageDecision {}

    /**
     * Sets the monotonic time at which the systemd units are killed unless a {@link Stop} has succeeded; empty to
     * cancel the kill.
     */
    record KillUnitsAt(OptionalLong nanos) implements PackageDecision {}

    /** Cancels the {@link Fence} that is in progress. */
    record CancelFence() implements PackageDecision {}

    /**
     * A call to the package's control, whose result is passed to {@link PackageMachine#returned}. A fence runs
     * concurrently with other calls; any other call first cancels the previous call.
     */
    sealed interface Call extends PackageDecision {
        /** Identifies the call. */
        long number();
    }

    /**
     * Checks outside of a run whether the package is stopped. If the package needs the watchdog, also checks that the
     * watchdog works.
     */
    record Probe(long number, Duration timeout, boolean needsWatchdog) implements Call {}

    /**
     * Looks for a stray run, which something other than AWA has started since the probe. The result is OK if the
     * package is stopped, IMPAIRED if it is running, UNFIT if a program is missing, and FAILED if the state is unknown.
     */
    record FindStray(long number, Duration timeout) implements Call {}

    /** Calls the stop command outside of a run. */
    record StopStray(long number, Duration timeout) implements Call {}

    /**
     * Begins a run: registers it with the stop supervisor, assigns its addresses and starts the package.
     *
     * @param isPreviousSilent true if a lost node may still have the addresses
     * @param adopts true if the previous process has left the package running, so that the start command is skipped
     */
    record Start(
            long number,
            Presence.Run run,
            int attempt,
            Optional<String> before,
            boolean isPreviousSilent,
            boolean adopts)
            implements Call {
        /**
         * The highest attempt number. A run number is the fencing token times 1000, plus the attempt number. Attempt
         * 1000 would therefore get the same run number as the first attempt of the next token.
         */
        public static final int LAST_ATTEMPT = 999;
    }

    /**
     * Ends the current run, but leaves the package running with its addresses. If this call fails, the package must be
     * stopped.
     */
    record Detach(long number) implements Call {}

    /** Checks the package of the current run. */
    record Check(long number) implements Call {}

    /** Stops the current run. The call succeeds only if the package is stopped. */
    record Stop(long number) implements Call {}

    /**
     * Ensures that another node is not running the package.
     *
     * @param token the fencing token of the holder that is waiting for this fence; 0 if there is none
     * @param byAgent true to use the node's fence agent instead of the package's fence command
     */
    record Fence(long number, String node, long token, Duration timeout, boolean byAgent) implements Call {}
}
