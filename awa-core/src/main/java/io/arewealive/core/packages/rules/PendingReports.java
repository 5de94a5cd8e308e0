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

/**
 * Queues the holder's reports until they are stored. The reports are written in order, and retried as long as their
 * lease lasts. Not thread-safe.
 */
final class PendingReports {
    /**
     * The queue capacity, beyond which the oldest reports are dropped. A frozen package keeps changing its state
     * without a quorum, when nothing can be stored.
     */
    private static final int MAX_REPORTS = 16;

    private final Deque<PackageReport> queue = new ArrayDeque<>();
    private List<String> why = List.of();
    private Optional<String> before = Optional.empty();
    private PackageState lastState = PackageState.HALTED;

    /** Sets the election reasons and the previous node for the following reports. */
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

    /** Discards the reports that are already stored, or that cannot be stored because their lease has ended. */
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
