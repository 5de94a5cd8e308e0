package io.arewealive.standalone.command.failover;

import static io.arewealive.standalone.command.failover.KnownPackages.definition;
import static io.arewealive.standalone.command.failover.KnownPackages.definitions;
import static io.arewealive.standalone.command.failover.KnownPackages.existing;
import static io.arewealive.standalone.command.failover.KnownPackages.packages;

import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.failover.PackageStatus;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.PackageText;
import io.arewealive.standalone.text.PlacementText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "explain", description = "Explain why a package runs on its current node, and show its desired state.")
final class PackageExplainCommand extends ServerCommand {

    @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
    private String name = "";

    PackageExplainCommand(Shell shell) {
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
