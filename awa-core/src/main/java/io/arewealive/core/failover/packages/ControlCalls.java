package io.arewealive.core.failover.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.failover.agents.FenceFile;
import io.arewealive.core.failover.packages.host.ControlFile;
import io.arewealive.core.failover.packages.host.ControlScript;
import io.arewealive.core.failover.packages.host.PackageControl;
import io.arewealive.core.failover.packages.host.PackageToken;
import io.arewealive.core.failover.packages.rules.CallResult;
import io.arewealive.core.failover.packages.rules.PackageDecision;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.util.Optional;
import java.util.Set;

/** The calls of a control that belong to no run of this node. */
record ControlCalls(PackageControl control, PackageContext context) {
    private static final AsyncLogger LOG = AsyncLogger.of(ControlCalls.class);

    /** The exit codes of a shell for a program that is not executable, or not installed. */
    private static final Set<Long> NO_PROGRAM = Set.of(126L, 127L);

    CallResult probe(PackageDecision.Probe probe) throws InterruptedException {
        Execution status = control.call(context.exec(), "status", PackageToken.NONE, probe.timeout(), false);
        long code = status.exitCode().orElse(-1);
        if (code == ControlScript.STOPPED) {
            Optional<String> refusal =
                    probe.needsWatchdog() ? context.watchdog().refusal() : Optional.empty();
            return refusal.map(why -> new CallResult(CallResult.Kind.UNFIT, why))
                    .orElse(CallResult.OK);
        }
        String message =
                "its status command " + (status.isDone() ? "reports that it runs" : control.describe("status", status));
        if (status.outcome() == ExecutionOutcome.NOT_BEGUN || NO_PROGRAM.contains(code)) {
            return CallResult.impaired(message);
        }
        boolean isInconclusive = status.outcome() == ExecutionOutcome.FAILED && code != ControlScript.DEGRADED;
        return isInconclusive ? new CallResult(CallResult.Kind.INCONCLUSIVE, message) : CallResult.failed(message);
    }

    /** Of a script, only success counts, because a syntax error has the exit code of a package that runs partly. */
    CallResult findStray(PackageDecision.FindStray search) throws InterruptedException {
        Execution status = control.call(context.exec(), "status", PackageToken.NONE, search.timeout(), false);
        boolean runsResource =
                !control.resources().isEmpty() && status.exitCode().orElse(-1) == ControlScript.DEGRADED;
        if (status.isDone() || runsResource) {
            return CallResult.impaired("it runs");
        }
        return status.exitCode().orElse(-1) == ControlScript.STOPPED
                ? CallResult.OK
                : CallResult.failed("its state is unknown");
    }

    CallResult stop(PackageDecision.StopStray stop) throws InterruptedException {
        Execution stopped = control.call(context.exec(), "stop", PackageToken.NONE, stop.timeout(), false);
        return stopped.isDone()
                ? CallResult.OK
                : CallResult.failed("its stop command " + control.describe("stop", stopped));
    }

    CallResult fence(PackageDecision.Fence fence) throws InterruptedException {
        String node = context.threads().node();
        if (fence.byAgent()) {
            return context.fenceDevices().isPresent()
                    ? context.fenceDevices().get().fence(fence.node())
                    : CallResult.failed(FenceFile.SETTING + " is not set on " + node);
        }
        if (!control.hasFence()) {
            return CallResult.failed("the control file on " + node + " has no fence command");
        }
        Execution fenced = control.call(
                context.exec(),
                ControlFile.FENCE,
                PackageToken.before(fence.node(), fence.token()),
                fence.timeout(),
                false);
        String outcome = control.describe(ControlFile.FENCE, fenced);
        if (fenced.isDone()) {
            LOG.info("node={} package {}: the fence command for {} {}", node, control.name(), fence.node(), outcome);
            return CallResult.OK;
        }
        return CallResult.failed("the fence command on " + node + " " + outcome);
    }
}
