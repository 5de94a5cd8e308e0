package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.Resumption;
import io.arewealive.core.packages.rules.PackageStep.Proposal;
import io.arewealive.core.records.RecordUpdates.Change;
import java.time.Duration;
import java.util.Optional;

/**
 * Maintains the {@link Resumption} record, with which a server restarts a package in maintenance after the server's own
 * restart. A closing server first checks the package, and writes the record only if the check succeeds. Otherwise the
 * server could restart a package that an operator has stopped manually. The server's next process marks the record as
 * due, and deletes the record after one start attempt. Not thread-safe.
 */
final class ResumptionRules {
    /** How long a closing server may delay a package's stop to check the package and write the resumption. */
    private static final Duration CLOSE_DELAY = Duration.ofSeconds(3);

    /**
     * The time that a resumption allows for the election, in addition to the status timeout. If the package has not
     * started by then, the resumption is abandoned, for two reasons. The probe results are too old by then. Also, a
     * node with an older AWA version never probes for a resumption, so the wait might never end.
     */
    private static final Duration START_MARGIN = Duration.ofSeconds(15);

    private final RunRules runs;
    private long call;
    private long checkedRevision;
    private long closingNanos;
    private long dueNanos;
    private Optional<CallResult> check = Optional.empty();

    ResumptionRules(RunRules runs) {
        this.runs = runs;
    }

    void decide(PackageStep step) {
        if (call == 0 && step.local().isClosing() && step.view().isInMaintenance() && runs.isRunning()) {
            closingNanos = step.nanos();
            checkedRevision = step.desiredRevision();
            call = step.call(PackageDecision.Check::new);
        }
    }

    void returned(long number, CallResult result) {
        if (number == call) {
            check = Optional.of(result);
        }
    }

    /** Returns true if the stop must wait for the check, or for the resumption to be recorded. */
    boolean delaysStop(PackageStep step) {
        return call != 0
                && check.map(CallResult::isOk).orElse(true)
                && step.view().resumption().filter(each -> !each.isDue()).isEmpty()
                && !step.hasElapsed(closingNanos, CLOSE_DELAY);
    }

    Optional<Proposal> propose(PackageStep step) {
        PackageView view = step.view();
        if (step.local().isClosing()) {
            return check.isPresent() && delaysStop(step) ? write(step, checkedRevision, false) : Optional.empty();
        }
        Optional<Resumption> own =
                view.resumption().filter(each -> each.node().equals(step.self().id()));
        if (own.isEmpty() || step.isKeptHere()) {
            return Optional.empty();
        }
        if (!own.get().isDue() && !runs.isRunning()) {
            dueNanos = step.nanos();
            return step.placement().canResume(view.name())
                    ? write(step, own.get().desiredRevision(), true)
                    : Optional.empty();
        }
        boolean isOver = runs.hasStarted()
                || own.get().incarnation() != step.self().incarnation()
                || view.presences().anyMatch(Presence::isStray)
                || step.hasElapsed(dueNanos, view.definition().status().plus(START_MARGIN));
        if (isOver) {
            return Optional.of(new Proposal(new Change(Resumption.RECORDS.deleteAt(revision(view), view.name()))));
        }
        return step.placement().canResume(view.name())
                ? Optional.empty()
                : write(step, own.get().desiredRevision(), false);
    }

    private static Optional<Proposal> write(PackageStep step, long desiredRevision, boolean isDue) {
        var next = new Resumption(step.self().id(), step.self().incarnation(), desiredRevision, isDue);
        return Optional.of(new Proposal(new Change(
                Resumption.RECORDS.writeAt(revision(step.view()), step.view().name(), next))));
    }

    private static long revision(PackageView view) {
        return view.records().revision(Resumption.RECORDS, view.name());
    }
}
