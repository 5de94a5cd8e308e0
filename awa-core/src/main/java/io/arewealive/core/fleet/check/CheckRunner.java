package io.arewealive.core.fleet.check;

import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.probe.CommandProbe;
import io.arewealive.core.fleet.probe.ProbeContext;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.fleet.probe.TimedProbe;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.exec.Execution;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.StateCode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Runs checks on this node, and their actions if the node allows that and is not in maintenance. Thread-safe. */
final class CheckRunner {

    private static final AsyncLogger LOG = AsyncLogger.of(CheckRunner.class);
    private static final int ACTION_TIMEOUT_FACTOR = 6;
    private static final int MAX_RECHECKS = 10;
    private static final long RETRY_DELAY_MILLIS = 1_000;
    private static final long RECHECK_DELAY_MILLIS = 300;
    private static final int MAX_OUTPUT_LENGTH = 4 << 10;
    private static final int MAX_ENTRIES = 1_000;

    private final Supplier<String> node;
    private final ProbeTypes kinds;
    private final ProbeContext context;
    private final ActionPolicy policy;
    private final ActionLedger ledger;
    private final Executor probeThreads;
    private final Supplier<Instant> wall;
    private final BooleanSupplier isInMaintenance;

    private final AtomicLong refused = new AtomicLong();
    /** The reason that was last logged for refusing the action of a scheduled check, by the name of the check. */
    private final Map<String, String> reportedRefusals = Collections.synchronizedMap(new BoundedMap<>(MAX_ENTRIES));
    /** The outcomes of recent actions. */
    private final Map<String, String> recentOutcomes = Collections.synchronizedMap(new BoundedMap<>(MAX_ENTRIES));

    CheckRunner(
            Supplier<String> node,
            ProbeTypes kinds,
            ProbeContext context,
            ActionPolicy policy,
            ActionLedger ledger,
            Executor probeThreads,
            Supplier<Instant> wall,
            BooleanSupplier isInMaintenance) {
        this.node = node;
        this.kinds = kinds;
        this.context = context;
        this.policy = policy;
        this.ledger = ledger;
        this.probeThreads = probeThreads;
        this.wall = wall;
        this.isInMaintenance = isInMaintenance;
    }

    /** Returns how many actions were refused because the settings of this node do not allow them. */
    long refused() {
        return refused.get();
    }

    /** Returns the sum of the time limits of all steps of a check and its repair, with a margin. */
    Duration longestRun(CheckDefinition check) {
        return check.timeout()
                .multipliedBy(2 + ScheduledChecks.RETRIES + MAX_RECHECKS + ACTION_TIMEOUT_FACTOR)
                .plus(policy.longestNamedCommand())
                .plusMinutes(1);
    }

    CheckResult run(CheckDefinition check, CheckBatch batch) throws InterruptedException {
        return run(check, batch, 0);
    }

    /** @param retries how often a failed probe is repeated before a repair, which may restart a program */
    CheckResult run(CheckDefinition check, CheckBatch batch, int retries) throws InterruptedException {
        Probe probe;
        try {
            if (!kinds.all().containsKey(check.type())) {
                return CheckResult.of(
                        node.get(),
                        check.name(),
                        CheckState.UNSUPPORTED,
                        "this node does not support checks of the type " + check.type());
            }
            probe = check.probe(kinds.all());
            if (kinds.all().get(check.type()).isOfOneNode()) {
                ActionPolicy.PolicyDecision verdict = commandPolicy(check, batch);
                if (verdict.call().isEmpty()) {
                    return CheckResult.of(
                            node.get(),
                            check.name(),
                            CheckState.UNSUPPORTED,
                            "a check of the type " + check.type() + " needs permission to run programs. "
                                    + verdict.refusal());
                }
                probe = probe instanceof CommandProbe
                        ? CommandProbe.of(check.name(), verdict.call().get())
                        : probe;
            }
            probe = context.initialize(probe);
        } catch (IllegalArgumentException e) {
            return CheckResult.of(node.get(), check.name(), CheckState.UNSUPPORTED, String.valueOf(e.getMessage()));
        }
        Finding finding = probe(probe, check);
        for (int retry = 0;
                retry < retries && check.action().isPresent() && finding.code() != StateCode.RUNNING;
                retry++) {
            Thread.sleep(RETRY_DELAY_MILLIS);
            finding = probe(probe, check);
        }
        if (finding.code() == StateCode.RUNNING) {
            return CheckResult.of(node.get(), check.name(), CheckState.OK, "");
        }
        String why = finding.detail().orElse(finding.code().text());
        if (finding.code() == StateCode.UNKNOWN) { // the state is not known, so nothing is repaired
            return CheckResult.of(node.get(), check.name(), CheckState.UNKNOWN, why);
        }
        CheckResult failed = CheckResult.of(node.get(), check.name(), CheckState.FAILED, why);
        boolean mayHelp = check.action().isPresent() && !why.startsWith(TimedProbe.NO_REPAIR);
        return batch.repairs() && mayHelp ? repair(check, batch, probe, failed) : failed;
    }

    /** Applies the policy for actions to a check that runs a program itself. */
    private ActionPolicy.PolicyDecision commandPolicy(CheckDefinition check, CheckBatch batch) {
        return policy.decide(check.find("command").orElse(""), batch, environment(check), check.timeout());
    }

    private Map<String, String> environment(CheckDefinition check) {
        return Map.of("AWA_NODE", node.get(), "AWA_CHECK", check.name());
    }

    private CheckResult repair(CheckDefinition check, CheckBatch batch, Probe probe, CheckResult failed)
            throws InterruptedException {
        String action = check.action().orElseThrow();
        Duration timeout = check.timeout().multipliedBy(ACTION_TIMEOUT_FACTOR);
        ActionPolicy.PolicyDecision verdict = policy.decide(action, batch, environment(check), timeout);
        if (verdict.call().isEmpty()) {
            if (!batch.isScheduled()
                    || !verdict.refusal().equals(reportedRefusals.put(check.name(), verdict.refusal()))) {
                refused.incrementAndGet();
                LOG.warn(
                        "node={} does not run the action of check {}, requested by {}: {}",
                        node.get(),
                        check.name(),
                        batch.author(),
                        verdict.refusal());
            }
            return with(failed, failed.state(), verdict.refusal(), Optional.empty());
        }
        reportedRefusals.remove(check.name());
        if (isInMaintenance.getAsBoolean()) {
            return with(failed, failed.state(), "not run: " + node.get() + " is in maintenance", Optional.empty());
        }
        String actionKey = check.name() + "/"
                + Integer.toHexString(
                        action.hashCode()); // a corrected action does not wait for the cooldown of the wrong one
        Optional<Instant> last;
        try {
            last = ledger.recordAction(actionKey, wall, check.cooldown());
        } catch (IOException e) {
            return with(failed, failed.state(), "not run: " + e, Optional.empty());
        }
        if (last.isPresent()) {
            return with(
                    failed,
                    failed.state(),
                    "not run again: it " + recentOutcomes.getOrDefault(actionKey, "ran") + " at "
                            + last.get().truncatedTo(ChronoUnit.SECONDS) + ", and its cooldown is "
                            + Units.format(check.cooldown()),
                    Optional.empty());
        }
        LOG.info(
                "node={} runs the action of check {}, requested by {}: {}",
                node.get(),
                check.name(),
                batch.author(),
                failed.reason().orElse(""));
        Execution run = context.exec()
                .run(
                        "check " + check.name() + ", for " + batch.author(),
                        verdict.call().get());
        LOG.info(
                "node={} has run the action of check {}: it {}",
                node.get(),
                check.name(),
                ExitDescriptions.describe(run));
        recentOutcomes.put(actionKey, ExitDescriptions.describe(run));
        Finding after = probe(probe, check);
        for (int looks = 0; run.isDone() && after.code() != StateCode.RUNNING && looks < MAX_RECHECKS; looks++) {
            Thread.sleep(RECHECK_DELAY_MILLIS); // a service that was started may need a moment
            after = probe(probe, check);
        }
        return with(failed, after(after, run), "it " + ExitDescriptions.describe(run), Optional.of(run));
    }

    /** If the check succeeds although its action failed, something else has repaired it. */
    private static CheckState after(Finding found, Execution run) {
        if (found.code() != StateCode.RUNNING) {
            return CheckState.FAILED;
        }
        return run.isDone() ? CheckState.REPAIRED : CheckState.OK;
    }

    private static CheckResult with(CheckResult failed, CheckState state, String action, Optional<Execution> run) {
        String out = run.map(each -> each.out() + each.err()).orElse("");
        return new CheckResult(
                failed.node(),
                failed.check(),
                state,
                failed.reason(),
                Optional.of(action),
                run.map(Execution::exitCode).orElse(java.util.OptionalLong.empty()),
                out.substring(Math.max(0, out.length() - MAX_OUTPUT_LENGTH)));
    }

    private Finding probe(Probe probe, CheckDefinition check) throws InterruptedException {
        return TimedProbe.run(probeThreads, probe, wall.get(), check.timeout());
    }
}
