package io.arewealive.core.packages.rules;

import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides when this node probes a package that it is not running, and when it stops a stray run that a probe has found.
 * Not thread-safe.
 */
final class ProbeRules {
    private static final Duration FIRST_RETRY = Duration.ofMillis(200);
    private static final Duration MAX_RETRY = Duration.ofSeconds(5);
    private static final Duration SEARCH_INTERVAL = Duration.ofSeconds(20);

    /** The result of the last probe. */
    enum Finding {
        NONE,
        /** This node has no control for the package, or the status command cannot be run. */
        UNABLE,
        /**
         * The status command fails, and a package that this package depends on is not running on this node. Without
         * that dependency, this package cannot be running here either.
         */
        WITHOUT_BASE,
        STOPPED,
        /** The package is running, or its state is unknown. */
        NOT_STOPPED,
        /** The package is still not stopped after the stop timeout. */
        STOP_FAILED,
        /** The package is stopped, but this host cannot run it. */
        UNFIT
    }

    private Finding finding = Finding.NONE;
    private String problem = "";
    private String stopFailure = "";
    private long round = PackageView.NO_ROUND;
    private long requestedRound;
    private boolean wasBaseMissing;
    private long probeCall;
    private long stopCall;
    private long searchCall;
    private long searchedNanos;

    private final StatusScope scope = new StatusScope();

    private boolean isStopDue;
    private boolean isOutdated;
    private Optional<String> inability = Optional.empty();
    private long foundNanos;
    private OptionalLong firstStopNanos = OptionalLong.empty();
    private long returnedNanos;
    private Duration pause = Duration.ZERO;
    private int stops;
    private boolean wasNodeInMaintenance;

    void decide(PackageStep step) {
        PackageView view = step.view();
        boolean isNodeInMaintenance =
                view.row(step.self().id()).flatMap(NodeStatus::maintenance).isPresent();
        scope.observe(step, maySearch(step));
        if (isCalling()) {
            return;
        }
        if (wasNodeInMaintenance && !isNodeInMaintenance) {
            round = PackageView.NO_ROUND;
        }
        wasNodeInMaintenance = isNodeInMaintenance;
        if (!view.definition().scripted()) {
            isOutdated = false;
            stopped(view.round());
        } else if (!step.hasControl()) {
            inability = Optional.empty();
            unable(view.round());
        } else if (mayCall(step)) {
            call(step);
        }
    }

    private boolean mayCall(PackageStep step) {
        boolean isPreviousRunOver = !step.local().hasPreviousSupervisor()
                || step.view()
                        .own()
                        .filter(own -> own.state() == Presence.State.STOPPED)
                        .isPresent();
        // A closing node normally keeps probing: it may stay up for another package, and other nodes may be waiting for
        // its probes. However, do not probe until the stop of this node's own run is recorded, because a probe would
        // delay that write.
        boolean awaitsRecord = step.local().isClosing()
                && step.view()
                        .own()
                        .filter(own -> own.mayRun() && own.state() != Presence.State.UNANSWERED)
                        .isPresent();
        return isPreviousRunOver && !awaitsRecord && (pause.isZero() || step.hasElapsed(returnedNanos, pause));
    }

    private void call(PackageStep step) {
        PackageView view = step.view();
        if (finding == Finding.WITHOUT_BASE
                && round == view.round()
                && !missingBase(step).isEmpty()) {
            return;
        }
        if (isStopDue && !view.isInMaintenance()) {
            if (!step.placement().mayFollowerRunHere(view.name()) || step.hasElapsed(foundNanos, step.stopDelay())) {
                firstStopNanos = OptionalLong.of(firstStopNanos.orElse(step.nanos()));
                stopCall = step.call(number ->
                        new PackageDecision.StopStray(number, view.definition().stop()));
            }
        } else if (isStray()
                || (finding != Finding.STOPPED && view.mayRunHere())
                || (view.round() != PackageView.NO_ROUND && !isStoppedIn(view.round()))) {
            requestedRound = view.round();
            isOutdated = false;
            wasBaseMissing = !missingBase(step).isEmpty();
            probeCall = step.call(number -> new PackageDecision.Probe(
                    number, view.definition().status(), view.definition().watchdog()));
            scope.asked();
            searchedNanos = step.nanos();
        } else if (!maySearch(step)) {
            searchedNanos = step.nanos();
        } else if (step.hasElapsed(searchedNanos, SEARCH_INTERVAL)) {
            searchedNanos = step.nanos();
            scope.asked();
            searchCall = step.call(number ->
                    new PackageDecision.FindStray(number, view.definition().status()));
        }
    }

    /**
     * Returns true if this node is a standby that should periodically search for a stray run, that is, a run that AWA
     * has not started. The search is needed because a software update may start or remove the package's program on a
     * standby. Nothing waits for the search, and its result only triggers a probe.
     */
    private boolean maySearch(PackageStep step) {
        return step.placement().runs(step.view().name())
                && !step.local().isClosing()
                && step.view().round() != PackageView.NO_ROUND
                && !step.view().isInMaintenance()
                && !wasNodeInMaintenance
                && step.view().startedBeside(step.self().id()).isPresent();
    }

    void returned(PackageStep step, long number, CallResult result) {
        if (number == stopCall) {
            stopCall = 0;
            stopFailure = result.problem()
                    .map(why -> "; " + why)
                    .orElse(", even after its stop command; status must report a stopped package on a standby");
            isStopDue = false;
            pause(step, Backoff.after(++stops, FIRST_RETRY, MAX_RETRY));
        } else if (number == probeCall) {
            probeCall = 0;
            probed(step, result);
        } else if (number == searchCall && result.kind() != CallResult.Kind.FAILED && maySearch(step)) {
            searched(step, result);
        }
    }

    private void searched(PackageStep step, CallResult result) {
        if (result.isOk()) {
            scope.foundStopped(step);
        } else if (result.kind() == CallResult.Kind.UNFIT || scope.isLocal()) {
            repeat();
        } else {
            scope.foundRunning(step);
        }
    }

    /** Returns true if the status command reports a running package, but may be seeing the run on another host. */
    boolean seesOtherRun() {
        return scope.seesOtherRun();
    }

    private void probed(PackageStep step, CallResult result) {
        if (result.isOk()) {
            scope.foundStopped(step);
            stopped(requestedRound);
            return;
        }
        if (result.kind() == CallResult.Kind.UNFIT) {
            if (!result.problem().equals(inability)) {
                step.decide(new PackageDecision.Warn(result.message()));
            }
            stopped(requestedRound);
            finding = Finding.UNFIT;
            inability = result.problem();
            pause(step, MAX_RETRY);
            return;
        }
        if (result.kind() != CallResult.Kind.FAILED && isWithoutBase(step)) {
            stopped(requestedRound);
            finding = Finding.WITHOUT_BASE;
            return;
        }
        if (result.kind() != CallResult.Kind.IMPAIRED && step.local().isClosing() && !isStray()) {
            // This node is closing, so discard the result: the host may be shutting down. If this node reported that
            // the package may be running and then left the cluster, it would be fenced.
            pause(step, MAX_RETRY);
            return;
        }
        if (problem.isEmpty()) {
            step.decide(new PackageDecision.Warn(
                    result.message() + "; this node does not start it until its status is that of a stopped package"));
        }
        problem = result.message() + (stops > 0 ? stopFailure : "");
        if (result.kind() == CallResult.Kind.IMPAIRED && !isStray()) {
            // Keep the first message. The message is stored, and its text may differ from one probe to the next, which
            // would change the record each time.
            inability = inability.or(result::problem);
            unable(requestedRound);
            pause(step, MAX_RETRY);
            return;
        }
        if (!isStray()) {
            finding = Finding.NOT_STOPPED;
            inability = Optional.empty();
            foundNanos = step.nanos();
        } else if (firstStopNanos.isPresent()
                && step.hasElapsed(
                        firstStopNanos.getAsLong(), step.view().definition().stop())) {
            finding = Finding.STOP_FAILED;
        }
        isStopDue = true;
        pause(step, step.view().isInMaintenance() ? MAX_RETRY : Duration.ZERO);
    }

    private boolean isWithoutBase(PackageStep step) {
        return isStray()
                ? isBaseStopped(step)
                : wasBaseMissing || !missingBase(step).isEmpty();
    }

    /** Returns whether a package that this one needs is recorded as stopped on this node. */
    static boolean isBaseStopped(PackageStep step) {
        return missingBase(step).stream().anyMatch(base -> !base.mayRunHere());
    }

    private static List<PackageView> missingBase(PackageStep step) {
        return step.placement().missingBase(step.view().name());
    }

    private void pause(PackageStep step, Duration time) {
        returnedNanos = step.nanos();
        pause = time;
    }

    private void unable(long inRound) {
        if (!isStray()) {
            finding = Finding.UNABLE;
            round = inRound;
        }
    }

    /**
     * Records that a run has stopped. Normally, this node must probe the package again after the node's maintenance has
     * ended. If the node's maintenance ended during the run, that probe is skipped, because the stop has just verified
     * the package's state.
     */
    void runEnded(long inRound) {
        wasNodeInMaintenance = false;
        stopped(inRound);
    }

    /** Records that a check that began in the given round has found the package stopped. */
    private void stopped(long inRound) {
        finding = Finding.STOPPED;
        inability = Optional.empty();
        round = inRound;
        problem = "";
        isStopDue = false;
        firstStopNanos = OptionalLong.empty();
        stops = 0;
        pause = Duration.ZERO;
    }

    /** Requires another probe before the next start. */
    void repeat() {
        isOutdated = true;
        inability = Optional.empty();
        pause = Duration.ZERO;
    }

    Optional<String> inability() {
        return inability;
    }

    Finding finding() {
        return finding;
    }

    /** Returns the probe round to which the finding belongs. */
    long round() {
        return round;
    }

    /** Returns why the package does not count as stopped. */
    String problem() {
        return problem;
    }

    boolean isStoppedIn(long current) {
        return finding == Finding.STOPPED && round == current && !isCalling() && !isOutdated;
    }

    boolean isStray() {
        return finding == Finding.NOT_STOPPED || finding == Finding.STOP_FAILED;
    }

    boolean isCalling() {
        return probeCall != 0 || stopCall != 0;
    }
}
