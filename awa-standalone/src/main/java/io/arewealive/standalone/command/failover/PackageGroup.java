package io.arewealive.standalone.command.failover;

import static io.arewealive.standalone.command.failover.KnownPackages.definition;
import static io.arewealive.standalone.command.failover.KnownPackages.definitions;
import static io.arewealive.standalone.command.failover.KnownPackages.existing;
import static io.arewealive.standalone.command.failover.KnownPackages.packages;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.packages.records.DesiredPackageState;
import io.arewealive.core.failover.packages.records.PackageDefinition;
import io.arewealive.core.failover.packages.records.PackageVariables;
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
        description = "Operate failover packages, which run on one node and move to another when necessary.",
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
            description = "Create or update a package from a control script that its nodes have, with the timeouts and"
                    + " the preferred owner that the script defines.")
    private static final class InitCommand extends WriteCommand {

        @Parameters(
                paramLabel = "FILE",
                description = "The control script, named like the package, or NAME.properties.")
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
            description = "Create a package that consists only of addresses: one node has them, and another one takes"
                    + " over if it fails.",
            footer = {"", "The addresses can only be assigned to nodes whose awa.packages.networks allow them."})
    private static final class AddressCommand extends WriteCommand {

        @Parameters(index = "0", paramLabel = "PACKAGE", description = "Name of the package.")
        private String name = "";

        @Parameters(
                index = "1..*",
                arity = "1..*",
                paramLabel = "IP/LENGTH",
                description = "An address and the prefix length of its network (default: the address only).")
        private List<String> addresses = List.of();

        @Option(
                names = "--netdev",
                paramLabel = "DEVICE",
                description = "Network interface for the addresses (default: the one with an address in the same"
                        + " network).")
        private Optional<String> device = Optional.empty();

        @Option(
                names = "--nodes",
                split = ",",
                paramLabel = "NAME",
                description = "Nodes that can run the package, in order of preference (default: all that can).")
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
                description = "Packages that must run on the same node.")
        private List<String> together = List.of();

        @Option(
                names = "--apart",
                split = ",",
                paramLabel = "PACKAGE",
                description = "Packages that must run on other nodes.")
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
            shell().say("awa: " + name() + " is halted on all nodes until: awa package run " + name()
                    + ". To hand it to another node instead, run that, and then: awa package move " + name()
                    + " NODE --once");
        }
    }

    @Command(name = "delete", description = "Stop a package, and delete it when it is stopped.")
    private static final class DeleteCommand extends WriteCommand {

        @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
        private String name = "";

        @Option(
                names = "--force",
                description = "Delete it even if it is unknown whether it is stopped. Make sure first that it is.")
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
                "Waits until the package runs there. If that node fails, the package runs elsewhere, and returns",
                "when the node has been back for 10 seconds; to cancel this, run awa package unbind."
            })
    private static final class MoveCommand extends ChangeCommand {

        @Parameters(index = "1", paramLabel = "NODE", description = "Name of a node that has the control script.")
        private String node = "";

        @Option(
                names = "--force",
                description =
                        "Take the package from an unreachable node. Make sure first that it no longer runs there.")
        private boolean force;

        @Option(
                names = "--once",
                description = "Do not prefer the node permanently: the package does not return"
                        + " after a failure of the node.")
        private boolean once;

        @Option(
                names = "--wait",
                paramLabel = "TIME",
                converter = Times.class,
                description =
                        "How long to wait for the move: 90s, 5m. Then exit with 124, while the move continues (default: as long as the stop and the start may take).")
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
                    shell().say("warning: the former binding or ban of " + name() + " is not restored: "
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
            description =
                    "Cancel the preference for the node to which a package was moved. It" + " stays where it runs.")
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
            description =
                    "Exclude a node from running a package for some time; the package moves" + " if it runs there.")
    private static final class BanCommand extends ChangeCommand {

        @Parameters(index = "1", paramLabel = "NODE", description = "Name of the node.")
        private String node = "";

        @Option(
                names = "--for",
                paramLabel = "TIME",
                converter = Times.class,
                description = "Duration: 90s, 30m, 2h, 3d (default: 1h).")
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
            footer = {"", "Exit codes: 0 all packages are running or halted, 1 a package is in another state."})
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

    @Command(name = "explain", description = "Show why a package runs where it does, and its desired state.")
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
