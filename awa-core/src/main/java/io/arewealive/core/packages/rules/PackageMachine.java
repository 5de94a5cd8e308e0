package io.arewealive.core.packages.rules;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.packages.records.ListedNodes;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.rules.PackageStep.Proposal;
import io.arewealive.core.records.RecordSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes all decisions of one node about one package. The lease selects the node that may start the package, and the
 * {@link Presence} records determine when a start is safe.
 *
 * <p>Performs no I/O: the inputs are records, call results and the time, and the outputs are decisions. Not
 * thread-safe.
 */
public final class PackageMachine {
    /** After a write, the next write waits until the records have changed, but at most this long. */
    private static final Duration WRITE_PAUSE = Duration.ofMillis(200);

    private final String name;
    private final CandidacyRules candidacy = new CandidacyRules();
    private final ProbeRules probes = new ProbeRules();
    private final PendingReports reports = new PendingReports();
    private final RunRules runs = new RunRules(candidacy, probes, reports);
    private final PresenceRules presence = new PresenceRules(runs, probes);
    private final ResumptionRules resumption = new ResumptionRules(runs);
    private final FenceRules fences = new FenceRules();
    private final TakeoverRules takeover = new TakeoverRules(fences);

    private final Map<Long, CallResult> results = new TreeMap<>();
    private long lastNumber;
    private Optional<Proposal> writing = Optional.empty();
    private Optional<RecordSnapshot> writtenFrom = Optional.empty();
    private long writtenNanos;
    private Optional<String> refusal = Optional.empty();
    private boolean isSettled = true;
    private boolean isWaiting;

    public PackageMachine(String name) {
        this.name = name;
    }

    /** Reports the result of a {@link PackageDecision.Call}. */
    public void returned(long number, CallResult result) {
        results.put(number, result);
    }

    /** Reports that the package's resources have changed, so the last probe must be repeated. */
    public void resourcesChanged() {
        probes.repeat();
    }

    /** Reports the outcome of the last {@link PackageDecision.Write}. */
    public void written(Outcome outcome) {
        if (outcome.isDone()) {
            writing.ifPresent(proposal -> proposal.whenDone().run());
        }
        writing = Optional.empty();
        boolean isOutdated = Stream.of(Refusal.NO_MATCH, Refusal.KEY_MISSING, Refusal.LEASE_GONE)
                .anyMatch(outcome::isRefused);
        refusal = outcome instanceof Outcome.Refused && !isOutdated ? Optional.of(outcome.explain()) : Optional.empty();
    }

    /** Returns the actions to perform now. Call this after each input, and several times a second. */
    public List<PackageDecision> decide(PackageRules placement, LocalNode local, long nanos) {
        var step = new PackageStep(
                placement.packages().view(name), placement, local, nanos, () -> ++lastNumber, new ArrayList<>());
        PackageView view = step.view();
        presence.observe(step);
        results.forEach((number, result) -> {
            probes.returned(step, number, result);
            runs.returned(step, number, result);
            fences.returned(number, result);
            resumption.returned(number, result);
        });
        results.clear();
        if (!hasRun() && view.isDefined() && !runs.awaitsAdoption(step)) {
            probes.decide(step);
        }
        resumption.decide(step);
        if (!resumption.delaysStop(step) && !runs.keep(step)) {
            candidacy.decide(step, runs.hasStarted(), isFit(step));
        }
        reports.update(step);
        runs.decide(step);
        takeover.observe(step);
        fences.decide(step);

        Optional<Proposal> own = view.status().quorum()
                ? reports.propose(step).or(() -> view.isDefined() ? presence.propose(step) : Optional.empty())
                : Optional.empty();
        Optional<Proposal> next = own.or(() -> view.status().quorum() && view.isDefined()
                ? resumption.propose(step).or(() -> takeover.propose(step)).or(() -> followRenames(step))
                : Optional.empty());
        next.ifPresentOrElse(proposal -> write(step, proposal), () -> refusal = Optional.empty());
        isSettled = !hasRun()
                && own.isEmpty()
                && (writing.isEmpty() || !view.status().quorum());
        isWaiting =
                next.isPresent() || (local.lease().isPresent() && !(runs.hasStarted() && step.isStoppedElsewhere()));
        return step.decisions();
    }

    /**
     * Proposes to update the node names in the package's records after a node is renamed. If the package has a holder
     * that is not lost, only the holder writes. Nodes learn of a rename at different times, so several writers could
     * disagree.
     */
    private static Optional<Proposal> followRenames(PackageStep step) {
        PackageView view = step.view();
        boolean isWriter = step.isHolder()
                || view.held()
                        .filter(held -> !view.isLost(held.holder().node()))
                        .isEmpty();
        return isWriter ? ListedNodes.update(view).map(Proposal::new) : Optional.empty();
    }

    private boolean isFit(PackageStep step) {
        return runs.current()
                .map(run -> runs.stopProblem().isEmpty() || step.view().isCurrent(run.token()))
                .orElseGet(() -> (probes.finding() == ProbeRules.Finding.STOPPED || runs.awaitsAdoption(step))
                        && step.hasControl()
                        && !step.local().hasExpiredSupervisor());
    }

    private void write(PackageStep step, Proposal proposal) {
        Optional<RecordSnapshot> records = Optional.of(step.view().records());
        if (writing.isEmpty() && (!records.equals(writtenFrom) || step.hasElapsed(writtenNanos, WRITE_PAUSE))) {
            writing = Optional.of(proposal);
            writtenFrom = records;
            writtenNanos = step.nanos();
            step.decide(new PackageDecision.Write(proposal.change()));
        }
    }

    /** Returns true if this node has announced a run that has not ended. */
    public boolean hasRun() {
        return runs.current().isPresent();
    }

    /**
     * Returns true if the lease may be released. This requires that there is no run and, if there is a quorum, that the
     * stop is recorded.
     */
    public boolean isSettled() {
        return isSettled;
    }

    /**
     * Returns true if this node is probably waiting for a record change, so that the next change should trigger an
     * evaluation.
     */
    public boolean isWaiting() {
        return isWaiting;
    }

    /** Returns why the package cannot be stopped on this node. */
    public Optional<String> stopProblem() {
        return runs.stopProblem()
                .or(() -> probes.finding() == ProbeRules.Finding.STOP_FAILED
                        ? Optional.of(probes.problem())
                        : Optional.empty());
    }

    /** Returns why this node cannot run the package, according to the last probe. */
    public Optional<String> inability() {
        return probes.inability();
    }

    /** Returns why the cluster rejects this node's writes, for example because the store is full. */
    public Optional<String> refusal() {
        return refusal;
    }
}
