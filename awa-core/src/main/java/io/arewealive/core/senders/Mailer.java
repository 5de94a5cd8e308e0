package io.arewealive.core.senders;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.part.PartSettings;
import jakarta.mail.Address;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.util.MailConnectException;

/** Sends emails to fixed recipients. Needs the optional dependency Angus Mail. Thread-safe. */
public final class Mailer {
    private static final int PERMANENT_FAILURE = 500;
    private static final Set<Integer> LOGIN_FAILURES = Set.of(530, 534, 535, 538);
    private static final String END_OF_BODY = ".";

    private final MailServer server;
    private final Address from;
    private final List<Address> to;

    /** The state of the last email, if only some recipients have received it. */
    private Optional<PartialDelivery> partial = Optional.empty();

    /**
     * An email that not all recipients have received.
     *
     * @param left the recipients that may still receive it
     * @param refusals the server's responses for recipients that it rejected permanently
     */
    private record PartialDelivery(String id, List<Address> left, List<String> refusals) {}

    /**
     * The server has rejected some recipients, and accepted the email for the others.
     *
     * @param isFinal whether all these rejections are permanent
     */
    public record Rejection(String message, boolean isFinal) {}

    /**
     * Reads the settings of the server, and {@code from}.
     *
     * @throws IllegalArgumentException if a setting or an address is missing or invalid
     */
    public Mailer(PartSettings settings, List<String> recipients, InstantSource clock) {
        this.server = MailServer.of(settings, clock);
        this.from = address("from", settings.require("from"));
        this.to = recipients.stream().map(text -> address("to", text)).toList();
    }

    private static Address address(String setting, String text) {
        try {
            return new InternetAddress(text, true);
        } catch (AddressException e) {
            throw new InvalidAddressException(setting, text, e);
        }
    }

    /** Returns the time limit for each response of the server. */
    public Duration timeout() {
        return server.timeout();
    }

    /**
     * Sends an email, and returns the rejected recipients, if any. A retry of a partly delivered email goes only to the
     * recipients that were rejected temporarily.
     */
    public Optional<Rejection> send(Mail mail) throws MessagingException {
        return send(mail, to);
    }

    /** Sends an email to one of the recipients. Its header still names all of them. */
    public Optional<Rejection> sendTo(String recipient, Mail mail) throws MessagingException {
        return send(mail, List.of(address("to", recipient)));
    }

    public static boolean isConnectFailure(MessagingException failure) {
        return failure instanceof MailConnectException;
    }

    /**
     * Returns true if the server has read the body and rejected it permanently. A refused login, sender or recipient
     * does not count.
     */
    public static boolean isContentRejected(MessagingException failure) {
        return chain(failure)
                .anyMatch(each -> each instanceof SMTPSendFailedException reply
                        && END_OF_BODY.equals(reply.getCommand())
                        && reply.getReturnCode() >= PERMANENT_FAILURE
                        && !LOGIN_FAILURES.contains(reply.getReturnCode()));
    }

    /** Connects to the server without sending anything. */
    public void connect() throws MessagingException {
        server.connect().close();
    }

    private synchronized Optional<Rejection> send(Mail mail, List<Address> recipients) throws MessagingException {
        PartialDelivery before = partial.filter(each -> each.id().equals(mail.id()))
                .orElseGet(() -> new PartialDelivery(mail.id(), recipients, List.of()));
        List<String> permanent = new ArrayList<>(before.refusals());
        List<String> temporary = new ArrayList<>();
        List<Address> left = new ArrayList<>();
        for (SMTPAddressFailedException refusal : transfer(mail, before.left())) {
            String text = refusal.getAddress() + ": " + messageOf(refusal);
            if (refusal.getReturnCode() < PERMANENT_FAILURE) {
                temporary.add(text);
                left.add(refusal.getAddress());
            } else {
                permanent.add(text);
            }
        }
        if (permanent.isEmpty() && temporary.isEmpty()) {
            partial = Optional.empty();
            return Optional.empty();
        }
        boolean isReceived = permanent.size() + left.size() < recipients.size();
        partial = isReceived ? Optional.of(new PartialDelivery(mail.id(), left, permanent)) : Optional.empty();
        String all = Stream.concat(permanent.stream(), temporary.stream()).collect(Collectors.joining("; "));
        return Optional.of(new Rejection("the mail server rejected " + all, left.isEmpty()));
    }

    /**
     * Sends the email, and returns the rejections of individual recipients. Throws an exception for any other failure.
     */
    private List<SMTPAddressFailedException> transfer(Mail mail, List<Address> recipients) throws MessagingException {
        try {
            if (!recipients.isEmpty()) {
                server.send(message(mail), recipients);
            }
            return List.of();
        } catch (SendFailedException e) {
            List<SMTPAddressFailedException> refused = chain(e).filter(SMTPAddressFailedException.class::isInstance)
                    .map(SMTPAddressFailedException.class::cast)
                    .toList();
            // Throw unless each recipient has either received the email or was rejected individually. For example, the
            // server may reject one recipient, and then reject the message itself for all the others.
            int accepted = e.getValidSentAddresses() == null ? 0 : e.getValidSentAddresses().length;
            if (refused.isEmpty() || accepted + refused.size() < recipients.size()) {
                // Include the chained messages, because the exception's own message is only "Invalid Addresses".
                throw new MessagingException(
                        chain(e).map(Mailer::messageOf).distinct().collect(Collectors.joining(": ")), e);
            }
            return refused;
        }
    }

    private static String messageOf(Exception failure) {
        return String.valueOf(failure.getMessage()).strip();
    }

    private static Stream<Exception> chain(MessagingException failure) {
        return Stream.iterate(
                (Exception) failure,
                Objects::nonNull,
                each -> each instanceof MessagingException more ? more.getNextException() : null);
    }

    private MimeMessage message(Mail mail) throws MessagingException {
        var message = new MimeMessage(server.session()) {
            @Override
            protected void updateMessageID() throws MessagingException {
                setHeader("Message-ID", mail.id());
            }
        };
        message.setFrom(from);
        message.setRecipients(RecipientType.TO, to.toArray(Address[]::new));
        message.setSentDate(Date.from(mail.date()));
        message.setHeader("Auto-Submitted", "auto-generated"); // suppresses automatic replies
        if (mail.inReplyTo().isPresent()) {
            message.setHeader("In-Reply-To", mail.inReplyTo().get());
        }
        message.setSubject(mail.subject(), UTF_8.name());
        message.setText(mail.text(), UTF_8.name());
        return message;
    }
}
