package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Measures how long problems have lasted, and reports the problems whose hold time has expired. The hold time is how
 * long a problem must last before it raises an alert. Not thread-safe.
 */
final class HoldTimers {

    /**
     * The extra hold time for a problem whose subject has not published its own failure event. Such a subject may just
     * be starting, or the node that probes it may be restarting.
     */
    private static final Duration EXTRA_HOLD = AlertPolicy.Hold.RESTART.with(Duration.ZERO);

    private Map<Threshold, Start> running = new HashMap<>();

    /** Identifies a timer, which measures how long an alert key has been reported with at least this severity. */
    private record Threshold(AlertKey key, Severity severity) {}

    private record Start(long nanos, Instant time) {}

    /**
     * Returns the problems whose hold time has expired. If a problem already has an open warning alert, the alert
     * becomes critical only after the problem has been critical for a whole hold time.
     *
     * @param hasOwnEvent whether the subject of a problem has published its own warning or critical event
     */
    List<Report> expired(
            ObservedProblems now, List<Problem> problems, Set<AlertKey> open, Predicate<Report> hasOwnEvent) {
        Set<String> flapping = problems.stream()
                .filter(each -> AlertPolicy.isFlapping(each.code()))
                .map(Problem::subject)
                .collect(Collectors.toSet());
        Predicate<Report> isConfirmed =
                report -> !flapping.contains(report.problem().subject())
                        && (open.contains(report.key()) || hasOwnEvent.test(report));
        Map<Threshold, Start> next = new HashMap<>();
        List<Report> due = new ArrayList<>();
        for (Problem problem : problems) {
            if (!canAlert(problem)) {
                continue;
            }
            AlertKey key = AlertKey.of(problem);
            Start first = carryOver(new Threshold(key, Severity.WARNING), now, next);
            Start ofSeverity = carryOver(new Threshold(key, problem.severity()), now, next);
            Duration lasted = Duration.ofNanos(now.nanos() - (open.contains(key) ? ofSeverity : first).nanos());
            Report report = Report.of(problem, first.time());
            if (hasExpired(report, lasted, now.notifyHold(), isConfirmed)) {
                due.add(report);
            }
        }
        running = next;
        return due;
    }

    private static boolean canAlert(Problem problem) {
        return problem.severity() != Severity.INFO
                && AlertPolicy.of(problem.code()).hold() != AlertPolicy.Hold.NEVER;
    }

    private static boolean hasExpired(
            Report report, Duration lasted, Duration notifyHold, Predicate<Report> isConfirmed) {
        AlertPolicy.Hold hold = AlertPolicy.of(report.problem().code()).hold();
        Duration beyondHold = lasted.minus(hold.with(notifyHold));
        if (beyondHold.isNegative()) {
            return false;
        }
        boolean needsConfirmation = hold == AlertPolicy.Hold.ANNOUNCED && beyondHold.compareTo(EXTRA_HOLD) < 0;
        return !needsConfirmation || isConfirmed.test(report);
    }

    private Start carryOver(Threshold threshold, ObservedProblems now, Map<Threshold, Start> next) {
        return next.computeIfAbsent(
                threshold, same -> running.getOrDefault(threshold, new Start(now.nanos(), now.time())));
    }
}
