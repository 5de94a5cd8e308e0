package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageReport;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.rules.PackageStep.Proposal;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The reports of a holder that are not stored yet. They are written in order, and repeated as long as their lease lasts. Not thread-safe. */
final class PendingReports {
    /** A frozen package keeps changing its state without a quorum. The oldest reports are dropped then. */
    private static final int MAX_REPORTS = 16;

    private final Deque<PackageReport> queue = new ArrayDeque<>();
    private List<String> why = List.of();
    private Optional<String> before = Optional.empty();
    private PackageState lastState = PackageState.HALTED;

    /** Sets the leadership to which the following reports belong. */
    void begin(List<String> reasons, Optional<String> previousNode) {
        why = reasons;
        before = previousNode;
    }

    Optional<String> before() {
        return before;
    }

    void add(PackageStep step, Presence.Run run, PackageState state, Optional<String> problem) {
        if (queue.size() == MAX_REPORTS) {
            queue.removeFirst();
        }
        lastState = state;
        queue.add(new PackageReport(
                state,
                step.self().name(),
                run.token(),
                step.view().now().truncatedTo(ChronoUnit.MILLIS),
                why,
                problem,
                before,
                false,
                run.failureDigest(),
                run.stoppedDigest()));
    }

    void addIfChanged(PackageStep step, Presence.Run run, PackageState state, Optional<String> problem) {
        if (state != lastState) {
            add(step, run, state, problem);
        }
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Discards the reports that are stored, or can no longer be. */
    void update(PackageStep step) {
        while (!queue.isEmpty() && isObsolete(step, queue.getFirst())) {
            queue.removeFirst();
        }
    }

    private static boolean isObsolete(PackageStep step, PackageReport report) {
        return !step.view().isCurrent(report.token())
                || step.view()
                        .report()
                        .filter(stored -> stored.after(report.before(), false).equals(report))
                        .isPresent()
                || step.writes().report(report).isEmpty();
    }

    Optional<Proposal> propose(PackageStep step) {
        return Optional.ofNullable(queue.peekFirst())
                .flatMap(report ->
                        step.writes().report(report).map(change -> new Proposal(change, () -> queue.remove(report))));
    }
}
