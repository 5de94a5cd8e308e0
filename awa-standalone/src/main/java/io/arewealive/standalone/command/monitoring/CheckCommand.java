package io.arewealive.standalone.command.monitoring;

import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckTerms;
import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs checks and their repair actions on all nodes. */
@Command(
        name = "check",
        description = "Run the checks in a file on all nodes, run their repair actions, and show the results.",
        footer = {
            "",
            "Exit codes: 0 if all checks pass, possibly after a repair; 1 if a node was not reached or"
                    + " reported no result; 2 if a check failed; 3 if nothing was checked."
        })
public final class CheckCommand extends ServerCommand {

    static final List<String> SHOWN = List.of("node", "check", "state", "reason", "action");

    private static final int FAILED = 2;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "JSON file with the checks, or - for standard input.")
    private String file = "";

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "NAME",
            description = "Run the checks only on these nodes (default: all).")
    private List<String> nodes = List.of();

    @Option(names = "--no-actions", description = "Do not run repair actions.")
    private boolean noActions;

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = Times.class,
            description = "How long to wait for results (default: the value of --timeout, or 30s).")
    private Optional<Duration> wait = Optional.empty();

    @Option(
            names = "--lifetime",
            paramLabel = "TIME",
            converter = Times.class,
            description = "Period in which a disconnected node still runs the checks when it reconnects. The period"
                    + " is at least as long as --wait; 0s disables late runs (default: 10m).")
    private Duration lifetime = CheckTerms.ALL.lifetime();

    @Option(
            names = "--sign",
            paramLabel = "KEY",
            description = "Sign the checks with this private key (a PEM file), for nodes with awa.exec.mode=signed.")
    private Optional<String> key = Optional.empty();

    private CheckCommand(Shell shell) {
        super(shell);
    }

    /** Creates the command with its subcommands for scheduled checks. */
    public static CommandLine line(Shell shell) {
        var line = new CommandLine(new CheckCommand(shell));
        CheckSchedules.commands(shell).forEach(line::addSubcommand);
        return line;
    }

    @Override
    protected void check() {
        if (file.isEmpty()) {
            throw usageError("specify the checks with -f FILE, or use one of the subcommands "
                    + String.join(", ", spec().subcommands().keySet()));
        }
        require(() -> terms(Optional.empty()));
    }

    @Override
    protected int execute(Server server) throws InterruptedException {
        String checks = CheckFile.read(shell(), file);
        CheckTerms terms = terms(Optional.empty());
        Optional<CheckSeal> seal =
                key.map(with -> CheckFile.sign(shell(), with, server.status().cluster(), checks, terms));
        return run(this, server, checks, terms(seal));
    }

    private CheckTerms terms(Optional<CheckSeal> seal) {
        return new CheckTerms(nodes, !noActions, wait.orElse(waitTime(this)), lifetime, seal);
    }

    /**
     * Returns how long to wait for results if {@code --wait} is not given: the value of an explicit {@code --timeout},
     * or else the default.
     */
    static Duration waitTime(ServerCommand command) {
        return command.explicitTimeout().orElse(CheckTerms.ALL.timeout());
    }

    /** Starts the checks, waits for the results and prints them. Returns the exit code. */
    static int run(ServerCommand command, Server server, String checks, CheckTerms terms) throws InterruptedException {
        CheckRun run;
        try {
            run = server.checks().begin(checks, terms);
        } catch (RemoteAwaException e) {
            throw new CommandFailed(Exit.STATUS_NOT_KNOWN, String.valueOf(e.getMessage()));
        }
        long end = System.nanoTime() + terms.timeout().plusSeconds(2).toNanos();
        while (!run.isComplete() && System.nanoTime() - end < 0) {
            if (command.shell().terminal().isOutputTerminal()) {
                command.shell().say(run.waiting().size() + " nodes have not responded yet");
            }
            run = server.checks().follow(run.id(), run.results().size(), Duration.ofSeconds(5));
        }
        List<CheckResult> results = new ArrayList<>(run.results());
        results.sort(Comparator.comparing(CheckResult::node).thenComparing(CheckResult::check));
        if (command.printing().json()) {
            command.shell().print(JsonText.pretty(JsonText.list("results", CheckResult.COLUMNS, results)));
        } else {
            command.shell()
                    .print(TextTable.of(CheckResult.COLUMNS, SHOWN, results).lines(command.usesColors()));
        }
        return exitCode(results);
    }

    private static int exitCode(List<CheckResult> results) {
        if (results.stream().anyMatch(result -> result.state() == CheckState.FAILED)) {
            return FAILED;
        }
        return results.stream().allMatch(CheckResult::isHealthy) ? Exit.DONE : Exit.FAILED;
    }
}
