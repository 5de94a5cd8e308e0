package io.arewealive.standalone.command.server;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.config.ConfigException;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.node.Lifetime;
import io.arewealive.spi.RemedyStyle;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.DataDirectoryFinder;
import io.arewealive.standalone.demo.DemoTask;
import io.arewealive.standalone.logging.ServerErr;
import io.arewealive.standalone.logging.StderrLog;
import io.arewealive.standalone.system.Installation;
import io.arewealive.standalone.system.StartMarker;
import io.arewealive.standalone.system.SystemdNotifier;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a node in the foreground. */
@Command(
        name = "server",
        description = "Run a node of a cluster in the foreground until SIGTERM or SIGINT.",
        footer = {
            "",
            "Settings are read from these options, -Dawa.x in AWA_JAVA_OPTS, AWA_X in the environment, --config,"
                    + " ./awa.properties, files created here by awa init, /etc/awa/*.properties and"
                    + " cluster_info.json. The exit code after a clean stop is 0."
        })
public final class RunServerCommand implements Callable<Integer> {

    private static final String OPTION = "option ";

    private final Shell shell;
    private final StopTrigger stop;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--first", description = "Bootstrap a new cluster with this node as its first node.")
    private boolean first;

    @Option(
            names = "--join",
            paramLabel = "HOST:PORT",
            split = ",",
            description = "Join the cluster through these nodes; one reachable node is enough.")
    private List<String> join = List.of();

    @Option(
            names = "--witness",
            description = "Run as a witness: a node that only votes, used as the third host for a pair of nodes.")
    private @Nullable Boolean witness;

    @Option(
            names = "--replace",
            description = "Permanently replace the offline node with the same name. Requires an empty data directory.")
    private boolean replace;

    @Option(names = "--name", paramLabel = "N", description = "Name of this node, unique in the cluster.")
    private @Nullable String name;

    @Option(names = "--host", paramLabel = "H", description = "Address at which other nodes reach this node.")
    private @Nullable String host;

    @Option(names = "--port", paramLabel = "P", description = "Port at which other nodes reach this node.")
    private @Nullable String port;

    @Option(names = "--data", paramLabel = "DIR", description = "Data directory of this node (default: ./data).")
    private @Nullable Path data;

    @Option(names = "--config", paramLabel = "FILE", description = "Also read this configuration file.")
    private @Nullable Path config;

    @Option(names = "--no-input", description = "Never prompt for input.")
    private boolean noInput;

    @Option(names = "--until-eof", hidden = true, description = "Stop when stdin is closed.")
    private boolean untilEof;

    @Option(
            names = "--only-options",
            hidden = true,
            description = "Use only these options and the --config file, and ignore the settings of this machine.")
    private boolean onlyOptions;

    @Option(
            names = "--demo-task",
            hidden = true,
            description = "Be a candidate for the task of the demo, which writes this file.")
    private @Nullable Path demoTask;

    public RunServerCommand(Shell shell, StopTrigger stop) {
        this.shell = shell;
        this.stop = stop;
    }

    @Override
    public Integer call() throws InterruptedException {
        check();
        StderrLog.takeOverJdkLog();
        if (untilEof) {
            stop.atEndOf(System.in);
        }
        preloadMBeans();
        if (stop.isRequested()) {
            return Exit.DONE;
        }
        try (var stderr = ServerErr.begin(shell.err())) {
            Awa awa = start();
            if (demoTask != null) {
                new DemoTask(demoTask).offer(awa);
            }
            return new RunningServer(
                            stderr,
                            awa,
                            new SystemdNotifier(shell.sources().get().environment()))
                    .runUntil(stop, shell.terminal().canPrompt());
        }
    }

    /** Validates the options alone. Conflicts with other settings are detected later, when the settings are loaded. */
    private void check() {
        if (first && !join.isEmpty()) {
            throw usageError("--first bootstraps a new cluster and --join joins an existing one; use only one of them");
        }
        for (String address : join) {
            if (!StartDecision.isHostAndPort(address)) {
                throw usageError("--join: \"" + address + "\" must be HOST:PORT, such as db-1:7800 or [::1]:7800");
            }
        }
    }

    /**
     * Initializes the platform MBean server in the background. The initialization is slow, and the node needs the
     * MBeans only at the end of its startup.
     */
    private static void preloadMBeans() {
        Threads.helper("awa-beans", ManagementFactory::getPlatformMBeanServer).start();
    }

    private Awa start() {
        try {
            return builder(Optional.empty()).start();
        } catch (ConfigException e) {
            throw isOfOptions(e) ? usageError(text(e)) : e;
        } catch (StartException e) {
            if (e.reason() != Reason.NO_START_GIVEN) {
                throw e;
            }
            boolean isMarked = StartMarker.FIRST.exists(Path.of(dataDirectory()));
            return builder(Optional.of(isMarked ? new StartDecision(Optional.empty()) : askForStart(e)))
                    .start();
        }
    }

    private static boolean isOfOptions(ConfigException wrong) {
        return wrong.problems().stream().allMatch(problem -> problem.origin().startsWith(OPTION));
    }

    private static String text(ConfigException wrong) {
        return wrong.problems().stream()
                .map(problem -> problem.origin().substring(OPTION.length()) + ": " + problem.message())
                .collect(Collectors.joining("\n     "));
    }

    private ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private StartDecision askForStart(StartException none) {
        String unknown = "there is no cluster data in " + dataDirectory();
        if (isPackagedServer()) {
            throw new CommandFailed(
                    none.reason().exitCode(),
                    unknown
                            + "; run awa join-token create on a running server, and then run the printed command"
                            + " here. If all servers have lost"
                            + " their data, run awa restore FILE here, or start once with awa.first=true");
        }
        if (noInput || !shell.terminal().canPrompt()) {
            throw new CommandFailed(
                    none.reason().exitCode(),
                    unknown
                            + "; start the first node with --first, and every other node with --join HOST:PORT of a"
                            + " running node (or set awa.first, awa.join, or awa.bootstrap=seeds with all"
                            + " nodes in awa.join)");
        }
        shell.say("awa: " + unknown + " yet");
        return prompt().orElseThrow(() -> new CommandFailed(
                none.reason().exitCode(), "no valid input; start with --first, or with --join HOST:PORT"));
    }

    /**
     * Asks the operator whether to bootstrap or join a cluster. If a signal interrupts the question, prints a newline,
     * so that the next shell prompt begins on a new line.
     */
    private Optional<StartDecision> prompt() {
        Thread interrupted = Threads.helper("awa-interrupted", () -> shell.err().println());
        Runtime.getRuntime().addShutdownHook(interrupted);
        stop.prompting(true);
        Optional<StartDecision> answer = StartDecision.ask(shell);
        stop.prompting(false);
        try {
            Runtime.getRuntime().removeShutdownHook(interrupted);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down.
        }
        return answer;
    }

    private boolean isPackagedServer() {
        Installation installation = Installation.of(shell.sources().get());
        // Test isPackage() first, because dataDirectory() reads the settings a second time.
        return installation.isPackage() && installation.isPackagedServer(Path.of(dataDirectory()));
    }

    private String dataDirectory() {
        try {
            return new DataDirectoryFinder(shell.sources(), config).find(data).toString();
        } catch (CommandFailed inMemory) {
            return "memory";
        }
    }

    private AwaBuilder builder(Optional<StartDecision> answer) {
        AwaBuilder builder = onlyOptions
                ? Awa.builder().lifetime(Lifetime.PERMANENT).resource(RemedyStyle.class, RemedyStyle.COMMANDS)
                : Awa.builder().standalone();
        if (!onlyOptions && isPackagedServer()) {
            builder.resource(
                    RemedyStyle.class, Installation.of(shell.sources().get()).remedyStyle(Installation.DATA));
            if (StartMarker.REPLACE.exists(Installation.DATA)) {
                builder.set("awa.node.replace", "true", "awa join --replace");
            }
        }
        if (join.isEmpty()) {
            option(builder, "awa.first", first ? "true" : null, "--first");
        } else {
            // With --join, override a permanent awa.first setting, for this startup only.
            option(builder, "awa.first", "false", "--join");
        }
        option(builder, "awa.join", join.isEmpty() ? null : String.join(",", join), "--join");
        option(builder, "awa.node.witness", witness == null ? null : witness.toString(), "--witness");
        option(builder, "awa.node.replace", replace ? "true" : null, "--replace");
        option(builder, "awa.node.name", name, "--name");
        option(builder, "awa.node.host", host, "--host");
        option(builder, "awa.node.port", port, "--port");
        option(builder, "awa.data", data == null ? null : data.toString(), "--data");
        option(builder, "awa.config", config == null ? null : config.toString(), "--config");
        answer.ifPresent(given -> given.join()
                .ifPresentOrElse(
                        address -> builder.set("awa.join", address, "answer"),
                        () -> builder.set("awa.first", "true", "answer")));
        return builder;
    }

    private void option(AwaBuilder builder, String key, @Nullable String value, String option) {
        if (value != null && value.isBlank()) {
            throw usageError(option + " is empty; omit it, or specify a value");
        }
        if (value != null) {
            builder.set(key, value, OPTION + option);
        }
    }
}
