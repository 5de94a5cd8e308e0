package io.arewealive.standalone.mail;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.base.values.UrlHost;
import io.arewealive.core.security.ClientTls;
import io.arewealive.core.security.InitException;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.part.PartSettings;
import io.arewealive.standalone.mail.MailDriver.Server;
import jakarta.mail.Address;
import jakarta.mail.Session;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Properties;
import javax.net.ssl.SSLSocketFactory;

/**
 * Creates drivers that send emails, from the settings {@code url}, {@code from}, {@code to}, {@code user}, {@code password}, {@code trust}
 * and {@code timeout}.
 */
public final class MailProvider implements DriverProvider {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final int RELAY_PORT = 25;
    private static final int SUBMISSION_PORT = 587;
    private static final int SUBMISSIONS_PORT = 465;

    @Override
    public String kind() {
        return "mail";
    }

    @Override
    public Driver create(PartSettings settings) {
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
        properties.setProperty("mail.transport.protocol", "smtp");
        UrlHost host = UrlHost.of(url).orElseThrow(() -> new IllegalArgumentException("the url contains no host"));
        properties.setProperty("mail.smtp.host", host.name());
        properties.setProperty("mail.smtp.port", Integer.toString(port(host, isTls, !user.isEmpty())));
        properties.setProperty("mail.smtp.auth", Boolean.toString(!user.isEmpty()));
        properties.setProperty("mail.smtp.ssl.enable", Boolean.toString(isTls));
        properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
        // never send a password in clear text, whatever the server offers
        properties.setProperty("mail.smtp.starttls.enable", Boolean.toString(!isTls && !user.isEmpty()));
        properties.setProperty("mail.smtp.starttls.required", Boolean.toString(!isTls && !user.isEmpty()));
        properties.setProperty("mail.smtp.connectiontimeout", Long.toString(timeout.toMillis()));
        properties.setProperty(
                "mail.smtp.sendpartial", "true"); // a rejected recipient does not prevent the delivery to others
        properties.setProperty("mail.smtp.timeout", Long.toString(timeout.toMillis()));
        settings.find("trust")
                .map(Path::of)
                .map(MailProvider::trusting)
                .ifPresent(factory -> properties.put("mail.smtp.ssl.socketFactory", factory));
        return new MailDriver(
                settings.name(),
                new Server(
                        Session.getInstance(properties),
                        user,
                        settings.find("password").orElse(""),
                        timeout),
                address(settings.require("from")),
                ListText.split(settings.require("to")).stream()
                        .map(MailProvider::address)
                        .toList());
    }

    private static int port(UrlHost host, boolean isTls, boolean hasUser) {
        if (host.port() > 0) {
            return host.port();
        }
        return isTls ? SUBMISSIONS_PORT : hasUser ? SUBMISSION_PORT : RELAY_PORT;
    }

    private static Address address(String text) {
        try {
            return new InternetAddress(text, true);
        } catch (AddressException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid email address: " + e.getMessage(), e);
        }
    }

    private static SSLSocketFactory trusting(Path pem) {
        try {
            return ClientTls.trustingSigned(pem, InstantSource.system()).getSocketFactory();
        } catch (InitException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
