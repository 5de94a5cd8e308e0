package io.arewealive.core.fleet.check;

import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.Step;
import io.arewealive.core.fleet.execution.StepRunner;
import io.arewealive.core.fleet.probe.Background;
import io.arewealive.core.fleet.probe.CommandProbe;
import io.arewealive.core.fleet.probe.ProbeContext;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.fleet.probe.TimedProbe;
import io.arewealive.core.fleet.rules.FleetView;
import io.arewealive.core.fleet.rules.RepairRules;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the probes of checks on this node. In a one-off run, this class also runs the repair actions; for a scheduled
 * check, the check's controller does that. Thread-safe.
 *
 * @param onPass receives the name of a check that has passed in a one-off run
 */
record CheckRunner(
        Supplier<String> node,
        ProbeTypes kinds,
        ProbeContext probeContext,
        CheckActions actions,
        Background background,
        ControllerContext context,
        Consumer<String> onPass) {

    private static final int MAX_OUTPUT_LENGTH = 4 << 10;

    /** Probes a scheduled check. */
    Observation observe(CheckDefinition check, CheckBatch batch) throws InterruptedException {
        Probe probe;
        try {
            probe = probe(check, batch);
        } catch (IllegalArgumentException e) {
            return Observation.unknown(describe(e));
        }
        return observe(probe, check);
    }

    private static String describe(IllegalArgumentException refusal) {
        return ForeignText.masked(String.valueOf(refusal.getMessage()));
    }

    private Observation observe(Probe probe, CheckDefinition check) throws InterruptedException {
        return TimedProbe.run(background, probe, context.wall().get(), check.timeout());
    }

    /**
     * Creates the probe for a check.
     *
     * @throws IllegalArgumentException if this node does not support or permit the check
     */
    private Probe probe(CheckDefinition check, CheckBatch batch) {
        Map<String, ProbeProvider> providers = kinds.all();
        ProbeProvider provider = providers.get(check.type());
        if (provider == null) {
            throw new IllegalArgumentException("this node does not support checks of the type " + check.type());
        }
        Probe probe = check.probe(providers);
        if (provider.isOfOneNode()) {
            ActionPolicy.PolicyDecision decision = actions.decideOnCommand(check, batch);
            ProgramCall call = decision.call()
                    .orElseThrow(() -> new IllegalArgumentException("a check of the type " + check.type()
                            + " needs permission to run programs. " + decision.refusal()));
            probe = probe instanceof CommandProbe ? CommandProbe.of(check.name(), call) : probe;
        }
        return probeContext.initialize(probe);
    }

    /** Runs a check once and, if it fails and repairs are allowed, runs its repair action. */
    CheckResult run(CheckDefinition check, CheckBatch batch) throws InterruptedException {
        Probe probe;
        try {
            probe = probe(check, batch);
        } catch (IllegalArgumentException e) {
            return CheckResult.of(node.get(), check.name(), CheckState.UNSUPPORTED, describe(e));
        }
        Observation found = observe(probe, check);
        CheckResult result;
        if (found.isHealthy()) {
            result = CheckResult.of(node.get(), check.name(), CheckState.OK, "");
        } else if (batch.repairs()
                && check.action().isPresent()
                && found.justifies(Observation.JustifiedRepair.ONE_ACTION)) {
            result = repair(check, batch, probe, found);
        } else {
            CheckState state = found.code() == StateCode.UNKNOWN ? CheckState.UNKNOWN : CheckState.FAILED;
            result = CheckResult.of(node.get(), check.name(), state, found.text());
        }
        if (result.isHealthy()) {
            onPass.accept(check.name());
        }
        return result;
    }

    private CheckResult repair(CheckDefinition check, CheckBatch batch, Probe probe, Observation failure)
            throws InterruptedException {
        var view = new FleetView(
                context.records().snapshot(),
                context.snapshot().get(),
                context.wall().get());
        Optional<String> obstacle = new RepairRules(view).forbidAction(check.repairs());
        CheckActions.Attempt attempt = obstacle.isPresent()
                ? CheckActions.Attempt.notRun("not run: " + obstacle.get())
                : actions.run(check, batch, failure);
        CheckState state = CheckState.FAILED;
        if (attempt.run().isPresent()) {
            boolean hasSucceeded = attempt.run().get().isDone();
            if (passes(probe, check, hasSucceeded ? RepairRules.SETTLE_TIME : Duration.ZERO)) {
                // If the check passes although the repair action failed, something else has fixed the problem. Report
                // OK instead of REPAIRED in that case.
                state = hasSucceeded ? CheckState.REPAIRED : CheckState.OK;
            }
        }
        String out = attempt.run()
                .map(each -> ForeignText.masked(each.out() + each.err()))
                .orElse("");
        return new CheckResult(
                node.get(),
                check.name(),
                state,
                CheckResult.of(node.get(), check.name(), state, failure.text()).reason(),
                Optional.of(attempt.text()),
                attempt.run().map(Execution::exitCode).orElse(OptionalLong.empty()),
                out.substring(Math.max(0, out.length() - MAX_OUTPUT_LENGTH)));
    }

    private boolean passes(Probe probe, CheckDefinition check, Duration within) throws InterruptedException {
        Step first = Step.until(
                Observation::isHealthy,
                context.nanos().getAsLong() + within.toNanos(),
                (last, nanos) -> last.isHealthy() ? Step.DONE : Step.failed(last.text()));
        try {
            return new StepRunner(background, context, probe, check.timeout(), any -> {})
                    .start(first)
                    .get()
                    .isEmpty();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }
}
