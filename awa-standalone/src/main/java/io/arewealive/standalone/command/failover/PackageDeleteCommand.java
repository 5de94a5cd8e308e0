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
            return new ServerPackages(server)
                    .change(id, PackageChange.delete(known).forced(true), timeout);
        }
        PackageWait wait = explicitTimeout()
                .map(PackageWait::atMost)
                .orElseGet(() -> PackageWait.forStop(known, KnownPackages.definitions(server)));
        return KnownPackages.stopAndDelete(server, id, known, timeout, wait);
    }
}
