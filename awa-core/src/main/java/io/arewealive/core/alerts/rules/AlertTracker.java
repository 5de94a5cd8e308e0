package io.arewealive.core.alerts.rules;

import static io.arewealive.core.alerts.rules.AlertKey.SUMMARY;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which alerts are raised and cleared. It remembers only how long problems have lasted; the caller stores what is open. A decision
 * whose write is lost is therefore made again in the next step, and another node can take over at any time. Not thread-safe.
 */
public final class AlertTracker {
    /** How long a problem must be absent before its alert is cleared. This also bridges the gap between two codes of one failure. */
    public static final Duration SETTLE = Duration.ofSeconds(5);

    /** The event of a subject comes after the same hold, or not at all while a service starts or the node that probes it restarts. */
    private static final Duration UNANNOUNCED = AlertPolicy.Hold.RESTART.with(Duration.ZERO);

    private static final Comparator<Report> MOST_SEVERE_FIRST = Comparator.comparing(Report::severity)
            .thenComparing(each -> AlertPolicy.isCause(each.problem().code()))
            .reversed();

    private final Predicate<AlertPolicy> isResponsible;
    private final int maxOpen;
    private final Duration warmUp;
    private Map<Level, Start> lasting = new HashMap<>();
    private Map<AlertKey, Long> absentSinceNanos = new HashMap<>();
    private OptionalLong startNanos = OptionalLong.empty();
    private OptionalLong observesSinceNanos = OptionalLong.empty();

    /** A key that is reported with at least this severity. */
    private record Level(AlertKey key, Severity severity) {}

    private record Start(long nanos, Instant time) {}

    /**
     * Creates a tracker.
     *
     * @param isResponsible selects the problems that it observes
     * @param maxOpen the problems beyond this number are one summary
     * @param warmUp for how long after the first step nothing is cleared, because a problem of the previous process may not have recurred yet
     */
    public AlertTracker(Predicate<AlertPolicy> isResponsible, int maxOpen, Duration warmUp) {
        this.isResponsible = isResponsible;
        this.maxOpen = maxOpen;
        this.warmUp = warmUp;
    }

    /** Records that this node cannot tell what is wrong. Holds continue, but the first observations afterwards change nothing. */
    public void cannotTell() {
        observesSinceNanos = OptionalLong.empty();
        absentSinceNanos.clear();
    }

    /**
     * Returns the changes that are due.
     *
     * @param held what has outlasted its hold on the node that reports it
     * @param open the open alerts
     * @param isAnnounced whether the subject of a problem has alarmed by an event of its own
     */
    public Changes step(Observation now, List<Report> held, List<Report> open, Predicate<Report> isAnnounced) {
        startNanos = OptionalLong.of(startNanos.orElse(now.nanos()));
        observesSinceNanos = OptionalLong.of(observesSinceNanos.orElse(now.nanos()));
        List<Problem> own = now.problems().stream()
                .filter(each -> isResponsible.test(AlertPolicy.of(each.code())))
                .toList();
        Map<AlertKey, Report> openByKey = byKey(open.stream());
        Map<AlertKey, Report> due = byKey(Stream.concat(
                outlasted(now, own, openByKey, isAnnounced).stream(),
                held.stream().filter(each -> each.severity() != Severity.INFO)));
        Map<AlertKey, Problem> reported = new HashMap<>();
        Stream.concat(own.stream(), held.stream().map(Report::problem))
                .forEach(each -> reported.merge(AlertKey.of(each), each, AlertTracker::moreSevere));

        Map<AlertKey, EndReason> cleared = ended(now, reported, openByKey);
        long staying = openByKey.keySet().stream()
                .filter(key -> !key.equals(SUMMARY) && !cleared.containsKey(key))
                .count();
        summarize(due, openByKey, maxOpen - staying, now.time()).ifPresent(summary -> {
            due.merge(SUMMARY, summary, (other, same) -> summary.severity() == Severity.CRITICAL ? summary : other);
            cleared.remove(SUMMARY);
            absentSinceNanos.remove(SUMMARY);
        });
        List<Report> raised = new ArrayList<>();
        long observedNanos = now.nanos() - observesSinceNanos.getAsLong();
        due.forEach((key, report) -> {
            boolean hasHold = AlertPolicy.of(report.problem().code()).hold() != AlertPolicy.Hold.NONE;
            if (hasHold && observedNanos < now.notifyHold().toNanos()) {
                return;
            }
            Report former = openByKey.get(key);
            if (former == null) {
                raised.add(report);
            } else if (report.severity().compareTo(former.severity()) > 0) {
                cleared.put(key, EndReason.ESCALATED);
                raised.add(report);
            }
        });
        return new Changes(cleared, raised);
    }

    /** Returns the most severe report of each key, and the most severe keys first. */
    private static Map<AlertKey, Report> byKey(Stream<Report> reports) {
        Map<AlertKey, Report> byKey = new LinkedHashMap<>();
        reports.sorted(MOST_SEVERE_FIRST).forEach(each -> byKey.putIfAbsent(each.key(), each));
        return byKey;
    }

    private static Problem moreSevere(Problem one, Problem other) {
        return other.severity().compareTo(one.severity()) > 0 ? other : one;
    }

    /** An open warning becomes critical only when that severity has outlasted the hold, too. */
    private List<Report> outlasted(
            Observation now, List<Problem> problems, Map<AlertKey, Report> open, Predicate<Report> isAnnounced) {
        Map<Level, Start> next = new HashMap<>();
        List<Report> due = new ArrayList<>();
        Set<String> flapping = problems.stream()
                .filter(each -> AlertPolicy.isFlapping(each.code()))
                .map(Problem::subject)
                .collect(Collectors.toSet());
        for (Problem problem : problems) {
            AlertPolicy.Hold hold = AlertPolicy.of(problem.code()).hold();
            if (problem.severity() == Severity.INFO || hold == AlertPolicy.Hold.NEVER) {
                continue;
            }
            AlertKey key = AlertKey.of(problem);
            Start first = carryOver(new Level(key, Severity.WARNING), now, next);
            Start ofSeverity = carryOver(new Level(key, problem.severity()), now, next);
            Duration lasted = Duration.ofNanos(now.nanos() - (open.containsKey(key) ? ofSeverity : first).nanos());
            Duration beyondHold = lasted.minus(hold.with(now.notifyHold()));
            Report report = Report.of(problem, first.time());
            boolean isDue = !beyondHold.isNegative()
                    && (hold != AlertPolicy.Hold.ANNOUNCED
                            || beyondHold.compareTo(UNANNOUNCED) >= 0
                            || (!flapping.contains(problem.subject())
                                    && (open.containsKey(key) || isAnnounced.test(report))));
            if (isDue) {
                due.add(report);
            }
        }
        lasting = next;
        return due;
    }

    private Start carryOver(Level level, Observation now, Map<Level, Start> next) {
        return next.computeIfAbsent(level, same -> lasting.getOrDefault(level, new Start(now.nanos(), now.time())));
    }

    /** Removes the reports for which there is no room, and returns their summary. */
    private static Optional<Report> summarize(
            Map<AlertKey, Report> due, Map<AlertKey, Report> open, long room, Instant now) {
        List<Report> rest = due.values().stream()
                .filter(each -> !open.containsKey(each.key()) && !each.key().equals(SUMMARY))
                .skip(Math.max(0, room))
                .toList();
        rest.forEach(each -> due.remove(each.key()));
        return rest.stream()
                .findFirst()
                .map(worst -> Report.of(
                        new Problem(
                                SUMMARY.code(),
                                worst.severity(),
                                SUMMARY.subject(),
                                rest.size() + " further problems have no alert of their own, such as "
                                        + worst.problem().subject() + ": "
                                        + worst.problem().message(),
                                "the status lists them"),
                        now));
    }

    private Map<AlertKey, EndReason> ended(
            Observation now, Map<AlertKey, Problem> reported, Map<AlertKey, Report> open) {
        List<ProblemCode> codes =
                now.problems().stream().map(Problem::code).distinct().toList();
        boolean isWarm = now.nanos() - startNanos.getAsLong() >= warmUp.toNanos();
        Map<AlertKey, Long> absent = new HashMap<>();
        Map<AlertKey, EndReason> ended = new LinkedHashMap<>();
        open.forEach((key, alert) -> {
            Problem rest = reported.get(key);
            boolean persists = rest == null
                    ? codes.stream()
                            .anyMatch(code ->
                                    AlertPolicy.hides(code, alert.problem().code()))
                    : rest.severity() != Severity.INFO;
            if (!persists) {
                long sinceNanos = absentSinceNanos.getOrDefault(key, now.nanos());
                absent.put(key, sinceNanos);
                if (isWarm && now.nanos() - sinceNanos >= SETTLE.toNanos()) {
                    ended.put(key, rest == null ? EndReason.ENDED : EndReason.ofInformation(rest.code()));
                }
            }
        });
        absentSinceNanos = absent;
        return ended;
    }
}
