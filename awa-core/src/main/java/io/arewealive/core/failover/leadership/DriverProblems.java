package io.arewealive.core.failover.leadership;

import io.arewealive.failover.DriverRun;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.Optional;

/** Reports the problems of drivers. */
final class DriverProblems {
    private DriverProblems() {}

    /**
     * Returns the problem of the driver's last start or stop call, if that call failed.
     *
     * @param isWork true if the driver starts work on the leader; false if it only reports which node is the leader
     */
    static Optional<Problem> of(DriverStatus driver, boolean isWork) {
        String what = isStop(driver)
                ? "it could not be stopped, so its work may still be running: "
                : "it could not be started: ";
        return driver.problem()
                .map(why -> new Problem(
                        isStop(driver) ? ProblemCode.HOOK_NOT_STOPPED : ProblemCode.HOOK_FAILED,
                        isWork && isStop(driver) ? Severity.CRITICAL : Severity.WARNING,
                        "driver " + driver.name(),
                        what + why,
                        (isWork && isStop(driver) ? "manually stop any work that must not run twice, then " : "")
                                + "fix the cause; the call is retried automatically"));
    }

    /**
     * Returns the problem of a driver in this process. A failed start is still reported after the node has resigned the
     * leadership because of that failure.
     */
    static Optional<Problem> of(DriverRun run) {
        return of(run.status(), !run.onlyTells())
                .or(() -> run.startFailure()
                        .map(why -> new Problem(
                                ProblemCode.HOOK_FAILED,
                                Severity.WARNING,
                                "driver " + run.status().name(),
                                "it could not be started: " + why,
                                "fix the cause; it is started again when this node becomes leader")));
    }

    /** Returns the problem of a driver in another process. */
    static Optional<Problem> of(RemoteHookSession session) {
        DriverStatus driver = session.status();
        return session.hasStoppedPolling()
                ? Optional.of(new Problem(
                        ProblemCode.HOOK_FAILED,
                        Severity.WARNING,
                        "driver " + driver.name(),
                        RemoteHookSession.NOT_POLLING,
                        "run awa driver there again"))
                : of(driver, true);
    }

    private static boolean isStop(DriverStatus driver) {
        return driver.state() == DriverState.STOPPING || driver.state() == DriverState.STOPPED;
    }
}
