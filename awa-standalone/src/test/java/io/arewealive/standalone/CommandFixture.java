package io.arewealive.standalone;

import io.arewealive.core.settings.sources.Sources;
import io.arewealive.internal.text.Screen;
import io.arewealive.standalone.cli.Output;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Terminal;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Runs commands with a fake server and a fake terminal. */
public final class CommandFixture {

    public final FakeServers servers = new FakeServers();

    private final Path home;
    private final Map<String, String> environment = new TreeMap<>();
    private boolean isTerminal;
    private String input = "";

    public CommandFixture(Path home) {
        this.home = home;
    }

    /** The exit code and the output of a command. */
    record Run(int code, String out, String err) {}

    public CommandFixture onTerminal(String input) {
        isTerminal = true;
        this.input = input;
        return this;
    }

    CommandFixture variable(String name, String value) {
        environment.put(name, value);
        return this;
    }

    Run run(String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = Main.commands(shell(out, err), arguments).execute(arguments);
        return new Run(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    public Shell shell(OutputStream out, OutputStream err) {
        var terminal = new Terminal(
                isTerminal,
                isTerminal,
                environment.containsKey("NO_COLOR"),
                new BufferedReader(new StringReader(input)),
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                () -> new Screen(24, 80));
        return new Shell(
                new Output(out, StandardCharsets.UTF_8),
                new Output(err, StandardCharsets.UTF_8),
                terminal,
                servers,
                () -> new Sources(Map.of(), environment, home, home.resolve("etc"), () -> "build-7"));
    }
}
