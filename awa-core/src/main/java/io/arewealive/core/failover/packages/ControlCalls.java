package io.arewealive.core.failover.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.process.NodeExec;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.util.Set;

/** The calls of a control that belong to no run of this node. */
record ControlCalls(PackageControl control, NodeExec exec, String node) {
    private static final AsyncLogger LOG = AsyncLogger.of(ControlCalls.class);

    /** The exit codes of a shell for a program that is not executable, or not installed. */
    private static final Set<Long> NO_PROGRAM = Set.of(126L, 127L);

    CallResult probe(PackageDecision.Probe probe) throws InterruptedException {
        Execution status = control.call(exec, "status", PackageToken.NONE, probe.timeout(), false);
        long code = status.exitCode().orElse(-1);
        if (code == ControlScript.STOPPED) {
            return CallResult.OK;
        }
        String message =
                "its status command " + (status.isDone() ? "reports that it runs" : control.describe("status", status));
        if (status.outcome() == ExecutionOutcome.NOT_BEGUN || NO_PROGRAM.contains(code)) {
            return CallResult.impaired(message);
        }
        boolean isInconclusive = status.outcome() == ExecutionOutcome.FAILED && code != ControlScript.DEGRADED;
        return isInconclusive ? new CallResult(CallResult.Kind.INCONCLUSIVE, message) : CallResult.failed(message);
    }

    CallResult stop(PackageDecision.StopStray stop) throws InterruptedException {
        Execution stopped = control.call(exec, "stop", PackageToken.NONE, stop.timeout(), false);
        return stopped.isDone()
                ? CallResult.OK
                : CallResult.failed("its stop command " + control.describe("stop", stopped));
    }

    CallResult fence(PackageDecision.Fence fence) throws InterruptedException {
        if (!control.hasFence()) {
            return CallResult.failed("the control file on " + node + " has no fence command");
        }
        Execution fenced = control.call(
                exec, ControlFile.FENCE, PackageToken.before(fence.node(), fence.token()), fence.timeout(), false);
        String outcome = control.describe(ControlFile.FENCE, fenced);
        if (fenced.isDone()) {
            LOG.info("node={} package {}: the fence command for {} {}", node, control.name(), fence.node(), outcome);
            return CallResult.OK;
        }
        return CallResult.failed("the fence command on " + node + " " + outcome);
    }
}
