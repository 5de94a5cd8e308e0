package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import io.arewealive.status.Severity;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The settings of alert receivers. */
public final class ReceiverKeys {

    /** How alerts are delivered to a receiver. */
    public enum Kind {
        WEBHOOK,
        MAIL,
        HEARTBEAT
    }

    /** The format of a webhook's request body. */
    public enum Format {
        AWA,
        SLACK,
        MATTERMOST,
        TEAMS,
        GOOGLE_CHAT,
        DISCORD,
        PAGERDUTY
    }

    public static final String RECEIVERS = "awa.receivers.";
    static final KeySpec<Kind> KIND = KeySpec.of(
            RECEIVERS + "NAME.kind", ValueTypes.choice(Kind.class), "How alerts are delivered to the receiver NAME.");
    static final KeySpec<URI> URL = KeySpec.of(
                    RECEIVERS + "NAME.url",
                    ValueTypes.url(),
                    "URL of a webhook or heartbeat, or the mail server: smtps://HOST or smtp://HOST.")
            .asSecret();
    static final KeySpec<Severity> SEVERITY = KeySpec.of(
                    RECEIVERS + "NAME.severity",
                    ValueTypes.choiceOf(List.of(Severity.WARNING, Severity.CRITICAL)),
                    "Minimum severity of the alerts that are sent to the receiver NAME.")
            .documentedDefault("warning");
    static final KeySpec<String> FROM =
            KeySpec.of(RECEIVERS + "NAME.from", ValueTypes.word("a mail address"), "Sender address of alert emails.");
    static final KeySpec<List<String>> TO =
            KeySpec.of(RECEIVERS + "NAME.to", ValueTypes.mailAddresses(), "Recipients of alert emails.");
    static final KeySpec<String> USER = KeySpec.of(
            RECEIVERS + "NAME.user",
            ValueTypes.word("a user of the server"),
            "User name for the mail server, or for HTTP Basic authentication.");
    static final KeySpec<String> PASSWORD = KeySpec.of(
                    RECEIVERS + "NAME.password", ValueTypes.text("a password"), "Password of NAME.user.")
            .asSecret();
    static final KeySpec<Path> TRUST = KeySpec.of(
                    RECEIVERS + "NAME.trust",
                    ValueTypes.path("a PEM file"),
                    "Trusted certificate: the server's certificate, or the CA certificate that signed it.")
            .documentedDefault("the certificates that Java trusts");
    static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    RECEIVERS + "NAME.timeout",
                    ValueTypes.duration("1s", "1m"),
                    "Timeout for each response from the server.")
            .documentedDefault("10s for mail, otherwise 12s");
    static final KeySpec<Format> FORMAT = KeySpec.of(
                    RECEIVERS + "NAME.format",
                    ValueTypes.choice(Format.class),
                    "Message format of a webhook, named after the service that receives the messages.")
            .documentedDefault("awa");
    static final KeySpec<String> ROUTING_KEY = KeySpec.of(
                    RECEIVERS + "NAME.routing-key",
                    ValueTypes.word("an integration key"),
                    "PagerDuty integration key, for the format pagerduty.")
            .asSecret();
    static final KeySpec<String> AUTHORIZATION = KeySpec.of(
                    RECEIVERS + "NAME.authorization",
                    ValueTypes.text("a header value, such as Bearer TOKEN"),
                    "Authorization header of a webhook or heartbeat.")
            .asSecret();
    static final KeySpec<String> PROXY = KeySpec.of(
                    RECEIVERS + "NAME.proxy",
                    ValueTypes.word("HOST:PORT or http://HOST:PORT"),
                    "HTTP proxy for a webhook or heartbeat.")
            .documentedDefault("the proxy settings of Java")
            .asSecret();
    static final KeySpec<Boolean> STARTTLS = KeySpec.of(
                    RECEIVERS + "NAME.starttls",
                    ValueTypes.flag(),
                    "Whether mail sent to smtp://HOST requires STARTTLS even if no user is configured.")
            .documentedDefault("false");

    private ReceiverKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(
                KIND,
                URL,
                SEVERITY,
                FROM,
                TO,
                USER,
                PASSWORD,
                TRUST,
                TIMEOUT,
                FORMAT,
                ROUTING_KEY,
                AUTHORIZATION,
                PROXY,
                STARTTLS);
    }
}
