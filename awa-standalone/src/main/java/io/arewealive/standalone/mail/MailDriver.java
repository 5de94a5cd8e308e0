package io.arewealive.standalone.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.failover.Driver;
import io.arewealive.failover.Takeover;
import jakarta.mail.Address;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;

/**
 * Sends an email when this node becomes leader. There is one email per change, since a new leader implies the end of the previous one. If
 * it is uncertain whether an email was accepted, it is sent again with the same message id, so that mail programs can recognize the
 * duplicate.
 */
final class MailDriver implements Driver {

    private static final int PERMANENT_FAILURE = 500;

    private final String name;
    private final Server server;
    private final Address from;
    private final List<Address> to;
    /** The last email if only some recipients have received it; empty if all have. */
    private Optional<PartialDelivery> partial = Optional.empty();

    /**
     * An email that not all recipients have received.
     *
     * @param left the recipients that may still receive it
     * @param refusals the server's responses for recipients that it rejected permanently
     */
    private record PartialDelivery(Takeover takeover, List<Address> left, List<String> refusals) {

        PartialDelivery {
            left = List.copyOf(left);
            refusals = List.copyOf(refusals);
        }
    }

    /** @param name the name of the driver */
    MailDriver(String name, Server server, Address from, List<Address> to) {
        this.name = name;
        this.server = server;
        this.from = from;
        this.to = List.copyOf(to);
    }

    /**
     * The mail server.
     *
     * @param session the connection settings
     * @param user the user name; empty if no login is required
     * @param timeout the timeout for each response
     */
    record Server(Session session, String user, String password, Duration timeout) {}

    @Override
    public boolean isNotification() {
        return true;
    }

    @Override
    public Duration timeout() {
        return server.timeout();
    }

    /**
     * Sends the email to each recipient once. Recipients that the server rejects are reported in the status, and do not prevent the
     * delivery to others.
     */
    @Override
    public void start(Takeover takeover) throws MessagingException {
        PartialDelivery before = partial.filter(each -> each.takeover().equals(takeover))
                .orElseGet(() -> new PartialDelivery(takeover, to, List.of()));
        List<String> permanentFailures = new ArrayList<>(before.refusals());
        List<String> temporaryFailures = new ArrayList<>();
        List<Address> left = before.left();
        if (!left.isEmpty()) {
            try {
                send(takeover, left);
                left = List.of();
            } catch (SendFailedException e) {
                List<SMTPAddressFailedException> refused = refused(e);
                if (refused.isEmpty()) {
                    throw new MessagingException(answers(e), e);
                }
                refused.forEach(
                        each -> (each.getReturnCode() < PERMANENT_FAILURE ? temporaryFailures : permanentFailures)
                                .add(refusal(each)));
                left = refused.stream()
                        .filter(each -> each.getReturnCode() < PERMANENT_FAILURE)
                        .<Address>map(SMTPAddressFailedException::getAddress)
                        .toList();
            }
        }
        boolean isDone = permanentFailures.isEmpty() && temporaryFailures.isEmpty();
        partial = isDone ? Optional.empty() : Optional.of(new PartialDelivery(takeover, left, permanentFailures));
        if (!isDone) {
            permanentFailures.addAll(temporaryFailures);
            throw new MessagingException("the mail server rejected " + String.join("; ", permanentFailures));
        }
    }

    private void send(Takeover takeover, List<Address> recipients) throws MessagingException {
        MimeMessage mail = mail(takeover);
        mail.saveChanges();
        try (Transport transport = server.session().getTransport()) {
            if (server.user().isEmpty()) {
                transport.connect();
            } else {
                transport.connect(server.user(), server.password());
            }
            transport.sendMessage(mail, recipients.toArray(Address[]::new));
        }
    }

    private static List<SMTPAddressFailedException> refused(MessagingException failure) {
        return chain(failure)
                .filter(SMTPAddressFailedException.class::isInstance)
                .map(SMTPAddressFailedException.class::cast)
                .toList();
    }

    private static String refusal(SMTPAddressFailedException failure) {
        return failure.getAddress() + ": "
                + String.valueOf(failure.getMessage()).strip();
    }

    /** Returns the responses of the server: the message of the exception itself is only "Invalid Addresses". */
    private static String answers(MessagingException failure) {
        return chain(failure)
                .map(each -> String.valueOf(each.getMessage()).strip())
                .distinct()
                .collect(Collectors.joining(": "));
    }

    private static Stream<Exception> chain(MessagingException failure) {
        return Stream.iterate(
                (Exception) failure,
                Objects::nonNull,
                each -> each instanceof MessagingException more ? more.getNextException() : null);
    }

    @Override
    public void stop(Takeover takeover) {
        // the next leader sends an email
    }

    private MimeMessage mail(Takeover takeover) throws MessagingException {
        String id = "<awa." + takeover.leadership() + "." + takeover.token() + "." + name + "@" + takeover.node() + ">";
        var mail = new MimeMessage(server.session()) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", id);
            }
        };
        mail.setFrom(from);
        mail.setRecipients(RecipientType.TO, to.toArray(Address[]::new));
        mail.setSentDate(Date.from(takeover.since()));
        mail.setHeader("Auto-Submitted", "auto-generated"); // suppresses automatic replies
        mail.setSubject(subject(takeover), UTF_8.name());
        mail.setText(text(takeover), UTF_8.name());
        return mail;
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
