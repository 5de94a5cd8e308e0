package io.arewealive.standalone.command.failover;

import static io.arewealive.standalone.command.failover.KnownPackages.definition;
import static io.arewealive.standalone.command.failover.KnownPackages.definitions;
import static io.arewealive.standalone.command.failover.KnownPackages.existing;
import static io.arewealive.standalone.command.failover.KnownPackages.packages;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.failover.Packages;
import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.WriteCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.PackageText;
import io.arewealive.standalone.text.PlacementText;
import io.arewealive.status.Section;
import io.arewealive.text.SectionTable;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands for failover packages, which run on one node at a time and move to another when necessary. */
@Command(
        name = "package",
        description = "Manage failover packages. A package runs on one node and moves to another node when necessary.",
        synopsisSubcommandLabel = "COMMAND")
public final class PackageGroup extends Group {

    private final Shell shell;

    public PackageGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(
                new InitCommand(shell),
                new AddressCommand(shell),
                new RunCommand(shell),
                new StopCommand(shell),
                new DeleteCommand(shell),
                new StatusCommand(shell),
                new MoveCommand(shell),
                new UnbindCommand(shell),
                new BanCommand(shell),
                new UnbanCommand(shell),
                new ExplainCommand(shell),
                new FenceCommand(shell));
    }

    @Command(
            name = "init",
            description = "Create or update a package from a control script that is installed on the package's nodes."
                    + " The script defines the timeouts and the preferred owner.")
    private static final class InitCommand extends WriteCommand {

        @Parameters(
                paramLabel = "FILE",
                description = "The control script, which has the same name as the package, or a NAME.properties file.")
        private Path file = Path.of("");

        InitCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            var variables = new ScriptVariables(
                    shell().sources().get().workingDirectory().resolve(file));
            String name = Node.requireName(variables.name());
            Map<String, String> values = variables.values();
            variables.warnings().forEach(warning -> shell().say("warning: " + warning));
            return KnownPackages.define(shell(), server, id, name, values, timeout);
        }
    }

    @Command(
            name = "address",
            description = "Create a package that consists only of virtual IP addresses. One node holds the addresses,"
                    + " and another node takes over if that node fails.",
            footer = {"", "The addresses can be assigned only to nodes whose awa.packages.networks setting allows them."
            })
    private static final class AddressCommand extends WriteCommand {

        @Parameters(index = "0", paramLabel = "PACKAGE", description = "Name of the package.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "IP/LENGTH",
                description = "A virtual IP address and its network prefix length (default without a length: only"
                        + " this address).")
        private List<String> addresses = List.of();

        @Option(
                names = "--netdev",
                paramLabel = "DEVICE",
                description = "Network interface for the addresses (default: the interface that has an address in the"
                        + " same network).")
        private Optional<String> device = Optional.empty();

        @Option(
                names = "--nodes",
                split = ",",
                paramLabel = "NAME",
                description =
                        "Nodes that may run the package, in order of preference (default: all nodes that can run it).")
        private List<String> nodes = List.of();

        @Option(
                names = "--before",
                split = ",",
                paramLabel = "PACKAGE",
                description = "Packages that start after this one and stop before it.")
        private List<String> before = List.of();

        @Option(
                names = "--together",
                split = ",",
                paramLabel = "PACKAGE",
                description = "Packages that must run on the same node as this package.")
        private List<String> together = List.of();

        @Option(
                names = "--apart",
                split = ",",
                paramLabel = "PACKAGE",
                description = "Packages that must not run on the same node as this package.")
        private List<String> apart = List.of();

        @Option(
                names = "--ignore-link",
                description = "Do not move the package when its network interface loses the link.")
        private boolean ignoresLink;

        @Option(
                names = "--ping-address",
                paramLabel = "IP",
                description = "Move the package away from a node that cannot reach this address, such as the gateway.")
        private Optional<String> ping = Optional.empty();

        AddressCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            Map<String, String> variables = new TreeMap<>(Map.of(Packages.SCRIPTED, "no"));
            for (int i = 0; i < addresses.size(); i++) {
                String suffix = "_" + i;
                variables.put("ip" + suffix, addresses.get(i));
                device.ifPresent(each -> variables.put("netdev" + suffix, each));
            }
            variables.put(Packages.NODES, String.join(",", nodes));
            ping.ifPresent(each -> variables.put(PackageVariables.PING, each));
            if (ignoresLink) {
                variables.put(PackageVariables.IGNORE_LINK, "yes");
            }
            variables.put("before", String.join(",", before));
            variables.put("together", String.join(",", together));
            variables.put("apart", String.join(",", apart));
            return KnownPackages.define(shell(), server, id, Node.requireName(name), variables, timeout);
        }
    }

    @Command(name = "run", description = "Start a package on a suitable node.")
    private static final class RunCommand extends ChangeCommand {

        RunCommand(Shell shell) {
            super(shell);
        }

        @Override
        PackageChange change() {
            return PackageChange.run(name());
        }
    }

    @Command(name = "stop", description = "Stop a package until it is started with awa package run.")
    private static final class StopCommand extends ChangeCommand {

        StopCommand(Shell shell) {
            super(shell);
        }

        @Override
        PackageChange change() {
            return PackageChange.stop(name());
        }

        @Override
        protected void done(Server server, Outcome.Done done) {
            super.done(server, done);
            shell().say("awa: " + name() + " stays halted on all nodes until you run: awa package run " + name()
                    + ". To move the package to another node instead, run that command and then: awa package move "
                    + name()
                    + " NODE --once");
        }
    }

    @Command(name = "delete", description = "Stop a package, and delete it once it has stopped.")
    private static final class DeleteCommand extends WriteCommand {

        @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
        private String name = "";

        @Option(
                names = "--force",
                description = "Delete the package even if AWA cannot confirm that it has stopped. First make sure"
                        + " that the package has stopped.")
        private boolean force;

        DeleteCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            String known = existing(server, name).name();
            if (force) {
                return new ServerPackages(server)
                        .change(id, PackageChange.delete(known).forced(true), timeout);
            }
            PackageWait wait = explicitTimeout()
                    .map(PackageWait::atMost)
                    .orElseGet(() -> PackageWait.forStop(known, KnownPackages.definitions(server)));
            return KnownPackages.stopAndDelete(server, id, known, timeout, wait);
        }
    }

    @Command(
            name = "move",
            description = "Move a package to a node, and prefer that node from now on.",
            footer = {
                "",
                "The command waits until the package runs on that node. If the node fails, the package fails over",
                "and returns once the node has been back for 10 seconds. To cancel this, run awa package unbind."
            })
    private static final class MoveCommand extends ChangeCommand {

        @Parameters(index = "1", paramLabel = "NODE", description = "Name of a node that has the control script.")
        private String node = "";

        @Option(
                names = "--force",
                description = "Move the package even if its current node is unreachable. First make sure that"
                        + " the package no longer runs there.")
        private boolean force;

        @Option(
                names = "--once",
                description = "Move the package without making the node its preferred node. The package does not fail"
                        + " back after that node fails.")
        private boolean once;

        @Option(
                names = "--wait",
                paramLabel = "TIME",
                converter = Times.class,
                description = "How long to wait for the move, for example 90s or 5m. After that, the command"
                        + " exits with 124 and the move continues (default: as long as stopping and"
                        + " starting the package may take).")
        private @Nullable Duration wait;

        MoveCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            DesiredPackageState former = KnownPackages.desiredState(server, name());
            Outcome outcome = super.edit(server, id, timeout);
            if (!outcome.isDone()) {
                return outcome;
            }
            if (!KnownPackages.desiredState(server, name()).run()) {
                if (once) {
                    shell().say("awa: " + name() + " is halted, so it stays bound to " + node
                            + "; when it has started there, run: awa package unbind " + name());
                }
                return outcome;
            }
            String target = KnownPackages.requireNode(server, node);
            if (!once) {
                KnownPackages.awaitArrival(shell(), server, name(), target, true, Optional.ofNullable(wait));
                return outcome;
            }
            Runnable cancel = () -> cancel(server, former, target, timeout);
            var onSignal = Threads.helper("awa-stop", cancel);
            Runtime.getRuntime().addShutdownHook(onSignal);
            try {
                KnownPackages.awaitArrival(shell(), server, name(), target, false, Optional.ofNullable(wait));
            } catch (CommandFailed e) {
                if (e.exitCode() != Exit.NOT_FINISHED) {
                    cancel.run();
                }
                throw e;
            } finally {
                Runtime.getRuntime().removeShutdownHook(onSignal);
            }
            return unbind(server, timeout);
        }

        /** Restores the binding and the ban that the move has replaced. The unbinding comes first, because a move may be refused now. */
        private void cancel(Server server, DesiredPackageState former, String target, Duration timeout) {
            if (KnownPackages.boundElsewhere(server, name(), target).isPresent()) {
                return; // a later move stays
            }
            List<PackageChange> changes = new ArrayList<>(List.of(PackageChange.unbind(name())));
            former.move().ifPresent(bound -> changes.add(PackageChange.move(name(), bound)));
            Duration ban =
                    Duration.between(server.status().takenAt(), former.ban().getOrDefault(target, Instant.EPOCH));
            if (ban.toSeconds() > 0) {
                changes.add(PackageChange.ban(name(), target, ban));
            }
            for (PackageChange each : changes) {
                Outcome outcome =
                        new ServerPackages(server).change(server.packages().newCommandId(), each, timeout);
                if (!outcome.isDone()) {
                    shell().say("warning: the previous binding or ban of " + name() + " could not be restored: "
                            + outcome.explain());
                }
            }
        }

        private Outcome unbind(Server server, Duration timeout) {
            return new ServerPackages(server)
                    .change(server.packages().newCommandId(), PackageChange.unbind(name()), timeout);
        }

        @Override
        PackageChange change() {
            return PackageChange.move(name(), node).forced(force);
        }
    }

    @Command(
            name = "unbind",
            description = "Remove the node preference that awa package move has set. The package stays on its"
                    + " current node.")
    private static final class UnbindCommand extends ChangeCommand {

        UnbindCommand(Shell shell) {
            super(shell);
        }

        @Override
        PackageChange change() {
            return PackageChange.unbind(name());
        }
    }

    @Command(
            name = "ban",
            description = "Temporarily ban a package from a node. If the package is running there, it moves"
                    + " to another node.")
    private static final class BanCommand extends ChangeCommand {

        @Parameters(index = "1", paramLabel = "NODE", description = "Name of the node.")
        private String node = "";

        @Option(
                names = "--for",
                paramLabel = "TIME",
                converter = Times.class,
                description = "Duration of the ban, for example 90s, 30m, 2h or 3d (default: 1h).")
        private Duration time = Duration.ofHours(1);

        BanCommand(Shell shell) {
            super(shell);
        }

        @Override
        PackageChange change() {
            return PackageChange.ban(name(), node, time);
        }
    }

    @Command(name = "unban", description = "Allow a package to run on a node again.")
    private static final class UnbanCommand extends ChangeCommand {

        @Parameters(index = "1", paramLabel = "NODE", description = "Name of the node.")
        private String node = "";

        UnbanCommand(Shell shell) {
            super(shell);
        }

        @Override
        PackageChange change() {
            return PackageChange.unban(name(), node);
        }
    }

    @Command(
            name = "status",
            description = "Show the state of packages, and where they run.",
            footer = {"", "Exit codes: 0 if all packages are running or halted; 1 if a package is in any other state."})
    private static final class StatusCommand extends ServerCommand {

        @Parameters(arity = "0..1", paramLabel = "PACKAGE", description = "Name of the package (default: all).")
        private String name = "";

        StatusCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            List<PackageStatus> all = name.isEmpty() ? packages(server) : List.of(existing(server, name));
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.list("packages", PackageStatus.COLUMNS, all)));
            } else {
                shell().print(SectionTable.lines(Section.PACKAGES, all, usesColors()));
            }
            return all.stream().allMatch(StatusCommand::isHealthy) ? Exit.DONE : Exit.FAILED;
        }

        private static boolean isHealthy(PackageStatus each) {
            return each.state() == PackageState.RUNNING || each.state() == PackageState.HALTED;
        }
    }

    @Command(
            name = "explain",
            description = "Explain why a package runs on its current node, and show its desired state.")
    private static final class ExplainCommand extends ServerCommand {

        @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
        private String name = "";

        ExplainCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            PackageStatus found = existing(server, name);
            PackageDefinition definition = definition(server, name);
            DesiredPackageState desired = KnownPackages.desiredState(server, name);
            if (printing().json()) {
                shell().print(JsonText.pretty(PackageText.json(found, definition, desired)));
            } else {
                shell().print(PackageText.lines(found, definition, desired));
                shell().print(new PlacementText(definitions(server), packages(server)).lines(name));
            }
            return Exit.DONE;
        }
    }

    /** Base of the commands that change a package. */
    private abstract static class ChangeCommand extends WriteCommand {

        @Parameters(index = "0", paramLabel = "PACKAGE", description = "Name of the package.")
        private String name = "";

        ChangeCommand(Shell shell) {
            super(shell);
        }

        String name() {
            return name;
        }

        abstract PackageChange change();

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            return new ServerPackages(server).change(id, change(), timeout);
        }
    }
}
