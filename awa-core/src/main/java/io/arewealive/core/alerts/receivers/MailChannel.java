package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.core.senders.Mail;
import io.arewealive.core.senders.Mailer;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.internal.show.FailureText;
import io.arewealive.internal.show.Words;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends each message as an email to one recipient. The email that clears an alert is a reply to the email that raised
 * it.
 */
final class MailChannel implements ReceiverChannel {
    private static final int MAX_SUBJECT = 160;

    /**
     * How long to wait before retrying an address that the server has permanently rejected. Frequent attempts could get
     * the mail for the other recipients blocked.
     */
    private static final Duration UNKNOWN_ADDRESS_PAUSE = Duration.ofMinutes(10);

    private final String receiver;
    private final String recipient;
    private final boolean hasOtherRecipients;
    private final Mailer mailer;
    private final InstantSource clock;

    MailChannel(ReceiverSettings settings, String recipient, InstantSource clock) {
        this.receiver = settings.name();
        this.recipient = recipient;
        this.hasOtherRecipients = settings.recipients().size() > 1;
        this.mailer = settings.mailer(clock);
        this.clock = clock;
    }

    @Override
    public SendResult send(AlertMessage message) {
        return SummaryFallback.send(message, this::sendOnce);
    }

    private SendResult sendOnce(AlertMessage message) {
        var mail = new Mail(
                mailId(message, message.state()),
                message.reason().map(any -> mailId(message, "raised")),
                clock.instant(),
                subject(message),
                text(message));
        try {
            Mailer.Rejection rejection = mailer.sendTo(recipient, mail).orElse(null);
            if (rejection == null) {
                return SendResult.DELIVERED;
            }
            return SendResult.failed(rejection.message())
                    .withRetryAfter(rejection.isFinal() && hasOtherRecipients ? UNKNOWN_ADDRESS_PAUSE : Duration.ZERO);
        } catch (MessagingException e) {
            if (Mailer.isContentRejected(e)) {
                return new SendResult(SendResult.Status.REJECTED, FailureText.firstLine(e));
            }
            boolean isInterrupted = e.getCause() instanceof IOException && !Mailer.isConnectFailure(e);
            return new SendResult(
                    isInterrupted ? SendResult.Status.UNCONFIRMED : SendResult.Status.FAILED, FailureText.firstLine(e));
        }
    }

    @Override
    public SendResult connect() {
        try {
            mailer.connect();
            return SendResult.DELIVERED;
        } catch (MessagingException e) {
            return SendResult.failed(FailureText.firstLine(e));
        }
    }

    private String mailId(AlertMessage message, String state) {
        return "<" + token("awa." + message.id() + "." + state + "." + receiver) + "@" + token(message.cluster()) + ">";
    }

    private static String token(String text) {
        return text.replaceAll("[^A-Za-z0-9.-]", "_");
    }

    /**
     * Returns the subject line, shortened if necessary. Breaks up any {@code =?} sequence, because a mail client would
     * decode {@code =?…?=} as a MIME encoded word.
     */
    private static String subject(AlertMessage message) {
        String subject = AlertMessage.oneLine(
                        "AWA " + message.cluster() + ", " + message.headline() + ": " + message.finding())
                .replace("=?", "= ?");
        return subject.codePointCount(0, subject.length()) <= MAX_SUBJECT
                ? subject
                : subject.substring(0, subject.offsetByCodePoints(0, MAX_SUBJECT)) + "…";
    }

    private static String text(AlertMessage message) {
        List<String> lines = new ArrayList<>(List.of(message.headline() + ": " + message.finding(), ""));
        message.listed()
                .forEach(each -> lines.add("- " + each.headline() + ": " + AlertMessage.oneLine(each.finding())));
        if (message.isRaised()) {
            lines.add("Remedy:   " + message.remedy());
        }
        lines.add("Cluster:  " + message.cluster());
        lines.add("Code:     " + message.code());
        if (message.isRaised()) {
            lines.add("Severity: " + Words.of(message.severity()));
        }
        lines.add("Since:    " + message.since().truncatedTo(ChronoUnit.SECONDS));
        message.ended().ifPresent(time -> lines.add("Until:    " + time.truncatedTo(ChronoUnit.SECONDS)));
        lines.add("Id:       " + message.id());
        return String.join("\n", lines) + "\n";
    }
}
