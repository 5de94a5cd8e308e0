package io.arewealive.standalone.command.failover;

import static io.arewealive.standalone.command.failover.KnownPackages.existing;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.failover.PackageChange;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.WriteCommand;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "delete", description = "Stop a package, and delete it once it has stopped.")
final class PackageDeleteCommand extends WriteCommand {

    @Parameters(paramLabel = "PACKAGE", description = "Name of the package.")
    private String name = "";

    @Option(
            names = "--force",
            description = "Delete the package even if AWA cannot confirm that it has stopped. First make sure"
                    + " that the package has stopped.")
    private boolean force;

    PackageDeleteCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected Outcome edit(Server server, CommandId id, Duration timeout) {
        String known = existing(server, name).name();
        if (force) {
            return server.packages().change(id, PackageChange.delete(known).forced(true), timeout);
        }
        PackageWait wait = explicitTimeout()
                .map(PackageWait::atMost)
                .orElseGet(() -> PackageWait.forStop(known, KnownPackages.definitions(server)));
        return KnownPackages.stopAndDelete(server, id, known, timeout, wait);
    }
}
