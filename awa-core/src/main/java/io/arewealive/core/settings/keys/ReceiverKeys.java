package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import io.arewealive.status.Severity;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The settings of the receivers of alerts. */
public final class ReceiverKeys {

    /** How a receiver gets its alerts. */
    public enum Kind {
        WEBHOOK,
        MAIL
    }

    public static final String RECEIVERS = "awa.receivers.";
    static final KeySpec<Kind> KIND =
            KeySpec.of(RECEIVERS + "NAME.kind", ValueTypes.choice(Kind.class), "How the receiver NAME gets alerts.");
    static final KeySpec<URI> URL = KeySpec.of(
                    RECEIVERS + "NAME.url",
                    ValueTypes.url(),
                    "URL of a webhook, or the mail server: smtps://HOST or smtp://HOST.")
            .asSecret();
    static final KeySpec<Severity> SEVERITY = KeySpec.of(
                    RECEIVERS + "NAME.severity",
                    ValueTypes.choiceOf(List.of(Severity.WARNING, Severity.CRITICAL)),
                    "Lowest severity of the alerts that the receiver NAME gets.")
            .documentedDefault("warning");
    static final KeySpec<String> FROM =
            KeySpec.of(RECEIVERS + "NAME.from", ValueTypes.word("a mail address"), "Sender address of the mails.");
    static final KeySpec<List<String>> TO =
            KeySpec.of(RECEIVERS + "NAME.to", ValueTypes.mailAddresses(), "Recipients of the mails.");
    static final KeySpec<String> USER = KeySpec.of(
            RECEIVERS + "NAME.user", ValueTypes.word("a user of the server"), "User name at the mail server.");
    static final KeySpec<String> PASSWORD = KeySpec.of(
                    RECEIVERS + "NAME.password", ValueTypes.text("a password"), "Password of NAME.user.")
            .asSecret();
    static final KeySpec<Path> TRUST = KeySpec.of(
                    RECEIVERS + "NAME.trust",
                    ValueTypes.path("a PEM file"),
                    "Certificate of the mail server, or of the authority that signed it.")
            .documentedDefault("the certificates that Java trusts");
    static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    RECEIVERS + "NAME.timeout",
                    ValueTypes.duration("1s", "1m"),
                    "Time limit for each response of the mail server.")
            .documentedDefault("10s");

    private ReceiverKeys() {}

    static List<KeySpec<?>> all() {
        return List.of(KIND, URL, SEVERITY, FROM, TO, USER, PASSWORD, TRUST, TIMEOUT);
    }
}
