package io.arewealive.standalone.command.failover;

import io.arewealive.command.Outcome;
import io.arewealive.failover.PackageChange;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import java.time.Duration;
import java.util.List;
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
                new PackageInitCommand(shell),
                new PackageAddressCommand(shell),
                new RunCommand(shell),
                new StopCommand(shell),
                new PackageDeleteCommand(shell),
                new PackageStatusCommand(shell),
                new PackageMoveCommand(shell),
                new UnbindCommand(shell),
                new BanCommand(shell),
                new UnbanCommand(shell),
                new PackageExplainCommand(shell),
                new FenceCommand(shell));
    }

    @Command(name = "run", description = "Start a package on a suitable node.")
    private static final class RunCommand extends PackageChangeCommand {

        RunCommand(Shell shell) {
            super(shell);
        }

        @Override
        PackageChange change() {
            return PackageChange.run(name());
        }
    }

    @Command(name = "stop", description = "Stop a package until it is started with awa package run.")
    private static final class StopCommand extends PackageChangeCommand {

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

    @Command(
            name = "unbind",
            description = "Remove the node preference that awa package move has set. The package stays on its"
                    + " current node.")
    private static final class UnbindCommand extends PackageChangeCommand {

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
    private static final class BanCommand extends PackageChangeCommand {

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
    private static final class UnbanCommand extends PackageChangeCommand {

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
}
