package io.arewealive.core.fleet.check;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.ActionEvents;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.LocalCheck;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.exec.Execution;
import io.arewealive.kv.KvWrite;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Runs the repair actions of checks, and reports each run. An action runs only if this node's policy permits it, and at
 * most once per cooldown period. Thread-safe.
 */
final class CheckActions {

    private static final AsyncLogger LOG = AsyncLogger.of(CheckActions.class);
    private static final int TIMEOUT_FACTOR = 6;
    private static final int MAX_ENTRIES = 1_000;
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    /**
     * A write that changes nothing. It is needed because an event can only be published together with a write. The
     * write only asserts that no check has the name {@code -/-}, which is always true.
     */
    private static final KvWrite NO_CHANGE = new KvWrite.RequireRevision(ServiceRecords.CHECKS.key("-/-"), 0);

    private final Supplier<String> node;
    private final NodeExec exec;
    private final ActionPolicy policy;
    private final ActionLedger ledger;
    private final ControllerContext context;
    private final AtomicLong refused = new AtomicLong();

    /** The reason that was last logged for refusing the action of a scheduled check, by the name of the check. */
    private final Map<String, String> reportedRefusals = Collections.synchronizedMap(new BoundedMap<>(MAX_ENTRIES));

    /** The outcomes of recent actions. */
    private final Map<String, String> recentOutcomes = Collections.synchronizedMap(new BoundedMap<>(MAX_ENTRIES));

    /**
     * An attempt to run an action.
     *
     * @param text a human-readable description of the outcome
     * @param run the execution of the program; empty if the action did not run
     */
    record Attempt(String text, Optional<Execution> run) {
        static Attempt notRun(String why) {
            return new Attempt(why, Optional.empty());
        }

        CheckRepair.Result result() {
            return new CheckRepair.Result(
                    run.map(each -> each.isDone() ? CheckRepair.Outcome.SUCCEEDED : CheckRepair.Outcome.FAILED)
                            .orElse(CheckRepair.Outcome.NOT_RUN),
                    text);
        }
    }

    CheckActions(
            Supplier<String> node, NodeExec exec, ActionPolicy policy, ActionLedger ledger, ControllerContext context) {
        this.node = node;
        this.exec = exec;
        this.policy = policy;
        this.ledger = ledger;
        this.context = context;
    }

    /** Returns how many actions were refused because the settings of this node do not allow them. */
    long refused() {
        return refused.get();
    }

    /**
     * Decides whether a check that runs a program as its probe may do so. The same policy applies as for repair
     * actions.
     */
    ActionPolicy.PolicyDecision decideOnCommand(CheckDefinition check, CheckBatch batch) {
        return policy.decide(check.find("command").orElse(""), batch, environment(check), check.timeout());
    }

    private Map<String, String> environment(CheckDefinition check) {
        return Map.of("AWA_NODE", node.get(), "AWA_CHECK", check.name());
    }

    /** Runs the check's repair action if the policy and the cooldown allow it. Blocks until the action has finished. */
    Attempt run(CheckDefinition check, CheckBatch batch, Observation failure) throws InterruptedException {
        String action = check.action().orElseThrow();
        ActionPolicy.PolicyDecision decision =
                policy.decide(action, batch, environment(check), check.timeout().multipliedBy(TIMEOUT_FACTOR));
        if (decision.call().isEmpty()) {
            noteRefusal(check, batch, decision.refusal());
            return Attempt.notRun(decision.refusal());
        }
        reportedRefusals.remove(check.name());
        // Include the action text in the key, so that a corrected action does not inherit the old action's cooldown.
        String key = check.name() + "/" + Integer.toHexString(action.hashCode());
        Optional<Instant> last;
        try {
            last = ledger.recordAction(key, context.wall(), check.cooldown());
        } catch (IOException e) {
            return Attempt.notRun("not run: " + e);
        }
        if (last.isPresent()) {
            return Attempt.notRun("not run again: it " + recentOutcomes.getOrDefault(key, "ran") + " at "
                    + last.get().truncatedTo(ChronoUnit.SECONDS) + ", and its cooldown is "
                    + Units.format(check.cooldown()));
        }
        LOG.info(
                "node={} runs the action of check {}, requested by {}: {}",
                node.get(),
                check.name(),
                batch.author(),
                failure.text());
        Execution run = exec.run(
                "check " + check.name() + ", for " + batch.author(),
                decision.call().get());
        String outcome = ExitDescriptions.describe(run);
        LOG.info("node={} has run the action of check {}: it {}", node.get(), check.name(), outcome);
        recentOutcomes.put(key, outcome);
        ClusterEventDraft event =
                ActionEvents.ofCheck(new LocalCheck(check.name(), node.get()), failure.text(), outcome);
        context.store()
                .submit(new Change(List.of(NO_CHANGE), List.of(event)).firstTransaction(), WRITE_TIMEOUT, any -> {});
        return new Attempt("it " + outcome, Optional.of(run));
    }

    private void noteRefusal(CheckDefinition check, CheckBatch batch, String refusal) {
        if (!batch.isScheduled() || !refusal.equals(reportedRefusals.put(check.name(), refusal))) {
            refused.incrementAndGet();
            LOG.warn(
                    "node={} does not run the action of check {}, requested by {}: {}",
                    node.get(),
                    check.name(),
                    batch.author(),
                    refusal);
        }
    }
}
