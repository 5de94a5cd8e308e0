package io.arewealive.standalone.mail;

import io.arewealive.core.senders.Mail;
import io.arewealive.core.senders.Mailer;
import io.arewealive.failover.Driver;
import io.arewealive.failover.Takeover;
import jakarta.mail.MessagingException;
import java.time.Duration;
import java.util.Optional;

/**
 * Sends an email when this node becomes leader. The previous leader sends no email, because the new leader's email
 * implies that the previous leader has stepped down.
 *
 * <p>If it is uncertain whether the mail server accepted an email, the email is sent again with the same message id, so
 * that mail programs can recognize the duplicate.
 */
final class MailDriver implements Driver {

    private final String name;
    private final Mailer mailer;

    MailDriver(String name, Mailer mailer) {
        this.name = name;
        this.mailer = mailer;
    }

    @Override
    public boolean isNotification() {
        return true;
    }

    @Override
    public Duration timeout() {
        return mailer.timeout();
    }

    /**
     * Sends the email. If the mail server rejects some recipients, the other recipients still get the email, and the
     * rejection is reported in the status.
     */
    @Override
    public void start(Takeover takeover) throws MessagingException {
        String id = "<awa." + takeover.leadership() + "." + takeover.token() + "." + name + "@" + takeover.node() + ">";
        Optional<Mailer.Rejection> rejection =
                mailer.send(new Mail(id, Optional.empty(), takeover.since(), subject(takeover), text(takeover)));
        if (rejection.isPresent()) {
            throw new MessagingException(rejection.get().message());
        }
    }

    @Override
    public void stop(Takeover takeover) {
        // Nothing to do: the next leader sends an email.
    }

    private static String subject(Takeover takeover) {
        return "AWA: " + takeover.node() + " leads " + takeover.leadership()
                + takeover.before().map(before -> ", after " + before).orElse("");
    }

    private static String text(Takeover takeover) {
        return String.join(
                "\n",
                takeover.node() + " leads " + takeover.leadership() + " since " + takeover.since() + ", with token "
                        + takeover.token() + ".",
                "Previous leader: " + takeover.before().orElse("none"),
                "Reasons: " + String.join("; ", takeover.reasons()),
                "",
                "Run awa leadership show " + takeover.leadership() + " for details.",
                "");
    }
}
