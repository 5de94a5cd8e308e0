package io.arewealive.core.settings.keys;

import io.arewealive.core.settings.types.ValueTypes;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The settings of hooks. In the code, a hook is called a driver. */
public final class DriverKeys {

    public static final String DRIVERS = "awa.hooks.";
    static final KeySpec<String> KIND = KeySpec.of(
            DRIVERS + "NAME.kind",
            ValueTypes.word(
                    "script, webhook, log, in the launcher also mail and clustd, or one provided by another library"),
            "Type of the hook NAME. A hook is called when this node becomes the leader and when it"
                    + " loses leadership.");
    static final KeySpec<String> LEADERSHIP = KeySpec.of(
                    DRIVERS + "NAME.leadership", ValueTypes.name(), "Leadership that the hook NAME follows.")
            .documentedDefault("master");
    static final KeySpec<String> START = KeySpec.of(
            DRIVERS + "NAME.start",
            ValueTypes.SHELL_COMMAND,
            "Command that a script hook runs when this node becomes the leader.");
    static final KeySpec<String> STOP = KeySpec.of(
            DRIVERS + "NAME.stop",
            ValueTypes.SHELL_COMMAND,
            "Command that a script hook runs when this node loses leadership, and at startup if this"
                    + " node is not the leader.");
    static final KeySpec<Path> SHELL = KeySpec.of(
                    DRIVERS + "NAME.shell",
                    ValueTypes.path("a shell"),
                    "Shell that runs the commands of a script hook.")
            .documentedDefault("/bin/sh");
    static final KeySpec<Path> DIRECTORY = KeySpec.of(
                    DRIVERS + "NAME.directory", ValueTypes.path("a directory"), "Working directory of a script hook.")
            .documentedDefault("the working directory of this process");
    static final KeySpec<List<String>> ENVIRONMENT = KeySpec.of(
            DRIVERS + "NAME.environment",
            ValueTypes.listOf(ValueTypes.text("VARIABLE=VALUE")),
            "Additional environment variables for the commands of a script hook.");
    static final KeySpec<Duration> TIMEOUT = KeySpec.of(
                    DRIVERS + "NAME.timeout",
                    ValueTypes.duration("1s", "1h"),
                    "Timeout for each start or stop call of the hook NAME.")
            .documentedDefault("10s");
    static final KeySpec<URI> URL = KeySpec.of(
                    DRIVERS + "NAME.url",
                    ValueTypes.url(),
                    "Target URL of a webhook hook, or the mail server of a mail hook (smtps://HOST or"
                            + " smtp://HOST).")
            .asSecret();
    static final KeySpec<String> FROM = ofLauncher(
            KeySpec.of(DRIVERS + "NAME.from", ValueTypes.word("a mail address"), "Sender address of a mail hook."));
    static final KeySpec<List<String>> TO =
            ofLauncher(KeySpec.of(DRIVERS + "NAME.to", ValueTypes.mailAddresses(), "Recipients of a mail hook."));
    static final KeySpec<String> USER = ofLauncher(KeySpec.of(
            DRIVERS + "NAME.user",
            ValueTypes.word("a user of the server"),
            "User name with which a mail hook logs in to the mail server."));
    static final KeySpec<String> PASSWORD = ofLauncher(KeySpec.of(
                    DRIVERS + "NAME.password",
                    ValueTypes.text("a password"),
                    "Password of NAME.user, or another credential of the hook.")
            .asSecret());
    static final KeySpec<Path> TRUST = ofLauncher(KeySpec.of(
                    DRIVERS + "NAME.trust",
                    ValueTypes.path("a PEM file"),
                    "Trusted certificate for a mail hook: the mail server's certificate, or the CA"
                            + " certificate that signed it.")
            .documentedDefault("the certificates that Java trusts"));

    static final KeySpec<Path> FILE = ofLauncher(KeySpec.of(
            DRIVERS + "NAME.file",
            ValueTypes.path("a file"),
            "Path to the config.yml file of clustd's shell driver. A clustd hook runs the script that"
                    + " this file specifies."));

    static final KeySpec<List<String>> SETTINGS = KeySpec.of(
                    DRIVERS + "NAME.settings",
                    ValueTypes.listOf(ValueTypes.text("NAME=VALUE")),
                    "Additional settings for a hook provided by another library.")
            .asSecret();

    private DriverKeys() {}

    private static <T> KeySpec<T> ofLauncher(KeySpec<T> key) {
        return key.forModule("awa-standalone");
    }

    static List<KeySpec<?>> all() {
        return List.of(
                KIND,
                LEADERSHIP,
                START,
                STOP,
                SHELL,
                DIRECTORY,
                ENVIRONMENT,
                TIMEOUT,
                URL,
                FROM,
                TO,
                USER,
                PASSWORD,
                TRUST,
                FILE,
                SETTINGS);
    }
}
