package io.arewealive.standalone;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.process.guard.ProgramText;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.internal.show.FailureText;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Output;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Terminal;
import io.arewealive.standalone.command.failover.DriverCommand;
import io.arewealive.standalone.command.failover.ExecGroup;
import io.arewealive.standalone.command.failover.LeadershipGroup;
import io.arewealive.standalone.command.failover.LockGroup;
import io.arewealive.standalone.command.failover.MasterCommand;
import io.arewealive.standalone.command.failover.PackageGroup;
import io.arewealive.standalone.command.failover.ScheduleGroup;
import io.arewealive.standalone.command.kv.KvGroup;
import io.arewealive.standalone.command.kv.KvValueCommand;
import io.arewealive.standalone.command.monitoring.ActionGroup;
import io.arewealive.standalone.command.monitoring.CheckCommand;
import io.arewealive.standalone.command.monitoring.InstancesGroup;
import io.arewealive.standalone.command.monitoring.JsonCommand;
import io.arewealive.standalone.command.monitoring.LocalCheckCommand;
import io.arewealive.standalone.command.monitoring.ReceiversGroup;
import io.arewealive.standalone.command.monitoring.ServicesGroup;
import io.arewealive.standalone.command.nodes.LogGroup;
import io.arewealive.standalone.command.nodes.MaintenanceGroup;
import io.arewealive.standalone.command.nodes.MemberGroup;
import io.arewealive.standalone.command.nodes.NodeGroup;
import io.arewealive.standalone.command.recovery.BackupCommand;
import io.arewealive.standalone.command.recovery.BundleCommand;
import io.arewealive.standalone.command.recovery.DoctorCommand;
import io.arewealive.standalone.command.recovery.RecoverCommand;
import io.arewealive.standalone.command.recovery.RestoreCommand;
import io.arewealive.standalone.command.server.RunServerCommand;
import io.arewealive.standalone.command.server.StopTrigger;
import io.arewealive.standalone.command.setup.ConfigGroup;
import io.arewealive.standalone.command.setup.InitCommand;
import io.arewealive.standalone.command.setup.JoinCommand;
import io.arewealive.standalone.command.setup.JoinTokenGroup;
import io.arewealive.standalone.command.setup.KeysGroup;
import io.arewealive.standalone.command.status.ChangesCommand;
import io.arewealive.standalone.command.status.EventsCommand;
import io.arewealive.standalone.command.status.HistoryCommand;
import io.arewealive.standalone.command.status.JConsoleCommand;
import io.arewealive.standalone.command.status.MibCommand;
import io.arewealive.standalone.command.status.NagiosGroup;
import io.arewealive.standalone.command.status.RehearseCommand;
import io.arewealive.standalone.command.status.StatusCommand;
import io.arewealive.standalone.command.status.StatusPreloader;
import io.arewealive.standalone.control.JmxServers;
import io.arewealive.standalone.control.ReadOnlyRefusal;
import java.io.FileDescriptor;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.AutoComplete.GenerateCompletion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.HelpCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The main class of the {@code awa} command. */
@Command(
        name = "awa",
        mixinStandardHelpOptions = true,
        versionProvider = VersionProvider.class,
        synopsisSubcommandLabel = "COMMAND",
        description = "Leader election, jobs, failover and monitoring for Java services and servers.",
        footer = {"", "For details about a command, run: awa help COMMAND"})
public final class Main implements Callable<Integer> {

    private static final String STATUS = "status";
    private static final String SERVER = "server";
    private static final Set<String> REPORTING_COMMANDS = Set.of("awa status", "awa check", "awa local-check");
    private static final String RMI_HOST = "java.rmi.server.hostname";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    private Main() {}

    /** Runs a command and exits with its exit code. */
    public static void main(String[] args) {
        avoidHostNameLookup();
        skipUnusedFeaturesOfPicocli();
        var charset = charset();
        var shell = new Shell(
                Output.ofProcess(FileDescriptor.out, 1, charset),
                Output.ofProcess(FileDescriptor.err, 2, charset),
                Terminal.ofProcess(System.in, System.getenv()),
                new JmxServers(Caller.name(System.getProperty("user.name", ""), System.getenv())),
                Sources::ofProcess);
        var stop = new StopTrigger();
        if (args.length > 0 && args[0].equals(SERVER)) {
            stop.onSignal(); // installed first, because a signal may arrive at any time
        }
        int code;
        try {
            Supplier<CommandLine> commands = () -> commands(shell, stop, args);
            code = (args.length > 0 && args[0].equals(STATUS) ? StatusPreloader.during(commands) : commands.get())
                    .execute(args);
        } finally {
            stop.done();
        }
        System.exit(code);
    }

    /** Prints the usage if no command is given. */
    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return Exit.USAGE;
    }

    public static CommandLine commands(Shell shell, String... arguments) {
        return commands(shell, new StopTrigger(), arguments);
    }

    private static CommandLine commands(Shell shell, StopTrigger stop, String... arguments) {
        var commands = new CommandLine(new Main());
        CommandOverview.addTo(commands);
        selectCommands(subcommands(shell, stop), arguments)
                .forEach((word, subcommand) -> commands.addSubcommand(word, subcommand.get()));
        commands.getSubcommands().values().forEach(Main::addHelp);
        if (OperatingSystem.isWindows() && !shell.terminal().isOutputTerminal()) {
            // Turn colors off, because in Git Bash picocli would write them even into a pipe.
            commands.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        }
        return commands.setOut(new PrintWriter(shell.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(shell.err(), true, StandardCharsets.UTF_8))
                .setExpandAtFiles(false)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(100)
                .setExecutionStrategy(parsed -> checkOutput(shell, parsed, execute(parsed)))
                .setParameterExceptionHandler((wrong, args) -> reportUsageError(shell, wrong))
                .setExecutionExceptionHandler((failure, command, parsed) -> failed(shell, failure, parsed));
    }

    private static int execute(ParseResult parsed) {
        try {
            ProgramText.requireIntact(parsed.originalArgs());
        } catch (IOException e) {
            throw new ParameterException(subcommand(parsed).commandSpec().commandLine(), FailureText.of(e), e);
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static Map<String, Supplier<Object>> subcommands(Shell shell, StopTrigger stop) {
        Map<String, Supplier<Object>> subcommands = new LinkedHashMap<>();
        subcommands.put("init", () -> new InitCommand(shell));
        subcommands.put("join", () -> new JoinCommand(shell));
        subcommands.put("join-token", () -> Group.line(new JoinTokenGroup(shell)));
        subcommands.put(SERVER, () -> new RunServerCommand(shell, stop));
        subcommands.put(STATUS, () -> new StatusCommand(shell));
        subcommands.put("node", () -> Group.line(new NodeGroup(shell)));
        subcommands.put("kv", () -> Group.line(new KvGroup(shell)));
        subcommands.put("changes", () -> new ChangesCommand(shell));
        subcommands.put("events", () -> new EventsCommand(shell));
        subcommands.put("history", () -> new HistoryCommand(shell));
        subcommands.put("jconsole", () -> new JConsoleCommand(shell));
        subcommands.put("master", () -> new MasterCommand(shell));
        subcommands.put("leadership", () -> Group.line(new LeadershipGroup(shell)));
        subcommands.put("lock", () -> Group.line(new LockGroup(shell)));
        subcommands.put("schedule", () -> Group.line(new ScheduleGroup(shell)));
        subcommands.put("package", () -> Group.line(new PackageGroup(shell)));
        subcommands.put("services", () -> Group.line(new ServicesGroup(shell)));
        subcommands.put("instances", () -> Group.line(new InstancesGroup(shell)));
        subcommands.put("action", () -> Group.line(new ActionGroup(shell)));
        subcommands.put("command", () -> new CommandLine(new JsonCommand(shell)));
        subcommands.put("check", () -> CheckCommand.line(shell));
        subcommands.put("local-check", () -> new LocalCheckCommand(shell));
        subcommands.put("driver", () -> new DriverCommand(shell));
        subcommands.put("rehearse", () -> new RehearseCommand(shell));
        subcommands.put("maintenance", () -> Group.line(new MaintenanceGroup(shell)));
        subcommands.put("receivers", () -> Group.line(new ReceiversGroup(shell)));
        subcommands.put("member", () -> Group.line(new MemberGroup(shell)));
        subcommands.put("log", () -> Group.line(new LogGroup(shell)));
        subcommands.put("exec", () -> Group.line(new ExecGroup(shell)));
        subcommands.put("config", () -> Group.line(new ConfigGroup(shell)));
        subcommands.put("keys", () -> Group.line(new KeysGroup(shell)));
        subcommands.put("doctor", () -> new DoctorCommand(shell));
        subcommands.put("bundle", () -> new BundleCommand(shell));
        subcommands.put("mib", () -> new MibCommand(shell));
        subcommands.put("nagios", () -> Group.line(new NagiosGroup(shell)));
        subcommands.put("backup", () -> new BackupCommand(shell));
        subcommands.put("restore", () -> new RestoreCommand(shell));
        subcommands.put("recover", () -> new RecoverCommand(shell));
        subcommands.put("demo", () -> new DemoCommand(shell));
        subcommands.put("generate-completion", GenerateCompletion::new);
        subcommands.put("generate-man-pages", ManPagesCommand::new);
        subcommands.put("help", HelpCommand::new);
        return subcommands;
    }

    /**
     * Returns the subcommands to build. Normally this is only the subcommand that the arguments name, because building
     * the options of all subcommands takes longer than many commands take to run. All subcommands are returned if the
     * arguments name none, or if the named subcommand needs the full list, as {@code help} does.
     */
    private static Map<String, Supplier<Object>> selectCommands(
            Map<String, Supplier<Object>> subcommands, String... arguments) {
        Set<String> needAll = Set.of("help", "generate-completion", "generate-man-pages");
        if (arguments.length > 0 && subcommands.containsKey(arguments[0]) && !needAll.contains(arguments[0])) {
            subcommands.keySet().retainAll(Set.of(arguments[0]));
        }
        return subcommands;
    }

    private static void addHelp(CommandLine command) {
        Object subcommand = command.getCommand();
        if (subcommand instanceof KvValueCommand) {
            command.setUnmatchedOptionsArePositionalParams(true);
        } else if (!(subcommand instanceof HelpCommand) && !(subcommand instanceof GenerateCompletion)) {
            command.getCommandSpec().mixinStandardHelpOptions(true);
        }
        command.getSubcommands().values().forEach(Main::addHelp);
    }

    private static int reportUsageError(Shell shell, ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        shell.say("awa: " + wrong.getMessage());
        var guesses = new java.io.StringWriter();
        if (CommandLine.UnmatchedArgumentException.printSuggestions(wrong, new PrintWriter(guesses, true))) {
            shell.say(guesses.toString().strip());
        }
        shell.say("Try: " + command.getCommandSpec().qualifiedName() + " --help");
        return isStatus(command.getCommandSpec()) ? Exit.STATUS_NOT_KNOWN : Exit.USAGE;
    }

    /**
     * Returns the exit code, and replaces success with failure if the output could not be written completely. An exit
     * code of 0 would tell the reader of the output that nothing is missing.
     */
    private static int checkOutput(Shell shell, ParseResult parsed, int code) {
        Optional<String> failure = shell.out().failure().or(shell.err()::failure);
        if (failure.isEmpty()) {
            return code;
        }
        shell.say("awa: the output could not be written completely (" + failure.get() + "); any changes that the"
                + " command made are still in effect");
        return code == Exit.DONE ? failed(parsed, Exit.FAILED) : code;
    }

    private static int failed(Shell shell, Exception failure, ParseResult parsed) {
        ParseResult command = subcommand(parsed);
        Failure shown = ReadOnlyRefusal.isCauseOf(failure) && !command.hasMatchedOption("--at")
                ? Failure.ofReadOnlyUser(command.commandSpec().qualifiedName())
                : Failure.of(failure);
        shell.say("awa: " + shown.message());
        if (shown.isDefect()) {
            failure.printStackTrace(shell.err());
        }
        return failed(parsed, shown.exitCode());
    }

    private static int failed(ParseResult parsed, int code) {
        return isStatus(subcommand(parsed).commandSpec()) ? Exit.STATUS_NOT_KNOWN : code;
    }

    private static ParseResult subcommand(ParseResult parsed) {
        ParseResult last = parsed;
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        return last;
    }

    /**
     * Returns true if the command's exit code reports a state, such as the health of the cluster. If such a command
     * fails, it exits with a separate code that cannot be mistaken for a state.
     */
    private static boolean isStatus(CommandSpec command) {
        return REPORTING_COMMANDS.contains(command.qualifiedName());
    }

    /**
     * Sets the RMI host name, unless it is already set. Otherwise RMI resolves this machine's name before its first
     * call, which takes half a minute if the name server does not respond.
     */
    private static void avoidHostNameLookup() {
        if (System.getProperty(RMI_HOST) == null) {
            System.setProperty(RMI_HOST, "127.0.0.1");
        }
    }

    /** Picocli would search all jars for Groovy, and load the classes of JDBC for its converters. */
    private static void skipUnusedFeaturesOfPicocli() {
        System.setProperty("picocli.disable.closures", "true");
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*");
    }

    /**
     * Returns the charset for the output, which is normally the encoding of the terminal. If that encoding is ASCII,
     * returns UTF-8, because ASCII cannot represent all of the output. The encoding is ASCII if no locale is set, as
     * under cron or ssh.
     *
     * <p>On Windows, returns the code page of the console, or UTF-8 if the output is redirected.
     */
    private static Charset charset() {
        String name = OperatingSystem.isWindows() ? consoleEncoding() : System.getProperty("native.encoding", "UTF-8");
        Charset charset = Charset.isSupported(name) ? Charset.forName(name) : StandardCharsets.UTF_8;
        return charset.equals(StandardCharsets.US_ASCII) ? StandardCharsets.UTF_8 : charset;
    }

    /**
     * Returns the encoding of the Windows console, or UTF-8 if stdout is not a console. Java 17 sets
     * {@code sun.stdout.encoding} only for a console. Later versions always set {@code stdout.encoding}, which is the
     * native encoding if there is no console.
     */
    private static String consoleEncoding() {
        String name = System.getProperty("sun.stdout.encoding", System.getProperty("stdout.encoding", "UTF-8"));
        return name.equals(System.getProperty("native.encoding")) ? "UTF-8" : name;
    }
}
