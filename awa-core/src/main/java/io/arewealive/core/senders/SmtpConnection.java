package io.arewealive.core.senders;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Objects;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/**
 * A connection to a mail server. It uses a greeting that strict relays accept, and ignores failures while it
 * disconnects.
 */
final class SmtpConnection extends SMTPTransport {

    SmtpConnection(Session session) {
        super(session, new URLName("smtp", null, -1, null, null, null));
    }

    /**
     * Returns the name for the greeting. RFC 5321 requires a fully qualified name or an address literal, and containers
     * often have a short name.
     */
    @Override
    public synchronized String getLocalHost() {
        String name = Objects.requireNonNullElse(super.getLocalHost(), "localhost");
        if (name.contains(".")) {
            return name;
        }
        InetAddress address = addressOf(name);
        String withoutScope = address.getHostAddress().replaceFirst("%.*", "");
        return (address instanceof Inet6Address ? "[IPv6:" : "[") + withoutScope + "]";
    }

    private static InetAddress addressOf(String name) {
        try {
            return InetAddress.getByName(name);
        } catch (UnknownHostException e) {
            return InetAddress.getLoopbackAddress();
        }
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
