package io.arewealive.core.packages;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.packages.agents.FenceFile;
import io.arewealive.core.packages.host.ControlFile;
import io.arewealive.core.packages.host.PackageControl;
import io.arewealive.core.packages.host.PackageToken;
import io.arewealive.core.packages.rules.CallResult;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.StatusPhase;
import io.arewealive.exec.Execution;

/**
 * Executes the calls to a {@link PackageControl} that are not part of a run on this node: probes, searches for stray
 * runs, stops of stray runs, and fencing. A stray run is a running package that AWA has not started or has failed to
 * stop.
 */
record ControlCalls(PackageControl control, PackageContext context) {
    private static final AsyncLogger LOG = AsyncLogger.of(ControlCalls.class);

    CallResult probe(PackageDecision.Probe probe) throws InterruptedException {
        CallResult result =
                StatusPhase.PROBE.resultOf(control.status(context.exec(), PackageToken.NONE, probe.timeout()));
        if (!result.equals(CallResult.OK) || !probe.needsWatchdog()) {
            return result;
        }
        return context.watchdog()
                .refusal()
                .map(why -> new CallResult(CallResult.Kind.UNFIT, why))
                .orElse(result);
    }

    CallResult findStray(PackageDecision.FindStray search) throws InterruptedException {
        return StatusPhase.SEARCH.resultOf(control.status(context.exec(), PackageToken.NONE, search.timeout()));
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
