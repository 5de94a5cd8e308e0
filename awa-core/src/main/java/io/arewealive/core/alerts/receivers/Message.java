package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.EndReason;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.show.Words;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The content of a message, for every kind of receiver.
 *
 * @param headline words of AWA alone, such as {@code critical} or {@code cleared}
 * @param reason why the alert was cleared
 */
record Message(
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
        Optional<EndReason> reason,
        Optional<Notice.Summary> summary) {

    /** How many alerts the text of a summary lists. */
    private static final int MAX_LISTED = 10;

    static Message of(Notice notice, String cluster) {
        return notice instanceof Notice.Transition transition
                ? of(transition.alert(), cluster)
                : of((Notice.Summary) notice, cluster);
    }

    static Message of(Alert alert, String cluster) {
        Problem problem = alert.report().problem();
        Optional<EndReason> reason = alert.end().map(Alert.End::reason);
        return new Message(
                alert.id(),
                alert.isOpen(),
                cluster,
                problem.code().word(),
                problem.severity(),
                problem.subject(),
                problem.message(),
                problem.remedy(),
                alert.report().since(),
                reason.map(EndReason::text).orElse(Words.of(problem.severity())),
                reason,
                Optional.empty());
    }

    private static Message of(Notice.Summary summary, String cluster) {
        long raised = summary.transitions().stream().filter(Alert::isOpen).count();
        String changes = summary.isComplete()
                ? raised + " raised and " + (summary.transitions().size() - raised) + " cleared"
                : "this list replaces all earlier alerts";
        Severity severity = summary.open().stream()
                .map(each -> each.report().severity())
                .max(Comparator.naturalOrder())
                .orElse(Severity.INFO);
        return new Message(
                summary.id(),
                !summary.open().isEmpty(),
                cluster,
                "summary",
                severity,
                "alerts",
                summary.open().size() + " open; " + changes,
                summary.open().isEmpty() ? "" : "see the status",
                summary.time(),
                summary.open().isEmpty() ? "cleared" : Words.of(severity),
                Optional.empty(),
                Optional.of(summary));
    }

    /** Returns a message that opens no alert, so that none has to be cleared. */
    static Message test(String cluster, String receiver, String node, Instant now) {
        return new Message(
                "test-" + now.toEpochMilli(),
                false,
                cluster,
                "test",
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
        return subject + ": " + message;
    }

    /** Returns the alerts that the text of a summary names: the most severe open ones, or else what has happened. */
    List<Message> listed() {
        return summary.stream()
                .flatMap(each -> each.open().isEmpty()
                        ? each.transitions().stream().filter(alert -> !alert.isOpen())
                        : each.open().stream())
                .map(each -> of(each, cluster))
                .sorted(Comparator.comparing(Message::severity).reversed())
                .limit(MAX_LISTED)
                .toList();
    }

    /** Returns text without line breaks and other control characters. */
    static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
    }
}
