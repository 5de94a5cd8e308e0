package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertTracker;
import io.arewealive.core.alerts.rules.ElapsedTime;
import io.arewealive.core.alerts.rules.EndReason;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The content of a notification, independent of the kind of receiver.
 *
 * @param headline a short label that contains no user-supplied text, such as {@code critical} or {@code resolved after
 *     2m 46s}
 * @param end when and why the alert was cleared
 */
record AlertMessage(
        String id,
        boolean isRaised,
        String cluster,
        String code,
        Severity severity,
        String subject,
        String message,
        String remedy,
        Instant since,
        String headline,
        Optional<Alert.End> end,
        Optional<Notice.Summary> summary) {

    static final String TEST = "test";

    /**
     * The age from which a cleared warning about a lost instance is described as "no longer reported" instead of
     * "resolved". Such a warning expires after ten minutes even if the instance is still missing, so "resolved" could
     * be wrong.
     */
    private static final Duration LOSS_EXPIRY = Duration.ofSeconds(590);

    /** The maximum number of alerts that the text of a summary lists. */
    private static final int MAX_LISTED = 10;

    static AlertMessage of(Notice notice, String cluster) {
        return notice instanceof Notice.Transition transition
                ? of(transition.alert(), cluster)
                : of((Notice.Summary) notice, cluster);
    }

    static AlertMessage of(Alert alert, String cluster) {
        Problem problem = alert.report().problem();

        return new AlertMessage(
                alert.id(),
                alert.isOpen(),
                cluster,
                problem.code().word(),
                problem.severity(),
                problem.subject(),
                problem.message(),
                problem.remedy(),
                alert.report().since(),
                alert.end().map(end -> headline(alert.report(), end)).orElse(Words.of(problem.severity())),
                alert.end(),
                Optional.empty());
    }

    private static String headline(Report report, Alert.End end) {
        Duration lasted = Duration.between(report.since(), end.time()).minus(AlertTracker.SETTLE);
        String after = " after " + ElapsedTime.format(lasted);
        ProblemCode code = report.problem().code();
        boolean isAboutThePast = code == ProblemCode.CLUSTER_OUTAGE || code == ProblemCode.SERVICE_RESTARTED;
        boolean hasExpired = report.key().code() == ProblemCode.NODE_OFFLINE
                && report.severity() == Severity.WARNING
                && lasted.compareTo(LOSS_EXPIRY) >= 0;
        return switch (end.reason()) {
            case ENDED -> (hasExpired ? "no longer reported" : "resolved") + (isAboutThePast ? "" : after);
            case MUTED -> "not resolved, but muted by maintenance or a known cause" + after;
            case PAUSED -> "not resolved, but the job was paused" + after;
            case REMOVED -> "closed" + after + ", because no instance has the job";
            case ESCALATED -> "replaced by a critical alert";
        };
    }

    private static AlertMessage of(Notice.Summary summary, String cluster) {
        long raised = summary.transitions().stream().filter(Alert::isOpen).count();
        String changes = summary.isComplete()
                ? raised + " raised and " + (summary.transitions().size() - raised) + " cleared"
                : "this list replaces all earlier alerts";
        Severity severity = summary.open().stream()
                .map(each -> each.report().severity())
                .max(Comparator.naturalOrder())
                .orElse(Severity.INFO);
        return new AlertMessage(
                summary.id(),
                !summary.open().isEmpty(),
                cluster,
                "summary",
                severity,
                "alerts",
                summary.open().size() + " open; " + changes,
                summary.open().isEmpty() ? "" : "see the status",
                summary.time(),
                summary.open().isEmpty() ? "no open alerts" : Words.of(severity),
                Optional.empty(),
                Optional.of(summary));
    }

    /** Creates a test message. It opens no alert at the receiver, so nothing has to be cleared afterward. */
    static AlertMessage test(String cluster, String receiver, String node, Instant now) {
        return new AlertMessage(
                "test-" + now.toEpochMilli(),
                false,
                cluster,
                TEST,
                Severity.INFO,
                "receiver " + receiver,
                node + " can deliver alerts to this receiver",
                "",
                now,
                "test",
                Optional.empty(),
                Optional.empty());
    }

    String state() {
        return isRaised ? "raised" : "cleared";
    }

    String finding() {
        boolean isOver = reason().equals(Optional.of(EndReason.ENDED));
        String shown = Problem.displaySubject(subject);
        return isOver ? shown + " (was: " + message + ")" : shown + ": " + message;
    }

    Optional<EndReason> reason() {
        return end.map(Alert.End::reason);
    }

    Optional<Instant> ended() {
        return end.map(Alert.End::time);
    }

    boolean hasRemedy() {
        return isRaised && summary.isEmpty();
    }

    AlertMessage asCleared() {
        return new AlertMessage(
                id, false, cluster, code, severity, subject, message, remedy, since, headline, end, summary);
    }

    /** Returns a copy of this summary in which each alert's message is replaced by its problem code. */
    AlertMessage withoutTexts() {
        Notice.Summary all = summary.orElseThrow();
        return of(
                new Notice.Summary(
                        all.id(),
                        all.time(),
                        withoutTexts(all.transitions()),
                        withoutTexts(all.open()),
                        all.isComplete()),
                cluster);
    }

    private static List<Alert> withoutTexts(List<Alert> alerts) {
        List<Alert> brief = new ArrayList<>();
        for (Alert alert : alerts) {
            Problem full = alert.report().problem();
            var problem = new Problem(
                    full.code(), full.severity(), full.subject(), full.code().word(), "");
            brief.add(new Alert(
                    alert.id(),
                    alert.number(),
                    new Report(problem, alert.report().since()),
                    alert.end()));
        }
        return brief;
    }

    /**
     * Returns the alerts to list in the text of a summary: first the open alerts, most severe first, and then the
     * cleared alerts.
     */
    List<AlertMessage> listed() {
        return summary.stream()
                .flatMap(each -> Stream.concat(
                        each.open().stream(), each.transitions().stream().filter(alert -> !alert.isOpen())))
                .map(each -> of(each, cluster))
                .sorted(Comparator.comparing(AlertMessage::isRaised)
                        .thenComparing(AlertMessage::severity)
                        .reversed())
                .limit(MAX_LISTED)
                .toList();
    }

    /** Returns text without line breaks and other control characters. */
    static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
    }
}
