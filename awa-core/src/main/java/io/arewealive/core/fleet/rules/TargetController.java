package io.arewealive.core.fleet.rules;

import io.arewealive.core.fleet.registry.KnownCauses;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Fault;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Prober;
import io.arewealive.core.fleet.service.RestartRecord;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.fleet.service.UnitState;
import io.arewealive.core.problems.FailureSeries;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Makes all decisions about one service, machine or scheduled check on one node: when a result is confirmed, what is
 * stored, and whether the target is repaired. The controller has no thread, clock or I/O. Only {@link #definition} is
 * thread-safe.
 *
 * <p>One node at a time <em>reports</em> a target, which means that it stores the target's state. The node that
 * restarts a service also probes it, because a repair needs evidence from the service's own host. A probe that examines
 * its own instance is called on every node, and the node with the worst result reports it.
 *
 * <p>For example, with two retries, a failure is confirmed when three probes fail, one second apart. For a service, the
 * failure is then stored and a restart follows. For a check, the repair action runs first, and the failure is stored
 * only if three more probes fail.
 */
public final class TargetController {
    private static final Duration CONFIRMATION_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SETTLING_INTERVAL = Duration.ofMillis(300);

    private final ServiceDefinition definition;
    private final boolean mayStop;
    private final FailureCrossCheck crossCheck;
    private final Repairs repairs;
    private final RestartDelay restartDelay;
    private ProbeResults results;
    private StateReports reports;
    private ReplicationReports replication;
    private Fault fault = Fault.NONE;
    private boolean isReporter;
    private boolean isRestarter;
    private boolean awaitsEndOfPause;
    private OptionalLong desiredRevision = OptionalLong.empty();
    private OptionalLong lastProbeNanos = OptionalLong.empty();
    private OptionalLong failingSinceNanos = OptionalLong.empty();

    /**
     * Creates the controller for one target.
     *
     * @param mayStop whether the target is a machine that may stop without a request
     */
    public TargetController(ServiceDefinition definition, boolean mayStop) {
        this.definition = definition;
        this.mayStop = mayStop;
        this.crossCheck = new FailureCrossCheck(definition);
        this.repairs = new Repairs(definition);
        this.restartDelay = new RestartDelay(definition);
        this.results = new ProbeResults(definition.service().retries());
        this.reports = new StateReports(definition, mayStop);
        this.replication = new ReplicationReports(definition);
    }

    public ServiceDefinition definition() {
        return definition;
    }

    /**
     * Determines whether this node reports or restarts the target, and returns true if this node must probe it. Call
     * this only with a quorum.
     */
    public boolean assign(FleetView view) {
        boolean wasReporter = isReporter;
        isReporter = view.isAssignedHere(definition.key());
        isRestarter = definition.handling().restarts() && new RepairRules(view).isAtHome(definition);
        if (wasReporter && !isReporter) {
            replication = new ReplicationReports(definition);
            reports = new StateReports(definition, mayStop);
        }
        results.confirmed().ifPresent(found -> crossCheck.takeBackIfReached(found, view));
        if (definition.handling().isPerInstance()) {
            fault = findFault(view);
        }
        boolean isProbed = isReporter
                || isRestarter
                || isUnreachable()
                || definition.handling().isPerInstance();
        if (!isProbed && lastProbeNanos.isPresent()) {
            results = new ProbeResults(definition.service().retries());
            repairs.startOver();
            desiredRevision = OptionalLong.empty();
            lastProbeNanos = OptionalLong.empty();
            failingSinceNanos = OptionalLong.empty();
        }
        return isProbed;
    }

    private Fault findFault(FleetView view) {
        if (view.isDrained()) {
            return Fault.IGNORED;
        }
        Fault found = results.confirmed().map(Fault::of).orElse(Fault.NONE);
        if (found != Fault.NONE || fault == Fault.NONE || fault == Fault.IGNORED) {
            return found;
        }
        boolean isSteady = view.records()
                .state(definition.key())
                .filter(record -> record.code() != StateCode.RUNNING
                        || record.steadyFrom().isAfter(view.now()))
                .isEmpty();
        return isSteady ? Fault.NONE : Fault.RECOVERED;
    }

    /** Returns this instance's result for a target that each instance probes itself. */
    public Fault fault() {
        return fault;
    }

    /** Returns true if this node has handed the target over to other nodes because it could not reach the target. */
    public boolean isUnreachable() {
        return crossCheck.isUnreachable();
    }

    /** Adds the result of a probe. Returns whether {@link #decide} should be called at once. */
    public boolean observed(Observation result, long nanos, Instant now) {
        Observation found = definition.handling().endpoint().describe(result);
        if (!repairs.observed(found, nanos, now)) {
            return false;
        }
        Optional<StateCode> before = confirmedCode();
        results.add(found);
        restartDelay.observed(found, nanos);
        replication.observed(found, nanos);
        lastProbeNanos = OptionalLong.of(nanos);
        if (found.isHealthy()) {
            failingSinceNanos = OptionalLong.empty();
        } else if (failingSinceNanos.isEmpty()) {
            failingSinceNanos = lastProbeNanos;
        }
        return !confirmedCode().equals(before) || repairs.confirmedFailure().isPresent();
    }

    public Optional<StateCode> confirmedCode() {
        return results.confirmed().map(Observation::code);
    }

    /** Returns the time until the next probe. */
    public Duration interval() {
        if (repairs.isSettling()) {
            return SETTLING_INTERVAL;
        }
        return results.isInDoubt() || repairs.isConfirming() || replication.isRequested()
                ? CONFIRMATION_INTERVAL
                : definition.service().interval();
    }

    /** Passes the result of a {@link TargetDecision.AskSystemd} query to this controller. */
    public void unitsObserved(UnitState state, long nanos) {
        restartDelay.answered(state, nanos);
    }

    /**
     * Passes the result of a {@link TargetDecision.RunAction} to this controller. Returns true if the target should be
     * probed now.
     */
    public boolean actionEnded(Observation cause, CheckRepair.Result result, long nanos) {
        boolean wasForestalling = repairs.mayForestallAlarm();
        repairs.actionEnded(cause, result, nanos);
        if (result.outcome() == CheckRepair.Outcome.NOT_RUN) {
            return false;
        }
        if (wasForestalling) {
            results = new ProbeResults(definition.service().retries());
        }
        return true;
    }

    /**
     * Returns the decisions that the node should execute now.
     *
     * @param dependency the controller of the check that this check depends on, on this node
     * @param canWrite whether there is a quorum, and the cluster knows what this node monitors
     */
    public List<TargetDecision> decide(
            FleetView view, Optional<TargetController> dependency, boolean canWrite, long nanos) {
        List<TargetDecision> decisions = new ArrayList<>();
        if (canWrite) {
            followCluster(view, decisions);
        }
        Optional<Observation> confirmed = results.confirmed();
        boolean isFailing = failingSinceNanos.isPresent();
        if (isFailing && dependency.filter(other -> !other.isKnownSince(this)).isPresent()) {
            if (confirmed.filter(found -> !found.isHealthy()).isPresent()) {
                // Probe the dependency early, because it may be the cause of this failure.
                decisions.add(new TargetDecision.ProbeSoon(dependency.get()));
            }
            return decisions;
        }
        Optional<String> failedDependency = dependency
                .filter(TargetController::hasFailed)
                .map(any -> KnownCauses.failedDependency(definition.info().cluster()));
        boolean wasBlocked = isRepairBlocked();
        awaitsEndOfPause = awaitsEndOfPause && isPausing(view);
        if (repairs.hasRepairableFailure()) {
            decideRepair(view, failedDependency, canWrite, nanos).ifPresent(decisions::add);
        }
        if (wasBlocked && !isRepairBlocked()) {
            // A repair is allowed again, so probe early. The next regular probe may be an hour away.
            decisions.add(new TargetDecision.ProbeSoon(this));
        }
        if (canWrite && isReporter && !repairs.mayForestallAlarm()) {
            confirmed
                    .filter(found -> !crossCheck.isHandedOver(found, view) && isFaultStored(view))
                    .flatMap(found -> replication.addTo(
                            reports.next(repairs.describe(found, view.now()), failedDependency, view, nanos),
                            view,
                            nanos))
                    .ifPresent(change -> decisions.add(new TargetDecision.Store(change)));
        }
        return decisions;
    }

    /**
     * Returns true if this node's {@link Prober} record shows its current fault. Until then, it is open which node
     * reports. For example, this node must not report its recovery while another instance still fails.
     */
    private boolean isFaultStored(FleetView view) {
        return !definition.handling().isPerInstance() || view.storedFault(definition.key()) == fault;
    }

    private boolean isRepairBlocked() {
        return repairs.isForbidden() || awaitsEndOfPause;
    }

    private boolean isPausing(FleetView view) {
        return view.records()
                .restarts(definition.key())
                .filter(each -> each.isPausing(view.now()))
                .isPresent();
    }

    /** Reacts to changes that operators and other nodes have made, such as a new desired state or a handover. */
    private void followCluster(FleetView view, List<TargetDecision> decisions) {
        String key = definition.key();
        long revision = view.records().desiredRevision(key);
        boolean hasChanged = desiredRevision.isPresent() && desiredRevision.getAsLong() != revision;
        desiredRevision = OptionalLong.of(revision);
        if (hasChanged && definition.level() != Level.CHECKS && (isReporter || isRestarter)) {
            results.expectChange();
            reports.expectChange();
            repairs.startOver();
            decisions.add(new TargetDecision.ProbeAgain());
        } else if (isReporter
                && results.confirmed().isEmpty()
                && view.available().stream().anyMatch(other -> other.cannotReach(key))) {
            results.expectChange(); // skip the retries, because the previous monitoring node has already retried
            decisions.add(new TargetDecision.ProbeSoon(this));
        }
        if (isReporter && replication.takeRequest(view)) {
            decisions.add(new TargetDecision.ProbeAgain());
        }
        // Clear the "stopped" flag if a service that was stopped on request responds again. The service has been
        // started manually or by a reboot, and the flag would mute a later crash.
        if (isReporter && view.records().hasRespondedSinceStop(key)) {
            decisions.add(new TargetDecision.EndStop());
        }
    }

    private Optional<TargetDecision> decideRepair(
            FleetView view, Optional<String> failedDependency, boolean canWrite, long nanos) {
        var rules = new RepairRules(view);
        if (definition.handling().restarts()) {
            return decideRestart(rules, canWrite, nanos);
        }
        Optional<String> obstacle = failedDependency.or(
                () -> rules.forbidAction(definition.handling().repairedService()));
        repairs.setForbidden(obstacle.isPresent(), obstacle.map(why -> "its action: not run: " + why));
        Optional<Observation> cause = repairs.confirmedFailure();
        if (cause.isPresent() && repairs.hasJustTried(nanos)) {
            repairs.postpone();
            return Optional.empty();
        }
        cause.ifPresent(any -> repairs.actionBegins());
        return cause.map(TargetDecision.RunAction::new);
    }

    private Optional<TargetDecision> decideRestart(RepairRules rules, boolean canWrite, long nanos) {
        FleetView view = rules.view();
        Optional<String> ofService = rules.ofService(definition.key());
        Optional<String> ofNode = rules.ofThisNode(definition);
        boolean asksSystemd = ofService.isEmpty() && ofNode.isEmpty() && restartDelay.beginsQuery(nanos);
        Optional<String> local = ofNode.or(() -> restartDelay.reason(failingSinceNanos.orElse(nanos), nanos));
        // Choose the note that tells operators why the service is not restarted. A reason that applies to all nodes
        // comes first. A reason that applies only to this node is shown only if no other node on the service's host may
        // restart the service. No note is shown while an action is running, because the status already shows the
        // action.
        boolean isOnlyNode = isRestarter
                || ServiceHosts.nodesOn(definition.info().host(), view.status().nodes())
                        .isEmpty();
        Optional<String> note = ofService.isEmpty() && isOnlyNode ? local : ofService;
        if (note.isPresent() && view.actions().runningOn(definition.key()).isPresent()) {
            note = Optional.empty();
        }
        repairs.setForbidden(ofService.isPresent() || local.isPresent(), note.map(why -> "not restarted: " + why));
        if (asksSystemd) {
            return Optional.of(new TargetDecision.AskSystemd());
        }
        Optional<Observation> cause = repairs.confirmedFailure();
        if (cause.isPresent() && canWrite && restartDelay.isUpToDate() && rules.isAgreed(definition, isReporter)) {
            return restart(cause.get(), view);
        }
        return Optional.empty();
    }

    private Optional<TargetDecision> restart(Observation cause, FleetView view) {
        Optional<RestartRecord> previous = view.records().restarts(definition.key());
        if (isPausing(view)) {
            awaitsEndOfPause = true;
            repairs.postpone();
            return Optional.empty();
        }
        FailureSeries series =
                previous.map(RestartRecord::series).orElse(FailureSeries.NONE).with(view.now());
        return Optional.of(new TargetDecision.Restart(
                new RestartRecord(series, view.status().viewer(), cause.text())));
    }

    /** Returns true if this check's confirmed state is a failure. */
    private boolean hasFailed() {
        return confirmedCode().filter(ServiceRecord::isFailedCheck).isPresent();
    }

    /**
     * Returns true if this target's state is confirmed and recent enough to tell whether it explains the failure of
     * {@code other}. The latest probe of this target must have run after {@code other} began to fail.
     */
    private boolean isKnownSince(TargetController other) {
        return !results.isInDoubt()
                && !repairs.mayForestallAlarm()
                && results.confirmed().isPresent()
                && lastProbeNanos.isPresent()
                && lastProbeNanos.getAsLong() - other.failingSinceNanos.orElse(lastProbeNanos.getAsLong()) >= 0;
    }
}
