package io.arewealive.core.alerts.rules;

import static io.arewealive.core.alerts.rules.AlertKey.SUMMARY;

import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.core.problems.Mutes;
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
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which alerts are raised and cleared. The tracker remembers only how long problems have lasted; the caller
 * stores the open alerts. Therefore, if the write of a decision is lost, the next step makes the decision again, and
 * another node can take over at any time. Not thread-safe.
 */
public final class AlertTracker {
    /**
     * How long a problem must be absent before its alert is cleared. The delay also bridges the gap when one failure
     * changes from one problem code to another.
     */
    public static final Duration SETTLE = Duration.ofSeconds(5);

    /**
     * How long a service in a crash loop must stay up before its alert is cleared. Such a service runs briefly after
     * each restart, which is not a recovery.
     */
    private static final Duration SETTLE_IN_CRASH_LOOP = Duration.ofMinutes(1);

    private static final Comparator<Report> MOST_SEVERE_FIRST = Comparator.comparing(Report::severity)
            .thenComparing(each -> AlertPolicy.isCause(each.problem().code()))
            .reversed();

    private final Predicate<AlertPolicy> isResponsible;
    private final int maxOpen;
    private final Duration warmUp;
    private final HoldTimers holds = new HoldTimers();
    private Map<AlertKey, Long> absentSinceNanos = new HashMap<>();
    private OptionalLong startNanos = OptionalLong.empty();
    private OptionalLong observesSinceNanos = OptionalLong.empty();

    /**
     * Creates a tracker.
     *
     * @param isResponsible selects the problems that this tracker handles
     * @param maxOpen the maximum number of individual open alerts; further problems are combined into one summary alert
     * @param warmUp how long after the first step no alert is cleared, because a problem that the previous process
     *     reported may not have recurred yet
     */
    public AlertTracker(Predicate<AlertPolicy> isResponsible, int maxOpen, Duration warmUp) {
        this.isResponsible = isResponsible;
        this.maxOpen = maxOpen;
        this.warmUp = warmUp;
    }

    /**
     * Records that this node currently cannot observe the cluster's problems. The timers that measure how long each
     * problem has lasted keep running.
     *
     * <p>When this node can observe problems again, the tracker waits for a while before it clears any alert. During
     * this wait, the tracker raises only the alerts that have no hold time, which are the alerts that are always raised
     * immediately.
     */
    public void cannotTell() {
        observesSinceNanos = OptionalLong.empty();
        absentSinceNanos.clear();
    }

    /**
     * Returns the alerts that are due to be raised or cleared.
     *
     * @param held the problems that individual nodes have reported, whose hold time has already expired on those nodes
     * @param open the open alerts
     * @param hasOwnEvent whether the subject of a problem has published its own warning or critical event
     */
    public Changes step(ObservedProblems now, List<Report> held, List<Report> open, Predicate<Report> hasOwnEvent) {
        startNanos = OptionalLong.of(startNanos.orElse(now.nanos()));
        observesSinceNanos = OptionalLong.of(observesSinceNanos.orElse(now.nanos()));
        List<Problem> own = now.problems().stream()
                .filter(each -> isResponsible.test(AlertPolicy.of(each.code())))
                .toList();
        Map<AlertKey, Report> openByKey = byKey(open.stream());
        Map<AlertKey, Report> due = byKey(Stream.concat(
                holds.expired(now, own, openByKey.keySet(), hasOwnEvent).stream(),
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
        for (Report report : due.values()) {
            if (isTooEarlyToJudge(report, now)) {
                continue;
            }
            Report previous = openByKey.get(report.key());
            if (previous == null) {
                raised.add(report);
            } else if (report.severity().compareTo(previous.severity()) > 0) {
                cleared.put(report.key(), EndReason.ESCALATED);
                raised.add(report);
            }
        }
        return new Changes(cleared, raised);
    }

    /**
     * Returns true if the alert must not be raised yet, because this node has only just resumed observing the cluster.
     * A node that has just regained the quorum still sees problems that are about to disappear. Alerts without a hold
     * time are never held back.
     */
    private boolean isTooEarlyToJudge(Report report, ObservedProblems now) {
        boolean hasHold = AlertPolicy.of(report.problem().code()).hold() != AlertPolicy.Hold.NONE;
        return hasHold
                && now.nanos() - observesSinceNanos.getAsLong()
                        < now.notifyHold().toNanos();
    }

    /** Returns the most severe report for each key, ordered from the most to the least severe. */
    private static Map<AlertKey, Report> byKey(Stream<Report> reports) {
        Map<AlertKey, Report> byKey = new LinkedHashMap<>();
        reports.sorted(MOST_SEVERE_FIRST).forEach(each -> byKey.putIfAbsent(each.key(), each));
        return byKey;
    }

    private static Problem moreSevere(Problem one, Problem other) {
        return other.severity().compareTo(one.severity()) > 0 ? other : one;
    }

    /**
     * Removes the new reports that exceed the limit on open alerts from {@code due}, and returns one summary report for
     * them.
     */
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
                                rest.size() + " more problems are not alerted individually, such as "
                                        + worst.problem().displaySubject() + ": "
                                        + worst.problem().message(),
                                "see the status for the full list"),
                        now));
    }

    private Map<AlertKey, EndReason> ended(
            ObservedProblems now, Map<AlertKey, Problem> reported, Map<AlertKey, Report> open) {
        List<ProblemCode> codes =
                now.problems().stream().map(Problem::code).distinct().toList();
        boolean isWarm = now.nanos() - startNanos.getAsLong() >= warmUp.toNanos();
        Map<AlertKey, Long> absent = new HashMap<>();
        Map<AlertKey, EndReason> ended = new LinkedHashMap<>();
        for (Report alert : open.values()) {
            AlertKey key = alert.key();
            Problem rest = reported.get(key);
            boolean persists = rest == null ? mayBeHidden(alert, codes) : rest.severity() != Severity.INFO;
            if (persists) {
                continue;
            }
            long sinceNanos = absentSinceNanos.getOrDefault(key, now.nanos());
            absent.put(key, sinceNanos);
            if (isWarm && now.nanos() - sinceNanos >= settleTime(key, reported).toNanos()) {
                ended.put(
                        key,
                        rest == null
                                ? EndReason.ENDED
                                : EndReason.ofInformation(rest.code(), Mutes.hasClusterWindow(now.problems())));
            }
        }
        absentSinceNanos = absent;
        return ended;
    }

    private static boolean mayBeHidden(Report alert, List<ProblemCode> reported) {
        return reported.stream()
                .anyMatch(code -> AlertPolicy.hides(code, alert.problem().code()));
    }

    private static Duration settleTime(AlertKey key, Map<AlertKey, Problem> reported) {
        boolean isInCrashLoop = key.code() == ProblemCode.SERVICE_DOWN
                && reported.containsKey(new AlertKey(ProblemCode.SERVICE_CRASH_LOOP, key.subject()));
        return isInCrashLoop ? SETTLE_IN_CRASH_LOOP : SETTLE;
    }
}
