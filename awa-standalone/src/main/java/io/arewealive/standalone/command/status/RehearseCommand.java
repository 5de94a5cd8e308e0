package io.arewealive.standalone.command.status;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.text.TextTable;
import jakarta.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Predicts the effects of losing a node, without changing anything. */
@Command(
        name = "rehearse",
        description = "Show what would move if a node were lost now, and whether writes would still be possible."
                + " Nothing is changed.",
        footer = {"", "Exit codes: 0 everything would continue, 1 something would stop."})
public final class RehearseCommand extends StatusQueryCommand {

    @Parameters(paramLabel = "NODE", description = "Name or id of the node.")
    private String name = "";

    public RehearseCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected int show(ClusterStatus status, Optional<Server> server) {
        NodeStatus node = status.nodes().stream()
                .filter(each -> each.name().equals(name) || each.id().toString().equals(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        Exit.FAILED, "no node has the name or id \"" + name + "\"; list all with: awa node list"));
        List<LeadershipStatus> moving = status.leaderships().stream()
                .filter(each -> each.leader().filter(node.name()::equals).isPresent())
                .toList();
        boolean canWrite = status.quorum() && (hasTieBreaker(status) || isMajorityWithout(node.name(), status));
        if (printing().json()) {
            var moves = Json.createArrayBuilder();
            moving.forEach(each -> {
                var move = Json.createObjectBuilder().add("name", each.name());
                each.next().ifPresentOrElse(next -> move.add("next", next), () -> move.addNull("next"));
                moves.add(move);
            });
            shell().print(JsonText.pretty(Json.createObjectBuilder()
                    .add("node", node.name())
                    .add("edits", canWrite)
                    .add("moves", moves)
                    .build()));
        } else {
            shell().print("writes " + (canWrite ? "continue" : "stop: the remaining voters are not a majority"));
            if (!moving.isEmpty()) {
                var table = new TextTable("Name", "From", "To");
                moving.forEach(
                        each -> table.row(each.name(), node.name(), each.next().orElse("none")));
                shell().print(table.lines(usesColors()));
            }
        }
        return canWrite && moving.stream().allMatch(each -> each.next().isPresent()) ? Exit.DONE : Exit.FAILED;
    }

    /** Returns whether two voters have a working tie-breaker, so that either can be lost. Otherwise the status contains a problem. */
    private static boolean hasTieBreaker(ClusterStatus status) {
        return status.voters().size() == 2
                && status.problems().stream()
                        .noneMatch(problem -> Set.of("cluster", "witness").contains(problem.subject()));
    }

    private static boolean isMajorityWithout(String lost, ClusterStatus status) {
        long left = status.nodes().stream()
                .filter(each -> !each.name().equals(lost)
                        && each.state() == NodeState.ONLINE
                        && status.voters().contains(each.name()))
                .count();
        return left > status.voters().size() / 2;
    }
}
