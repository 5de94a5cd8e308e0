package io.arewealive.core.failover.hook;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.core.process.ScriptForm;
import io.arewealive.core.process.ShellText;
import io.arewealive.core.process.guard.ProgramText;
import io.arewealive.core.settings.types.ListText;
import io.arewealive.exec.Execution;
import io.arewealive.failover.Driver;
import io.arewealive.failover.DriverProvider;
import io.arewealive.failover.Takeover;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs one program when this node becomes the leader, and another when it loses the leadership. Both receive the
 * details as environment variables: {@code AWA_LEADERSHIP}, {@code AWA_NODE}, {@code AWA_TOKEN} and {@code AWA_BEFORE}.
 */
public final class ScriptDriver implements Driver {

    /** The default time limit for a start or a stop. */
    public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(2);

    private final String name;
    private final Script script;
    private volatile Optional<NodeExec> exec = Optional.empty();

    /**
     * Creates a driver that runs the programs of a script.
     *
     * @param name the name of the driver
     */
    public ScriptDriver(String name, Script script) {
        this.name = name;
        this.script = script;
    }

    /**
     * The programs and their settings.
     *
     * @param start the program to run when this node gains the leadership, and its arguments
     * @param stop the program to run when this node loses the leadership, and its arguments
     * @param directory the working directory; empty to use the working directory of this process
     * @param environment variables that are added to the environment of this process
     * @param timeout the time limit for each program, after which the program is killed with all processes that it
     *     started
     */
    public record Script(
            List<String> start,
            List<String> stop,
            Optional<Path> directory,
            Map<String, String> environment,
            Duration timeout) {

        /** Copies the collections. */
        public Script {
            start = List.copyOf(start);
            stop = List.copyOf(stop);
            environment = Map.copyOf(environment);
        }
    }

    /** Creates drivers of the kind {@code script}. */
    public static final class Provider implements DriverProvider {
        @Override
        public String kind() {
            return "script";
        }

        @Override
        public Driver create(PartSettings settings) {
            String shell = settings.find("shell").orElse("/bin/sh");
            return new ScriptDriver(
                    settings.name(),
                    new Script(
                            List.of(shell, "-c", settings.require("start")),
                            List.of(shell, "-c", settings.require("stop")),
                            settings.find("directory").map(Path::of),
                            ListText.pairs(settings.find("environment").orElse("")),
                            settings.find("timeout").map(Units::duration).orElse(DEFAULT_TIMEOUT)));
        }
    }

    /** Sets the executor that runs and records the programs. Must be called before the first start or stop. */
    public void setExecutor(NodeExec where) {
        exec = Optional.of(where);
    }

    @Override
    public void start(Takeover takeover) throws Exception {
        start(takeover, List.of());
    }

    /** Runs the start program through a wrapper, which receives the program and its arguments. */
    void start(Takeover takeover, List<String> wrapper) throws Exception {
        if (!wrapper.isEmpty()) {
            ScriptForm.check(script.start().get(0)); // the executor checks only the wrapper
        }
        run("start", Stream.concat(wrapper.stream(), script.start().stream()).toList(), takeover, true);
    }

    @Override
    public void stop(Takeover takeover) throws Exception {
        run("stop", script.stop(), takeover, false);
    }

    /**
     * Returns a timeout that exceeds the script's time limit. A script that hangs is thus killed at its own limit,
     * before the driver's start or stop call is interrupted.
     */
    @Override
    public Duration timeout() {
        return script.timeout().plus(KILL_TIMEOUT);
    }

    Duration commandTimeout() {
        return script.timeout();
    }

    /** Returns a shell command without line breaks that does the same as {@link #stop}, from any directory. */
    String stopCommandLine(Takeover takeover) {
        Path directory = script.directory().orElse(Path.of("")).toAbsolutePath();
        var line = new StringBuilder("cd " + ShellText.quoted(directory.toString()) + " || exit; ");
        environment(takeover).forEach((variable, value) -> {
            if (ProgramText.isShellName(variable)) {
                line.append("export " + variable + "=" + ShellText.quoted(value) + "; ");
            }
        });
        line.append("exec");
        script.stop().forEach(word -> line.append(' ').append(ShellText.quoted(word)));
        return "awa_nl=$(printf '\\n.'); " + line.toString().replace("\n", "'\"${awa_nl%.}\"'");
    }

    private Map<String, String> environment(Takeover takeover) {
        Map<String, String> all = new TreeMap<>(script.environment());
        all.putAll(takeover.environment());
        return all;
    }

    private void run(String what, List<String> argv, Takeover takeover, boolean stays) throws Exception {
        var job = new ProgramCall(
                argv, Optional.empty(), script.directory(), environment(takeover), script.timeout(), stays);
        Execution execution = exec.orElseThrow().run("driver " + name + ": " + what, job);
        if (!execution.isDone()) {
            throw new IOException(what + " " + ExitDescriptions.describe(execution));
        }
    }
}
