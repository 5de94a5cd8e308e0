package io.arewealive.standalone.command.failover;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.text.SectionTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for leaderships, each of which is held by one node at a time. */
@Command(
        name = "leadership",
        description = "Show leaderships and their current leaders.",
        synopsisSubcommandLabel = "COMMAND")
public final class LeadershipGroup extends Group {

    private final Shell shell;

    public LeadershipGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new ListCommand(shell), new ShowCommand(shell));
    }

    @Command(name = "list", description = "List all leaderships with their leader, election time and candidates.")
    private static final class ListCommand extends StatusQueryCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int show(ClusterStatus status, Optional<Server> server) {
            List<LeadershipStatus> all = status.leaderships();
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.list("leaderships", LeadershipStatus.COLUMNS, all)));
            } else {
                shell().print(SectionTable.lines(Section.LEADERSHIPS, all, usesColors()));
            }
            return Exit.DONE;
        }
    }

    @Command(
            name = "show",
            description = "Show the leader of a leadership, why it was elected, and the previous leaders.",
            footer = {"", "Exit codes: 0 if there is a leader; 1 if there is no leader or the leader is unknown."})
    private static final class ShowCommand extends LeadershipCommand {

        @Parameters(paramLabel = "NAME", description = "Name of the leadership.")
        private String name = "";

        ShowCommand(Shell shell) {
            super(shell);
        }

        @Override
        String leadership() {
            return name;
        }
    }
}
