package io.arewealive.standalone.command.failover;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.standalone.cli.Shell;
import picocli.CommandLine.Command;

/** Shows the master of the cluster. */
@Command(
        name = "master",
        description = "Show the master of the cluster, its time of election, and the reasons.",
        footer = {"", "Exit codes: 0 there is a master, 1 there is none or it is unknown."})
public final class MasterCommand extends LeadershipCommand {

    public MasterCommand(Shell shell) {
        super(shell);
    }

    @Override
    String leadership() {
        return LeadershipStatus.MASTER;
    }
}
