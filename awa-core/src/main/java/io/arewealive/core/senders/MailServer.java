package io.arewealive.core.senders;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.security.ClientTls;
import io.arewealive.core.security.InitException;
import io.arewealive.part.PartSettings;
import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.MimeMessage;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;

/**
 * A mail server and its credentials.
 *
 * @param user the user name; empty if no login is required
 * @param timeout the timeout for each response
 */
record MailServer(Session session, String user, String password, Duration timeout) {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final int RELAY_PORT = 25;
    private static final int SUBMISSION_PORT = 587;
    private static final int SUBMISSIONS_PORT = 465;

    /**
     * Reads the settings {@code url}, {@code user}, {@code password}, {@code starttls}, {@code trust} and
     * {@code timeout}.
     */
    static MailServer of(PartSettings settings, InstantSource clock) {
        var url = URI.create(settings.require("url"));
        boolean isTls = "smtps".equals(url.getScheme());
        if (!isTls && !"smtp".equals(url.getScheme())) {
            throw new IllegalArgumentException("the url must be smtps://HOST or smtp://HOST");
        }
        String user = settings.find("user").orElse("");
        if (user.isEmpty() == settings.find("password").isPresent()) {
            throw new IllegalArgumentException("user and password must be set together");
        }
        Duration timeout = settings.find("timeout").map(Units::duration).orElse(DEFAULT_TIMEOUT);
        var properties = new Properties();
        UrlHost host = UrlHost.of(url).orElseThrow(() -> new IllegalArgumentException("the url contains no host"));
        properties.setProperty("mail.smtp.host", host.name());
        properties.setProperty("mail.smtp.port", Integer.toString(port(host, isTls, !user.isEmpty())));
        properties.setProperty("mail.smtp.auth", Boolean.toString(!user.isEmpty()));
        properties.setProperty("mail.smtp.ssl.enable", Boolean.toString(isTls));
        properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        // Require STARTTLS for a login, so that the password is never sent in clear text, whatever the server offers.
        boolean usesStartTls =
                !isTls && (settings.find("starttls").map(Boolean::parseBoolean).orElse(false) || !user.isEmpty());
        properties.setProperty("mail.smtp.starttls.enable", Boolean.toString(usesStartTls));
        properties.setProperty("mail.smtp.starttls.required", Boolean.toString(usesStartTls));
        properties.setProperty("mail.smtp.connectiontimeout", Long.toString(timeout.toMillis()));
        // Deliver to the other recipients even if one is rejected.
        properties.setProperty("mail.smtp.sendpartial", "true");
        properties.setProperty("mail.smtp.timeout", Long.toString(timeout.toMillis()));
        settings.find("trust")
                .map(pem -> trusting(Path.of(pem), clock))
                .ifPresent(factory -> properties.put("mail.smtp.ssl.socketFactory", factory));
        return new MailServer(
                Session.getInstance(properties), user, settings.find("password").orElse(""), timeout);
    }

    private static int port(UrlHost host, boolean isTls, boolean hasUser) {
        if (host.port() > 0) {
            return host.port();
        }
        return isTls ? SUBMISSIONS_PORT : hasUser ? SUBMISSION_PORT : RELAY_PORT;
    }

    private static SSLSocketFactory trusting(Path pem, InstantSource clock) {
        try {
            return ClientTls.trustingSigned(pem, clock).getSocketFactory();
        } catch (InitException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    void send(MimeMessage message, List<Address> recipients) throws MessagingException {
        message.saveChanges();
        try (Transport transport = connect()) {
            transport.sendMessage(message, recipients.toArray(Address[]::new));
        }
    }

    Transport connect() throws MessagingException {
        Transport transport = new SmtpConnection(session);
        if (user.isEmpty()) {
            transport.connect();
        } else {
            transport.connect(user, password);
        }
        return transport;
    }
}
