package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.HookRecord;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.DriverStatus.DriverState;
import io.arewealive.internal.DriverRun;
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
        return of(run.status(), !run.isNotification())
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

    /** Returns the problem of a leader's script hook whose record names another node, or cannot be read. */
    static Problem waitsForStop(
            String hook, Optional<HookRecord> record, String key, boolean isOverdue, Wording wording) {
        String node = record.map(HookRecord::name).orElse("the previous leader");
        boolean isAbandoned = record.filter(HookRecord::isAbandoned).isPresent();
        return blocked(
                hook,
                isOverdue,
                "it does not start until it has stopped on " + node
                        + (isAbandoned ? ", which had shut down after a failed stop" : ""),
                "wait, or fix its stop command on " + node + (isAbandoned ? ", and start that node if it is down" : "")
                        + "; if its program is certainly not running there," + " release the hook: "
                        + wording.name(Remedies.deleteRecord(key)));
    }

    /** Returns the problem of a leader's script hook whose stop supervisor is still stopping an earlier start. */
    static Problem waitsForSupervisor(String hook, boolean isOverdue) {
        return blocked(
                hook,
                isOverdue,
                "it does not start until its stop supervisor on this node has finished an earlier stop",
                "wait; if the supervisor hangs, kill the process named \"awa-hook " + hook + "\"");
    }

    /** Returns the problem of a leader's script hook whose record cannot be written. */
    static Problem notRecorded(String hook, String why) {
        return blocked(
                hook,
                true,
                "it does not start until the cluster has recorded the start" + (why.isEmpty() ? "" : ": " + why),
                "resolve the problem that blocks writes; the write is retried automatically");
    }

    private static Problem blocked(String hook, boolean isOverdue, String message, String remedy) {
        return new Problem(
                ProblemCode.HOOK_BLOCKED,
                isOverdue ? Severity.CRITICAL : Severity.INFO,
                "driver " + hook,
                message,
                remedy);
    }

    private static boolean isStop(DriverStatus driver) {
        return driver.state() == DriverState.STOPPING || driver.state() == DriverState.STOPPED;
    }
}
