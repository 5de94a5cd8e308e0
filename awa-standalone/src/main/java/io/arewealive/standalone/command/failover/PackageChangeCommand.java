package io.arewealive.standalone.command.failover;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.failover.PackageChange;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.WriteCommand;
import java.time.Duration;
import picocli.CommandLine.Parameters;

/** Base of the commands that change a package. */
abstract class PackageChangeCommand extends WriteCommand {

    @Parameters(index = "0", paramLabel = "PACKAGE", description = "Name of the package.")
    private String name = "";

    PackageChangeCommand(Shell shell) {
        super(shell);
    }

    String name() {
        return name;
    }

    abstract PackageChange change();

    @Override
    protected Outcome edit(Server server, CommandId id, Duration timeout) {
        return server.packages().change(id, change(), timeout);
    }
}
