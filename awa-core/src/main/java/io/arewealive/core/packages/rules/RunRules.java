package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageReport;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.RestartLimit;
import io.arewealive.core.packages.records.ServiceAddress;
import io.arewealive.core.packages.records.SlowStop;
import io.arewealive.core.packages.rules.LocalNode.Lease;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * Decides when this node starts, checks, restarts and stops a package. A start requires the lease, the package to be
 * stopped on all nodes, and a stored {@link Presence} that announces the start. Every start is eventually followed by a
 * stop, which is retried until it succeeds. Not thread-safe.
 */
final class RunRules {
    static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration SHORT_DELAY = Duration.ofMillis(500);

    /** How long a closing server tries to record that it leaves the package running. */
    private static final Duration KEEP_DELAY = Duration.ofSeconds(4);

    private enum Phase {
        IDLE,
        /** The presence is being written. Nothing is started yet. */
        ANNOUNCING,
        STARTING,
        RUNNING,
        STOPPING,
        /** The presence says that the package is kept, and the stop supervisor is releasing it. */
        DETACHING
    }

    private final CandidacyRules candidacy;
    private final ProbeRules probes;
    private final PendingReports reports;
    private final KillDeadline kill = new KillDeadline();

    private Phase phase = Phase.IDLE;
    private PackageDefinition definition = PackageDefinition.DEFAULT;
    private Presence.Run run = Presence.Run.NONE;
    private RestartLimit.Count restarts = RestartLimit.NONE.new Count();
    private int attempt;
    private long startedNanos;
    private long call;
    private long callRound;
    private long nextCallNanos;
    private OptionalLong keepNanos = OptionalLong.empty();

    /**
     * True while the package may be running without being registered with the stop supervisor. The flag is set before a
     * closing server detaches from a run to leave the package running. In the server's next process, the flag is set
     * until the package has been adopted.
     */
    private boolean isKept;

    /** True if this process's last run has ended with a stop. */
    private boolean hasStopped;

    /** When other nodes may consider the package stopped, unless the lease is renewed. */
    private long overdueNanos;

    /** Present during the first attempt to stop a package that has not failed. */
    private Optional<PlannedStop> plannedStop = Optional.empty();

    /** The revision of the definition with which the last start failed; empty once a check has succeeded. */
    private OptionalLong failedDefinition = OptionalLong.empty();

    private long runningNanos;
    private Optional<CallResult> lastCheck = Optional.empty();
    private Optional<String> failure = Optional.empty();
    private Optional<String> stopProblem = Optional.empty();

    RunRules(CandidacyRules candidacy, ProbeRules probes, PendingReports reports) {
        this.candidacy = candidacy;
        this.probes = probes;
        this.reports = reports;
    }

    void decide(PackageStep step) {
        if (!step.view().desired().run() || !failedDefinition.equals(definitionRevision(step))) {
            failedDefinition = OptionalLong.empty(); // an operator may have repaired the package
        }
        switch (phase) {
            case IDLE ->
                candidacy.lease(step).filter(lease -> mayStart(step, lease)).ifPresent(lease -> announce(step, lease));
            case ANNOUNCING ->
                lease(step)
                        .filter(lease -> mayStart(step, lease))
                        .ifPresentOrElse(lease -> start(step, lease), () -> phase = Phase.IDLE);
            case STARTING, RUNNING ->
                lease(step).ifPresentOrElse(lease -> watch(step, lease), () -> stop(step, Optional.empty()));
            case STOPPING -> {
                kill.decide(step, run, definition);
                callIfDue(step, PackageDecision.Stop::new);
                plannedStop
                        .flatMap(each -> each.findSlowStop(step, run.token()))
                        .ifPresent(slow -> extendStop(step, slow));
            }
            case DETACHING -> {}
        }
    }

    private static OptionalLong definitionRevision(PackageStep step) {
        return OptionalLong.of(step.view()
                .records()
                .revision(PackageRecords.DEFINITIONS, step.view().name()));
    }

    /**
     * Leaves the package running if the server is closing and the package should keep running. This node first stores
     * the state {@code KEPT} in its presence record, and only then detaches from the run. Returns true while the caller
     * must not stop the package.
     */
    boolean keep(PackageStep step) {
        boolean isUp = isRunning() || (isKept && phase == Phase.STARTING);
        if (!isUp || !step.local().isClosing() || !step.view().keepsRunning() || definition.watchdog()) {
            return phase == Phase.DETACHING;
        }
        keepNanos = OptionalLong.of(keepNanos.orElse(step.nanos()));
        // Setting isKept makes this node write KEPT to its presence record. Set isKept only after the record says
        // STARTED, so that a KEPT in the record is known to come from this process. Just after an adoption, the record
        // may still say KEPT from the previous process, while this process's write of STARTED is in flight. The check
        // below would mistake that old KEPT for the new one, and detach too early.
        isKept |= isRecorded(step);
        if (isKept && isRunning() && isRecorded(step)) {
            phase = Phase.DETACHING;
            call = step.call(PackageDecision.Detach::new);
        }
        return !step.hasElapsed(keepNanos.getAsLong(), KEEP_DELAY);
    }

    /** Returns whether the package was left running here, and this process has neither adopted nor stopped it. */
    boolean awaitsAdoption(PackageStep step) {
        return !hasStarted() && !hasStopped && step.isKeptHere();
    }

    /** Returns the state that the presence of the current run must have while its lease lasts. */
    Presence.State state() {
        return isKept ? Presence.State.KEPT : Presence.State.STARTED;
    }

    private boolean isRecorded(PackageStep step) {
        return step.view()
                .own()
                .filter(own -> own.state() == state() && current().equals(Optional.of(own.run())))
                .isPresent();
    }

    private Optional<Lease> lease(PackageStep step) {
        return candidacy.lease(step).filter(lease -> lease.token() == run.token());
    }

    private boolean mayStart(PackageStep step, Lease lease) {
        if (!lease.holder().exitProofDigest().equals(step.local().stoppedDigest())
                || step.local().hasExpiredSupervisor()) {
            // Give up the lease, because it is tied to a stop supervisor that has expired or been replaced. The lease
            // was claimed with the digest of that supervisor's exit proof. Other nodes release the lease as soon as the
            // supervisor sends the proof, so no run may start under this lease.
            candidacy.resign(step, SHORT_DELAY);
            return false;
        }
        if (step.placement().relations().apart(step.view().name()).stream().anyMatch(step.local()::runs)) {
            candidacy.resign(step, RETRY_DELAY);
            return false;
        }
        if (awaitsAdoption(step) || (isKept && phase == Phase.ANNOUNCING)) {
            return step.isKeptHere() && step.isHolder() && !lease.left().isZero() && !probes.isCalling();
        }
        long round = step.view().round();
        return step.isHolder()
                && !lease.left().isZero()
                && round != PackageView.NO_ROUND
                && (!step.view().isInMaintenance()
                        || step.placement().isResuming(step.view().name()))
                && probes.isStoppedIn(round)
                && step.isStoppedElsewhere();
    }

    /**
     * Begins to announce a new run in this node's presence record.
     *
     * <p>Does nothing until the record says that the package is stopped here. The wait keeps a delayed write of the
     * previous stop from overwriting the announcement. A run that adopts a running package does not wait for a recorded
     * stop.
     */
    private void announce(PackageStep step, Lease lease) {
        isKept = awaitsAdoption(step);
        if ((step.view().mayRunHere() && !isKept) || !reports.isEmpty()) {
            return;
        }
        definition = step.local().candidacy().orElseThrow().definition();
        if (lease.token() != run.token()) {
            attempt = 0;
            restarts = definition.restarts().new Count();
        }
        run = describe(step, lease.token(), step.local().failureDigest());
        phase = Phase.ANNOUNCING;
    }

    private Presence.Run describe(PackageStep step, long token, String failureDigest) {
        HostGuard guard = step.local().guard(definition);
        var described = new Presence.Run(
                token,
                definition.freezes(),
                step.local().hasFence() || guard.byAgent(),
                guard,
                step.local().stoppedDigest(),
                failureDigest);
        return described.withUnfencedStorage(step.local().usesBlockStorage());
    }

    private void start(PackageStep step, Lease lease) {
        if (!isRecorded(step)) {
            return;
        }
        boolean isPreviousSilent = step.view()
                .others()
                .anyMatch(each -> each.run().token() != 0 && each.state() != Presence.State.STOPPED);
        phase = Phase.STARTING;
        hasStopped = false;
        startedNanos = step.nanos();
        lastCheck = Optional.empty();
        Optional<String> before = attempt == 0 ? previousNode(step, lease) : reports.before();
        reports.begin(lease.holder().why(), before);
        if (!isKept) {
            reports.add(step, run, PackageState.STARTING, step.view().lastFailure());
        }
        call = step.call(number -> new PackageDecision.Start(number, run, attempt, before, isPreviousSilent, isKept));
        watch(step, lease);
    }

    /**
     * Returns the node that ran the package last. The stored report is preferred to the previous lease holder, which
     * may only have tried to fence and never have started the package.
     */
    private static Optional<String> previousNode(PackageStep step, Lease lease) {
        return step.view()
                .report()
                .map(PackageReport::node)
                .filter(node -> !node.isEmpty())
                .or(() -> lease.holder().before());
    }

    private void watch(PackageStep step, Lease lease) {
        // Stop the package if the stored presence no longer says STARTED or KEPT. The presence can change even though
        // this node still holds the lease. The stop supervisor may have tried to stop the package, and its report of a
        // successful or failed stop may have been stored.
        if (step.view()
                .own()
                .filter(own -> own.state() != Presence.State.STARTED && own.state() != Presence.State.KEPT)
                .isPresent()) {
            candidacy.resign(step, SHORT_DELAY);
            stop(step, Optional.empty());
            return;
        }
        postponeOverdue(step, lease.left());
        kill.renew(step, lease.left(), definition);
        run = describe(
                step, run.token(), run.failureDigest()); // the control or the stop supervisor may have been replaced
        lastCheck
                .map(check -> withLink(step, check))
                .ifPresent(check -> reports.addIfChanged(
                        step,
                        run,
                        candidacy.isEnding()
                                ? PackageState.HALTING
                                : check.isOk() ? PackageState.RUNNING : PackageState.DEGRADED,
                        check.problem()));
        if (!step.view().isInMaintenance()) {
            callIfDue(step, PackageDecision.Check::new);
        }
    }

    private void postponeOverdue(PackageStep step, Duration remaining) {
        if (!remaining.isZero()) {
            overdueNanos = step.nanos()
                    + remaining
                            .plus(definition.stopAllowance())
                            .plus(step.stopDelay())
                            .toNanos();
        }
    }

    /**
     * Replaces the check's result with an impaired result if the network link is down. The replacement waits until the
     * stored presence reports the lost link, so that the status can distinguish a lost link from a package failure. The
     * result is never replaced while the package is in maintenance.
     */
    private static CallResult withLink(PackageStep step, CallResult check) {
        return step.local().facts().link() == HostFacts.Link.DOWN
                        && step.view().own().filter(Presence::lacksLink).isPresent()
                        && !step.view().isInMaintenance()
                ? CallResult.impaired(step.view().definition().describeLinkLoss())
                : check;
    }

    private void callIfDue(PackageStep step, LongFunction<PackageDecision.Call> which) {
        if (call == 0 && step.nanos() - nextCallNanos >= 0) {
            callRound = step.view().round();
            call = step.call(which);
        }
    }

    private void stop(PackageStep step, Optional<String> why) {
        // Count an early failure as a failed start. Many programs exit soon after a successful start, for example
        // because they cannot read their configuration.
        if (why.isPresent() && (phase == Phase.STARTING || !step.hasElapsed(runningNanos, PackageRules.PROBATION))) {
            failedDefinition = definitionRevision(step);
        }
        phase = Phase.STOPPING;
        failure = why;
        plannedStop = why.isEmpty() && definition.mayStopSlowly()
                ? Optional.of(PlannedStop.begin(step, definition))
                : Optional.empty();
        reports.addIfChanged(step, run, why.isEmpty() ? PackageState.HALTING : PackageState.FAILING, why);
        kill.decide(step, run, definition);
        callAfter(step, Duration.ZERO);
        callIfDue(step, PackageDecision.Stop::new);
    }

    private void extendStop(PackageStep step, SlowStop slow) {
        run = run.with(slow);
        if (PlannedStop.isRecorded(step, run.token())) {
            step.decide(new PackageDecision.ExtendStop());
            postponeOverdue(step, step.local().leaseRemaining(run.token()));
        }
    }

    private void callAfter(PackageStep step, Duration pause) {
        call = 0;
        nextCallNanos = step.nanos() + pause.toNanos();
    }

    void returned(PackageStep step, long number, CallResult result) {
        if (number != call) {
            return;
        }
        if (phase == Phase.STOPPING) {
            stopReturned(step, result);
        } else if (phase == Phase.DETACHING) {
            phase = Phase.IDLE;
            if (!result.isOk()) {
                step.decide(new PackageDecision.Warn("it cannot keep running: " + result.message()));
                stop(step, Optional.empty());
            }
        } else if (phase == Phase.RUNNING && step.view().isInMaintenance()) {
            callAfter(step, Duration.ZERO); // ignore the result: an operator may have stopped the package
        } else if (result.kind() == CallResult.Kind.SUPERSEDED) {
            stop(step, Optional.empty());
        } else if (result.kind() == CallResult.Kind.FAILED) {
            // If the lease has expired, do not count the result as a package failure. The stop supervisor stops the
            // package when the lease expires, which makes the call fail.
            stop(step, lease(step).filter(lease -> !lease.left().isZero()).flatMap(any -> result.problem()));
        } else if (phase == Phase.STARTING) {
            phase = Phase.RUNNING;
            runningNanos = step.nanos();
            isKept = false;
            // No check follows the start while the package is in maintenance, so use the result of the start as the
            // last check result.
            lastCheck = step.view().isInMaintenance() ? Optional.of(result) : Optional.empty();
            callAfter(step, Duration.ZERO);
        } else {
            lastCheck = Optional.of(result);
            failedDefinition = OptionalLong.empty();
            callAfter(step, definition.pace());
        }
    }

    private void stopReturned(PackageStep step, CallResult result) {
        callAfter(step, RETRY_DELAY);
        plannedStop = Optional.empty();
        stopProblem = result.problem();
        if (!result.isOk()) {
            // Update the run with the current stop supervisor's digest, so that an earlier supervisor's exit proof does
            // not count as proof of this stop.
            run = describe(step, run.token(), run.failureDigest());
            step.decide(new PackageDecision.Warn(result.message()));
            reports.addIfChanged(step, run, PackageState.BLOCKED, stopProblem);
            return;
        }
        phase = Phase.IDLE;
        hasStopped = true;
        probes.runEnded(callRound);
        if (definition.watchdog()) {
            probes.repeat(); // the run may have failed because the watchdog could not be armed
        }
        reports.add(step, run, failure.isEmpty() ? PackageState.HALTED : PackageState.FAILED, failure);
        boolean isRestart = failure.isPresent()
                && restarts.isLeft(Duration.ofNanos(step.nanos() - startedNanos))
                && attempt++ < PackageDecision.Start.LAST_ATTEMPT;
        if (failure.isPresent()) {
            candidacy.runFailed();
        }
        if (!isRestart && lease(step).isPresent()) {
            candidacy.resign(step, failure.isPresent() ? PackageRules.FAILURE_PAUSE : SHORT_DELAY);
        }
    }

    /** Returns the run that is announced or has begun; empty once the package is stopped. */
    Optional<Presence.Run> current() {
        return phase == Phase.IDLE ? Optional.empty() : Optional.of(isKept ? run.kept() : run);
    }

    /** Returns whether a start has begun, and no stop has succeeded since. */
    boolean hasStarted() {
        return phase != Phase.IDLE && phase != Phase.ANNOUNCING;
    }

    /** Returns whether a start has succeeded, and no stop has begun. */
    boolean isRunning() {
        return phase == Phase.RUNNING;
    }

    /** Returns true if the run has continued beyond the time at which other nodes may presume it stopped. */
    boolean isOverdue(PackageStep step) {
        return hasStarted()
                && step.nanos() - overdueNanos > 0
                && step.local().stoppedNanos().orElse(step.nanos()) - overdueNanos > 0;
    }

    /** Returns true if the last start on this node has failed, or the package failed soon after that start. */
    boolean hasFailedStart() {
        return failedDefinition.isPresent();
    }

    /** Returns the defined addresses that the current run does not have. */
    List<String> pendingAddresses(PackageStep step) {
        return step.view().definition().addresses().stream()
                .filter(each -> hasStarted() && !definition.addresses().contains(each))
                .map(ServiceAddress::toString)
                .toList();
    }

    /** Returns why the last stop has failed. */
    Optional<String> stopProblem() {
        return stopProblem;
    }
}
