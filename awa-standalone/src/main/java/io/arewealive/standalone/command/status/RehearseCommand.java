package io.arewealive.standalone.command.status;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import io.arewealive.status.Section;
import jakarta.json.Json;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Predicts the effects of losing a node or a zone, without changing anything. */
@Command(
        name = "rehearse",
        description = "Simulate the loss of a node or zone: show which work would move, and whether writes"
                + " would still be possible. Nothing is changed.",
        footer = {"", "Exit codes: 0 if everything would continue; 1 if something would stop."})
public final class RehearseCommand extends StatusQueryCommand {

    @Parameters(paramLabel = "NODE", description = "Name or id of the node, or name of the zone.")
    private String name = "";

    @Option(names = "--zone", description = "Treat the name as a zone, even if a node has the same name.")
    private boolean isZone;

    /**
     * The simulated loss of a node or zone. {@code canWrite} is true if the cluster could still accept writes after the
     * loss. That result assumes that nothing listed in {@code dependsOn} fails too.
     */
    private record Loss(String kind, String name, List<String> nodes, boolean canWrite, List<String> dependsOn) {}

    /**
     * A leadership that would move because its leader is a lost node.
     *
     * @param successors the nodes that could take over; one of them would become the leader
     */
    private record Move(String name, String from, List<String> successors) {}

    public RehearseCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected int show(ClusterStatus status, Optional<Server> server) {
        Optional<Loss> nodeLoss = isZone ? Optional.empty() : lossOfNode(status);
        Loss loss = nodeLoss.or(() -> lossOfZone(status)).orElseThrow(() -> notFound(status));
        List<Move> moves = status.leaderships().stream()
                .filter(each -> each.leader().filter(loss.nodes()::contains).isPresent())
                .map(each -> new Move(each.name(), each.leader().orElseThrow(), successors(each, loss, status)))
                .toList();
        if (printing().json()) {
            printJson(loss, moves);
        } else {
            printText(loss, moves);
        }
        return loss.canWrite()
                        && moves.stream().noneMatch(move -> move.successors().isEmpty())
                ? Exit.DONE
                : Exit.FAILED;
    }

    private Optional<Loss> lossOfNode(ClusterStatus status) {
        return status.nodes().stream()
                .filter(each -> each.name().equals(name) || each.id().toString().equals(name))
                .findFirst()
                .map(NodeStatus::name)
                .map(node -> new Loss(
                        "node",
                        node,
                        List.of(node),
                        status.quorum() && (hasTieBreaker(status) || isMajorityWithout(node, status)),
                        List.of()));
    }

    private Optional<Loss> lossOfZone(ClusterStatus status) {
        return status.sections().of(Section.ZONES).stream()
                .filter(zone -> zone.name().equals(name))
                .findFirst()
                .map(zone ->
                        new Loss("zone", name, zone.nodes(), status.quorum() && !zone.essential(), zone.dependsOn()));
    }

    private CommandFailed notFound(ClusterStatus status) {
        boolean meansNode = !isZone && status.sections().of(Section.ZONES).isEmpty();
        return new CommandFailed(
                Exit.FAILED,
                meansNode
                        ? "no node has the name or id \"" + name + "\"; list all with: awa node list"
                        : "no " + (isZone ? "" : "node or ") + "zone has the name \"" + name
                                + "\"; awa status shows the nodes and their zones (awa.node.zone)");
    }

    /**
     * Returns the nodes that could take over a leadership. The status predicts one successor. If that successor is lost
     * too, any remaining candidate may take over.
     */
    private static List<String> successors(LeadershipStatus leadership, Loss loss, ClusterStatus status) {
        Optional<String> next = leadership.next();
        if (next.filter(loss.nodes()::contains).isEmpty()) {
            return next.stream().toList();
        }
        // A package that moves together with another package has no candidates of its own. Its predicted successor is
        // therefore not a candidate. For such a package, list all remaining nodes. The other package has a separate
        // entry in the output.
        boolean followsGroup = !leadership.candidates().contains(next.orElseThrow());
        return status.nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE && node.role() != Role.WITNESS)
                .map(NodeStatus::name)
                .filter(node -> !loss.nodes().contains(node)
                        && (followsGroup || leadership.candidates().contains(node)))
                .toList();
    }

    private void printJson(Loss loss, List<Move> moves) {
        var rows = Json.createArrayBuilder();
        for (Move move : moves) {
            rows.add(Json.createObjectBuilder()
                    .add("name", move.name())
                    .add(
                            "next",
                            move.successors().size() == 1
                                    ? Json.createValue(move.successors().get(0))
                                    : JsonValue.NULL)
                    .add("successors", Json.createArrayBuilder(move.successors())));
        }
        shell().print(JsonText.pretty(Json.createObjectBuilder()
                .add(loss.kind(), loss.name())
                .add("edits", loss.canWrite())
                .add("dependsOn", Json.createArrayBuilder(loss.dependsOn()))
                .add("moves", rows)
                .build()));
    }

    private void printText(Loss loss, List<Move> moves) {
        String condition = loss.dependsOn().isEmpty()
                ? ""
                : ", unless the zone also contains " + String.join(" or ", loss.dependsOn());
        shell().print("writes "
                + (loss.canWrite() ? "continue" + condition : "stop: the remaining voters are not a majority"));
        if (!moves.isEmpty()) {
            var table = new TextTable("Name", "From", "To");
            moves.forEach(move -> table.row(
                    move.name(),
                    move.from(),
                    move.successors().isEmpty() ? "none" : String.join(" or ", move.successors())));
            shell().print(table.lines(usesColors()));
            if (!loss.canWrite()) {
                shell().say("awa: nothing moves until there is a quorum again");
            }
        }
    }

    /**
     * Returns true if the cluster has two voters and a working tie-breaker, so that either voter can be lost. A missing
     * or failed tie-breaker causes a problem whose subject is {@code cluster} or {@code witness}. If the status lists
     * no such problem, the tie-breaker is assumed to work.
     */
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
