package io.arewealive.standalone.command.failover;

import static io.arewealive.standalone.command.failover.KnownPackages.existing;
import static io.arewealive.standalone.command.failover.KnownPackages.packages;

import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.internal.text.SectionTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.Section;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description = "Show the state of packages, and where they run.",
        footer = {"", "Exit codes: 0 if all packages are running or halted; 1 if a package is in any other state."})
final class PackageStatusCommand extends ServerCommand {

    @Parameters(arity = "0..1", paramLabel = "PACKAGE", description = "Name of the package (default: all).")
    private String name = "";

    PackageStatusCommand(Shell shell) {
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
        return all.stream().allMatch(PackageStatusCommand::isHealthy) ? Exit.DONE : Exit.FAILED;
    }

    private static boolean isHealthy(PackageStatus each) {
        return each.state() == PackageState.RUNNING || each.state() == PackageState.HALTED;
    }
}
