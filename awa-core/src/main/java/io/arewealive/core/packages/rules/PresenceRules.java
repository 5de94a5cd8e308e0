package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.Presence.State;
import io.arewealive.core.packages.records.PresenceEvents;
import io.arewealive.core.packages.rules.PackageStep.Proposal;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.kv.KvWrite;
import java.util.List;
import java.util.Optional;

/** Keeps this node's stored {@link Presence} in sync with what this node knows. Not thread-safe. */
final class PresenceRules {
    private final RunRules runs;
    private final ProbeRules probes;

    /** True if the package was not stopped here at a time when other nodes may have presumed that it was. */
    private boolean wasLate;

    PresenceRules(RunRules runs, ProbeRules probes) {
        this.runs = runs;
        this.probes = probes;
    }

    /**
     * Tracks whether the stop on this node is late. A stop is late if the package was still running here when other
     * nodes may already have presumed it stopped. The result is stored in a field, because a node without a quorum
     * cannot report a late stop right away. Called before the results of calls are applied.
     */
    void observe(PackageStep step) {
        State stored = stored(step).state();
        // A late stop is harmless for a package that consists only of addresses, because the next node does not assign
        // an address while another host still uses it.
        if (stored == State.STOPPED || !step.view().definition().scripted()) {
            wasLate = false;
        } else {
            wasLate |= probes.isStray() || runs.isOverdue(step) || (stored == State.PRESUMED && isStillRunning(step));
        }
    }

    private boolean isStillRunning(PackageStep step) {
        return runs.hasStarted()
                && step.view().definition().scripted()
                && step.local().stoppedNanos().isEmpty();
    }

    Optional<Proposal> propose(PackageStep step) {
        Presence stored = stored(step);
        long incarnation = stored.host().incarnation();
        if (stored.mayRun() && incarnation != 0 && !step.local().isOwnIncarnation(incarnation)) {
            // After a restore, this node has taken over the node id of another machine. This node cannot report whether
            // the package is running on that machine, so move the machine's presence to a synthetic id.
            return Optional.of(new Proposal(new Change(
                    step.writes().put(stored.detached()), step.writes().delete(stored.node()))));
        }
        Presence next = runs.current()
                .map(run -> ofRun(step, stored, run))
                .orElseGet(() -> runs.awaitsAdoption(step) ? ofKept(step, stored) : ofProbe(step, stored));
        if (next.equals(stored)) {
            return Optional.empty();
        }
        Change change = step.writes().presence(next);
        if (next.state() == State.STARTED
                || (next.state() == State.KEPT && runs.current().isPresent())) {
            change = change.and(new Change(new KvWrite.RequireLease(next.run().token())));
        } else if (wasLate && stored.state() == State.PRESUMED && !next.mayRun()) {
            change = change.and(new Change(List.of(), List.of(new PresenceEvents(step.view(), next).stoppedLate())));
        }
        return Optional.of(new Proposal(change));
    }

    private HostFacts facts(PackageStep step) {
        return step.local()
                .facts()
                .with(new HostFacts.History(runs.hasFailedStart(), probes.seesOtherRun(), runs.pendingAddresses(step)));
    }

    private static Presence stored(PackageStep step) {
        return step.view()
                .own()
                .orElseGet(() -> new Presence(step.self(), State.STOPPED, PackageView.NO_ROUND, Presence.Run.NONE));
    }

    private Presence ofRun(PackageStep step, Presence stored, Presence.Run run) {
        if (runs.stopProblem().isPresent()) {
            return stray(
                    step, stored, State.STOP_FAILED, run, runs.stopProblem().get());
        }
        boolean isReportedBySupervisor = runs.hasStarted()
                && stored.run().token() == run.token()
                && (stored.state() == State.STOPPED || stored.state() == State.STOP_FAILED);
        if (isReportedBySupervisor) {
            return stored;
        }
        if (step.view().isCurrent(run.token())) {
            return new Presence(
                    step.self().with(facts(step)), runs.state(), step.view().round(), run);
        }
        return stored.state() == State.STARTED || stored.state() == State.CHECKING || !isStillRunning(step)
                ? checking(step, stored)
                : stray(step, stored, State.FOUND, run, "its lease has ended there, but its stop is not complete");
    }

    /**
     * Returns the presence for a package that the previous process has left running. Adds a problem if this node has no
     * usable {@code PackageControl}, such as a control script, because the node can then neither supervise nor stop the
     * package.
     */
    private static Presence ofKept(PackageStep step, Presence stored) {
        if (step.hasControl()) {
            return stored;
        }
        Optional<String> defect = step.local().defect();
        return stored.withDefect(defect)
                .withProblem("its server has left it running, and cannot adopt it: "
                        + defect.orElse("it has no file for the package, or may not assign its addresses"));
    }

    private Presence ofProbe(PackageStep step, Presence stored) {
        boolean hadRun = stored.mayRun() && stored.state() != State.UNANSWERED;
        // Describe the run to store if the probe finds that the package is not stopped. That run inherits the earlier
        // run's HostGuard, unless the guard uses the watchdog. The watchdog cannot be relied on, because it is no
        // longer armed after the host has been reset.
        Presence.Run found = hadRun && !stored.run().guard().byWatchdog()
                ? stored.run().unsupervised()
                : stored.run().over();
        return switch (probes.finding()) {
            case NONE -> checking(step, stored);
            case UNABLE -> hadRun ? checking(step, stored) : stopped(step, stored);
            case WITHOUT_BASE ->
                hadRun && !ProbeRules.isBaseStopped(step) ? checking(step, stored) : stopped(step, stored);
            case STOPPED, UNFIT ->
                hadRun
                                && step.local().hasPreviousSupervisor()
                                && step.view().definition().scripted()
                        ? checking(step, stored)
                        : stopped(step, stored);
            case NOT_STOPPED -> stray(step, stored, State.FOUND, found, probes.problem());
            case STOP_FAILED -> stray(step, stored, State.STOP_FAILED, found, probes.problem());
        };
    }

    /**
     * Changes a started presence to {@code CHECKING}. This tells the other nodes that this node is taking care of the
     * package, so that they do not fence it.
     */
    private static Presence checking(PackageStep step, Presence stored) {
        return stored.state() == State.STARTED
                ? new Presence(
                        step.self(),
                        State.CHECKING,
                        PackageView.NO_ROUND,
                        stored.run(),
                        stored.failedFences(),
                        stored.problem())
                : stored;
    }

    private Presence stopped(PackageStep step, Presence stored) {
        Optional<String> defect = step.local().defect().or(probes::inability);
        boolean isNeeded = stored.state() != State.STOPPED
                || !stored.defect().equals(defect)
                || !stored.host().facts().equals(facts(step))
                || (step.view().definition().scripted() && probes.round() != PackageView.NO_ROUND);
        boolean isUnanswered = stored.state() == State.UNANSWERED
                && step.view().round() != PackageView.NO_ROUND
                && probes.round() != step.view().round();
        return isNeeded && !isUnanswered && !probes.isCalling()
                ? new Presence(
                                step.self().with(facts(step)),
                                State.STOPPED,
                                probes.round(),
                                stored.run().unsupervised())
                        .withDefect(defect)
                : stored;
    }

    /**
     * Returns the record that this node stores when a package should be stopped here, but is not. The record keeps its
     * first problem message, because each attempt to stop the package may fail with a different text.
     */
    private static Presence stray(PackageStep step, Presence stored, State state, Presence.Run run, String why) {
        if (stored.state() == State.OVERRULED
                && stored.host().incarnation() == step.self().incarnation()) {
            return stored;
        }
        boolean isProblem = state == State.STOP_FAILED
                || stored.problem().isPresent()
                || step.view().startedBeside(stored.node()).isPresent();
        var next = new Presence(
                step.self(),
                stored.state() == State.STOP_FAILED ? State.STOP_FAILED : state,
                PackageView.NO_ROUND,
                run,
                stored.state() == State.STOP_FAILED ? stored.failedFences() : 0,
                Optional.empty());
        if (!isProblem) {
            return next;
        }
        return next.withProblem(
                stored.state() == next.state() ? stored.problem().orElse(why) : why);
    }
}
