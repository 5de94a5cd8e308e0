package io.arewealive.standalone;

import io.arewealive.core.settings.sources.Sources;
import io.arewealive.internal.text.Screen;
import io.arewealive.standalone.cli.Output;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Terminal;
import io.arewealive.standalone.control.JmxServers;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.IterativePollInterval;

/**
 * Runs commands that query a running server, or write through it, in this JVM. Starting a process takes ten times as long as the command
 * itself, and tests that wait for something run many of them. The tests of the launcher script, of the documentation and of the server run
 * commands as processes.
 */
public final class QuickCommands {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);
    private static final Set<String> SUPPORTED = Set.of(
            "status",
            "node",
            "kv",
            "member",
            "maintenance",
            "config",
            "changes",
            "events",
            "history",
            "log",
            "master",
            "leadership",
            "lock",
            "schedule",
            "exec",
            "package",
            "rehearse",
            "services",
            "instances",
            "action",
            "command",
            "check",
            "local-check");

    // Pauses between polls grow, because each command takes processor time that the servers need.
    static {
        Awaitility.setDefaultPollInterval(IterativePollInterval.iterative(
                pause -> pause.compareTo(LONGEST_PAUSE) < 0
                        ? pause.multipliedBy(3).dividedBy(2)
                        : LONGEST_PAUSE,
                FIRST_PAUSE));
    }

    private QuickCommands() {}

    /** The exit code and the output of a command. */
    public record Result(int code, String out, String err) {}

    /** Whether this class can run the command. */
    public static boolean include(String... arguments) {
        return arguments.length > 0 && SUPPORTED.contains(arguments[0]);
    }

    /** Runs a command with this current directory and an empty environment. */
    public static Result run(Path directory, String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var terminal = new Terminal(
                false,
                false,
                true,
                new BufferedReader(new InputStreamReader(InputStream.nullInputStream(), StandardCharsets.UTF_8)),
                InputStream.nullInputStream(),
                () -> Screen.SCROLLING);
        var shell = new Shell(
                new Output(out, StandardCharsets.UTF_8),
                new Output(err, StandardCharsets.UTF_8),
                terminal,
                new JmxServers(Caller.name(System.getProperty("user.name", ""), System.getenv())),
                () -> new Sources(Map.of(), Map.of(), directory, Path.of("/etc/awa"), () -> "localhost"));
        int code = Main.commands(shell, arguments).execute(arguments);
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
