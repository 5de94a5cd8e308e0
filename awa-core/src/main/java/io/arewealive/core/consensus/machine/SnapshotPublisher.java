package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Publishes the snapshot that other threads read. While nothing changes in a large cluster, only the rows of this node, the monitored nodes and
 * the nodes with a problem are built each time; the others are reused for some seconds. Called from the node's loop only.
 */
final class SnapshotPublisher {

    /** The publication interval for changes that are not urgent. */
    private static final long INTERVAL_NANOS = Duration.ofMillis(500).toNanos();

    /** The maximum age of a published snapshot while nothing changes: readers must see that this node is still running. */
    private static final long MAX_AGE_NANOS = Duration.ofSeconds(1).toNanos();

    /** The maximum age of a reused row, of which only uptime, log position and the time of the report can be outdated. */
    private static final long MAX_ROW_AGE_NANOS = Duration.ofSeconds(5).toNanos();

    private final MachineContext context;
    private final StatusBuilder statusBuilder;
    private final LogView logView;
    private Optional<FullBuild> lastFullBuild = Optional.empty();
    private long publishedNanos;

    /**
     * A snapshot in which all rows were built.
     *
     * @param changingRows the positions in the node table of the rows that are built each time
     */
    private record FullBuild(NodeSnapshot snapshot, long atNanos, Set<NodeId> monitored, List<Integer> changingRows) {}

    SnapshotPublisher(MachineContext context, StatusBuilder statusBuilder) {
        this.context = context;
        this.statusBuilder = statusBuilder;
        this.logView = new LogView(context);
        this.publishedNanos = context.now.nanos() - MAX_AGE_NANOS;
    }

    long deadlineNanos() {
        return publishedNanos + (context.isChanged() ? INTERVAL_NANOS : MAX_AGE_NANOS);
    }

    void tick() {
        if (!context.isChangedNow() && deadlineNanos() - context.now.nanos() > 0) {
            return;
        }
        NodeSnapshot snapshot =
                lastFullBuild.filter(this::isReusable).map(this::update).orElseGet(this::buildAll);
        publishedNanos = context.now.nanos();
        context.published();
        context.emitFirst(new Effect.Publish(snapshot));
    }

    private boolean isReusable(FullBuild build) {
        return !context.isChanged()
                && context.now.nanos() - build.atNanos() < MAX_ROW_AGE_NANOS
                && build.monitored().equals(context.liveness.monitoredNodes());
    }

    private NodeSnapshot update(FullBuild build) {
        return snapshot(
                statusBuilder.update(build.snapshot().status(), build.changingRows()),
                logView.update(build.snapshot().log(), build.changingRows()));
    }

    private NodeSnapshot buildAll() {
        NodeSnapshot snapshot = snapshot(statusBuilder.build(), logView.build());
        lastFullBuild = context.isLargeCluster
                ? Optional.of(new FullBuild(
                        snapshot,
                        context.now.nanos(),
                        new TreeSet<>(context.liveness.monitoredNodes()),
                        changingRows(snapshot.status())))
                : Optional.empty();
        return snapshot;
    }

    private List<Integer> changingRows(ClusterStatus status) {
        Set<String> withProblem =
                status.problems().stream().map(Problem::subject).collect(Collectors.toSet());
        List<Integer> rows = new ArrayList<>();
        for (int i = 0; i < status.nodes().size(); i++) {
            NodeStatus node = status.nodes().get(i);
            if (node.id().equals(context.self())
                    || context.liveness.isMonitored(node.id())
                    || withProblem.contains(node.name())) {
                rows.add(i);
            }
        }
        return rows;
    }

    private NodeSnapshot snapshot(ClusterStatus status, NodeSnapshot.LogSummary log) {
        boolean joined = context.isSynced() && context.isInTable();
        return new NodeSnapshot(
                status,
                context.state.table().view(),
                context.state.replicatedSettings().values(),
                joined,
                context.refusal,
                context.state.events().lastNumber(),
                context.localEvents.last(),
                new NodeSnapshot.Keys(
                        context.state.kv(), context.state.replicatedSettings().kvMaxBytes(), context.freshness),
                log);
    }
}
