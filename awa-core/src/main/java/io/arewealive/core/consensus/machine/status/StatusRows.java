package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.StatusChanges;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.log.LogMember;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Caches the rows of all nodes for the status and the log summary, in the order of the node table. Only rows that may
 * have changed are rebuilt: the rows that {@link StatusChanges} names, and the rows of this node, the monitored nodes
 * and the nodes with a problem. Called from the node's loop only.
 */
final class StatusRows {

    /** The maximum age of a reused row. Only its uptime, log position and report time can be outdated. */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(5).toNanos();

    private record Row(Node node, NodeStatus status, LogMember member) {}

    private final MachineContext context;
    private final StatusBuilder statusBuilder;
    private final LogView logView;
    private final Map<NodeId, Integer> positions = new HashMap<>();
    private final List<Row> rows = new ArrayList<>();
    /** The nodes whose rows were built last time because they were monitored, or had a problem. */
    private final Set<NodeId> unsteady = new HashSet<>();

    private long tableVersion;
    private long allBuiltNanos;

    /** The status and the summary of the log. */
    record Result(ClusterStatus status, NodeSnapshot.LogSummary log) {}

    StatusRows(MachineContext context, StatusBuilder statusBuilder) {
        this.context = context;
        this.statusBuilder = statusBuilder;
        this.logView = new LogView(context);
    }

    Result update(StatusChanges changes) {
        List<NodeStatus> built = needsAll(changes) ? buildAll() : buildChanged(changes.rows());
        List<NodeStatus> nodes = new ArrayList<>(rows.size());
        List<LogMember> members = new ArrayList<>(rows.size());
        for (Row row : rows) {
            nodes.add(row.status());
            members.add(row.member());
        }
        ClusterStatus status = statusBuilder.status(nodes, built);
        if (context.topology().isLargeCluster()) {
            findUnsteady(built, status.problems());
        }
        return new Result(status, logView.summary(members));
    }

    private boolean needsAll(StatusChanges changes) {
        return !context.topology().isLargeCluster()
                || unsteady.isEmpty()
                || changes.affectsAllRows()
                || context.nanos() - allBuiltNanos >= MAX_AGE_NANOS;
    }

    private List<NodeStatus> buildAll() {
        allBuiltNanos = context.nanos();
        unsteady.clear();
        statusBuilder.findHighestVersion();
        rows.clear();
        arrange();
        return rows.stream().map(Row::status).toList();
    }

    private List<NodeStatus> buildChanged(Set<NodeId> changed) {
        Set<NodeId> nodes = new HashSet<>(changed);
        statusBuilder.raiseHighestVersion(changed);
        Set<NodeId> edited = tableVersion == context.state().table().version() ? Set.of() : arrange();
        nodes.addAll(edited);
        nodes.addAll(unsteady);
        nodes.addAll(context.liveness().monitoredNodes());
        List<NodeStatus> built = new ArrayList<>();
        nodes.stream().map(positions::get).filter(Objects::nonNull).sorted().forEach(position -> {
            Node node = rows.get(position).node();
            if (!edited.contains(node.id())) {
                rows.set(position, build(node));
            }
            built.add(rows.get(position).status());
        });
        return built;
    }

    /**
     * Sorts the rows like the node table, and builds the rows that are new or edited in that table. Returns the nodes
     * of those rows.
     */
    private Set<NodeId> arrange() {
        Set<NodeId> edited = new HashSet<>();
        Map<NodeId, Row> previous = new HashMap<>();
        rows.forEach(row -> previous.put(row.node().id(), row));
        rows.clear();
        positions.clear();
        tableVersion = context.state().table().version();
        for (Node node : context.state().table().view().nodes()) {
            Row row = previous.get(node.id());
            if (row == null || !row.node().equals(node)) {
                row = build(node);
                edited.add(node.id());
            }
            positions.put(node.id(), rows.size());
            rows.add(row);
        }
        return edited;
    }

    private Row build(Node node) {
        return new Row(node, statusBuilder.row(node), logView.member(node));
    }

    private void findUnsteady(List<NodeStatus> built, List<Problem> problems) {
        Set<String> subjects = problems.stream().map(Problem::subject).collect(Collectors.toSet());
        unsteady.clear();
        unsteady.add(context.self());
        unsteady.addAll(context.liveness().monitoredNodes());
        built.stream().filter(row -> subjects.contains(row.name())).forEach(row -> unsteady.add(row.id()));
    }
}
