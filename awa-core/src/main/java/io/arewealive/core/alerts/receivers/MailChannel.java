package io.arewealive.core.alerts.receivers;

import io.arewealive.core.alerts.Receiver;
import io.arewealive.core.senders.Mail;
import io.arewealive.core.senders.Mailer;
import io.arewealive.core.settings.ReceiverSettings;
import io.arewealive.show.FailureText;
import io.arewealive.show.Words;
import jakarta.mail.MessagingException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sends each message as an email. The end of an alert is a reply to its beginning. */
final class MailChannel implements Channel {
    private static final int MAX_SUBJECT = 160;

    private final String receiver;
    private final Mailer mailer;
    private final InstantSource clock;

    MailChannel(ReceiverSettings settings, InstantSource clock) {
        this.receiver = settings.name();
        this.mailer = settings.mailer(clock);
        this.clock = clock;
    }

    @Override
    public Receiver.Result send(Message message) {
        var mail = new Mail(
                mailId(message, message.state()),
                message.reason().map(any -> mailId(message, "raised")),
                clock.instant(),
                subject(message),
                text(message));
        try {
            Optional<Mailer.Rejection> rejection = mailer.send(mail);
            return new Receiver.Result(
                    rejection.map(Mailer.Rejection::isFinal).orElse(true), rejection.map(Mailer.Rejection::message));
        } catch (MessagingException e) {
            return new Receiver.Result(false, Optional.of(FailureText.firstLine(e)));
        }
    }

    private String mailId(Message message, String state) {
        return "<" + token("awa." + message.id() + "." + state + "." + receiver) + "@" + token(message.cluster()) + ">";
    }

    private static String token(String text) {
        return text.replaceAll("[^A-Za-z0-9.-]", "_");
    }

    /** A mail program would decode {@code =?…?=} as an encoded word. */
    private static String subject(Message message) {
        String subject = Message.oneLine(
                        "AWA " + message.cluster() + ", " + message.headline() + ": " + message.finding())
                .replace("=?", "= ?");
        return subject.codePointCount(0, subject.length()) <= MAX_SUBJECT
                ? subject
                : subject.substring(0, subject.offsetByCodePoints(0, MAX_SUBJECT)) + "…";
    }

    private static String text(Message message) {
        List<String> lines = new ArrayList<>(List.of(message.headline() + ": " + message.finding(), ""));
        message.listed().forEach(each -> lines.add("- " + each.headline() + ": " + Message.oneLine(each.finding())));
        if (message.isRaised()) {
            lines.add("Remedy:   " + message.remedy());
        }
        lines.add("Cluster:  " + message.cluster());
        lines.add("Code:     " + message.code());
        lines.add("Severity: " + Words.of(message.severity()));
        lines.add("Since:    " + message.since());
        lines.add("Id:       " + message.id());
        return String.join("\n", lines) + "\n";
    }
}
