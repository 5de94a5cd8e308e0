package io.arewealive.core.failover.leadership;

import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reports leaderships that have candidates but no leader, or whose leader cannot be determined. Thread-safe. */
public final class VacantLeaderships {

    /** An election that takes this long is considered stuck. */
    private static final Duration MAX_VACANCY = Duration.ofSeconds(30);

    private final LongSupplier nanos;

    /** When a status first showed each current vacancy. */
    private final Map<Vacancy, Long> sinceNanos = new HashMap<>();

    /**
     * Identifies one vacancy of a leadership.
     *
     * @param previousToken the previous holder's token, which distinguishes two vacancies even if no status was read
     *     between them
     */
    private record Vacancy(String name, long previousToken) {
        static Vacancy of(String name, RecordSnapshot records) {
            var previous = records.previousHolders().get(LeadershipRecords.HOLDERS.key(name));
            return new Vacancy(name, previous == null ? 0 : previous.entry().lease());
        }
    }

    public VacantLeaderships(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /**
     * Returns the problems to report to operators; none without a quorum, which is reported as a problem of its own.
     *
     * @param isReportedElsewhere whether the vacancy of a leadership is already reported by another problem
     */
    public synchronized List<Problem> problems(
            ClusterStatus status,
            List<LeadershipStatus> leaderships,
            Predicate<String> isReportedElsewhere,
            RecordSnapshot records,
            Wording wording) {
        List<LeadershipStatus> vacant = leaderships.stream()
                .filter(each -> status.quorum() && each.leader().isEmpty())
                .toList();
        if (vacant.isEmpty()) {
            sinceNanos.clear();
            return List.of();
        }
        sinceNanos
                .keySet()
                .retainAll(vacant.stream()
                        .map(each -> Vacancy.of(each.name(), records))
                        .collect(Collectors.toSet()));
        return vacant.stream()
                .flatMap(each -> each
                        .problem()
                        .map(reason -> unreadable(each.name(), reason, wording))
                        .or(() -> isReportedElsewhere.test(each.name())
                                ? Optional.empty()
                                : vacant(status, each, records, wording))
                        .stream())
                .toList();
    }

    private static Problem unreadable(String name, String reason, Wording wording) {
        return new Problem(
                ProblemCode.RECORD_UNREADABLE,
                Severity.WARNING,
                subject(name),
                "its leader cannot be determined, and no node takes over: " + reason,
                "to have the record recreated, delete it: "
                        + wording.name(Remedies.deleteRecord(LeadershipRecords.HOLDERS.key(name))));
    }

    private Optional<Problem> vacant(
            ClusterStatus status, LeadershipStatus leadership, RecordSnapshot records, Wording wording) {
        List<NodeStatus> candidates = status.nodes().stream()
                .filter(node -> leadership.candidates().contains(node.name()))
                .toList();
        String look = wording.name(Remedies.showLeadership(leadership.name()));
        boolean isElectable = candidates.stream()
                .anyMatch(node ->
                        node.state() == NodeState.ONLINE && node.maintenance().isEmpty());
        long now = nanos.getAsLong();
        Vacancy vacancy = Vacancy.of(leadership.name(), records);
        if (!isElectable || LeaderTaskProblems.hasFailed(leadership.name(), records, status)) {
            sinceNanos.remove(vacancy);
        } else if (now - sinceNanos.computeIfAbsent(vacancy, first -> now) >= MAX_VACANCY.toNanos()) {
            return Optional.of(new Problem(
                    ProblemCode.LEADERSHIP_VACANT,
                    Severity.WARNING,
                    subject(leadership.name()),
                    "it has had no leader for more than " + MAX_VACANCY.toSeconds()
                            + " s, although a candidate is online",
                    "see the logs of its candidates, and: " + look));
        }
        boolean passes = candidates.stream()
                .anyMatch(node ->
                        node.state() == NodeState.ONLINE || node.maintenance().isPresent());
        return Optional.of(
                passes
                        ? new Problem(
                                ProblemCode.LEADERSHIP_VACANT,
                                Severity.INFO,
                                subject(leadership.name()),
                                "it has no leader at the moment",
                                "usually resolved within seconds; if it persists, see: " + look)
                        : new Problem(
                                ProblemCode.LEADERSHIP_VACANT,
                                Severity.WARNING,
                                subject(leadership.name()),
                                "it has no leader: none of its candidates is online ("
                                        + String.join(", ", leadership.candidates()) + ")",
                                "start one of them; for the history see: " + look));
    }

    private static String subject(String name) {
        return "leadership " + name;
    }
}
