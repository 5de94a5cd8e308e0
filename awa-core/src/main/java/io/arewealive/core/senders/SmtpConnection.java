package io.arewealive.core.senders;

import io.arewealive.core.security.OwnAddress;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * A connection to a mail server. It uses a greeting that strict relays accept, and ignores failures while it
 * disconnects.
 */
final class SmtpConnection extends SMTPTransport {

    private static final Pattern NOT_A_HOST_NAME = Pattern.compile("(?i)localhost\\d*\\..*|[\\d.]+|\\[.*");

    SmtpConnection(Session session) {
        super(session, new URLName("smtp", null, -1, null, null, null));
    }

    /**
     * Returns the name for the greeting. RFC 5321 requires a fully qualified name or an address literal, and containers
     * often have a short name. Some relays also refuse a name or address of loopback.
     */
    @Override
    public synchronized String getLocalHost() {
        String name = Objects.requireNonNullElse(super.getLocalHost(), "localhost");
        if (name.contains(".") && !NOT_A_HOST_NAME.matcher(name).matches()) {
            return name;
        }
        String address = OwnAddress.choose(List.of()).text();
        if (address.startsWith("127.")) {
            return "localhost"; // the mail server is on this machine, which has no other address
        }
        return (address.contains(":") ? "[IPv6:" : "[") + address + "]";
    }

    @Override
    public synchronized void close() {
        try {
            super.close();
        } catch (MessagingException e) {
            // Ignore a failed QUIT. The socket is closed anyway, and reporting the failure would resend an email that
            // the server has accepted.
        }
    }
}
