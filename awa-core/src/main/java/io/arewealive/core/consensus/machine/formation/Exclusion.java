package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Detects that this node cannot reach the running cluster: the discovery table shows active instances, but this process
 * has never received a message from them. Instances that share a database but cannot connect to each other stay in this
 * state permanently. Called from the node's loop only.
 */
final class Exclusion {
    /**
     * How long this node must see an instance stay active in the table, without hearing from it, before it treats that
     * instance as unreachable. A replacement that starts alongside its predecessor usually connects within this time,
     * and so still takes over quickly.
     */
    private static final Duration WATCH_TIME = Duration.ofSeconds(3);

    /**
     * How long this node waits before it reports unreachable instances. This is longer than a slow instance needs for
     * its first connection.
     */
    private static final Duration REPORT_TIME = Duration.ofSeconds(12);

    private static final int MAX_NAMED = 3;

    private final MachineContext context;
    private final DiscoveryView view;
    private Map<NodeId, Watched> watched = Map.of();
    private Optional<LogHead> lastHead = Optional.empty();

    /**
     * An active instance from which this process has never received a message.
     *
     * @param firstNanos when this node first saw the instance in the table
     * @param writeNanos when this node last saw the instance write to the table
     */
    private record Watched(InstanceEntry entry, Optional<DiscoveryRow> row, long firstNanos, long writeNanos) {
        boolean hasWorkedFor(Duration time) {
            return writeNanos - firstNanos >= time.toNanos();
        }
    }

    Exclusion(MachineContext context, DiscoveryView view) {
        this.context = context;
        this.view = view;
    }

    /**
     * Updates the watched instances and the reported problem. Call after each successful read of the discovery table.
     */
    void tableRead() {
        boolean wasReported = context.discovery().hasReportedExclusion();
        Optional<LogHead> head = view.head();
        Optional<NodeId> headWriter = head.equals(lastHead) ? Optional.empty() : head.flatMap(LogHead::owner);
        lastHead = head;
        Map<NodeId, Watched> found = new TreeMap<>();
        view.instances()
                .filter(entry -> !context.raft().quorum() && isActiveStranger(entry))
                .forEach(entry -> found.put(entry.node(), watch(entry, headWriter.equals(Optional.of(entry.node())))));
        watched = found;
        Optional<Problem> problem = problem();
        context.discovery().setExclusion(problem.isPresent(), isReportedByCluster());
        if (problem.isPresent() != wasReported) {
            context.changes().changedNow();
            problem.ifPresent(
                    each -> context.emit(new Effect.LogLine(each.severity(), each.message() + "; " + each.remedy())));
        }
    }

    /**
     * Returns true if another instance is active and this process has never received a message from it. An instance is
     * active if any of the following holds:
     *
     * <ul>
     *   <li>Its row reports a quorum.
     *   <li>It owns the log in the database.
     *   <li>This class already tracks it. An instance thus stays active when it briefly loses its quorum, for example
     *       after a pause.
     * </ul>
     */
    private boolean isActiveStranger(InstanceEntry entry) {
        NodeId node = entry.node();
        boolean isActive = entry.quorum()
                || watched.containsKey(node)
                || view.head().flatMap(LogHead::owner).equals(Optional.of(node));
        return isActive && !node.equals(context.self()) && !view.wasEverHeard(node);
    }

    private Watched watch(InstanceEntry entry, boolean hasWrittenHead) {
        long now = context.nanos();
        Optional<DiscoveryRow> row = view.rowOf(entry.node());
        Watched before = watched.getOrDefault(entry.node(), new Watched(entry, row, now, now));
        boolean hasWritten = hasWrittenHead || !row.equals(before.row());
        return new Watched(entry, row, before.firstNanos(), hasWritten ? now : before.writeNanos());
    }

    /**
     * Returns true if this node knows the given leader only from the discovery table: the leader has written to the
     * table for a while, but this node has never received a message from it. Without a connection, this node cannot
     * tell whether that leader has paused or crashed.
     */
    boolean hasOnlyWatched(NodeId leader) {
        Watched found = watched.get(leader);
        return found != null && found.entry().quorum() && found.hasWorkedFor(WATCH_TIME);
    }

    /**
     * Returns the unreachable instances that have been active for the given time and still are. The list is empty if
     * this node has reached any active instance.
     */
    private List<InstanceEntry> unreachable(Duration time) {
        if (context.raft().quorum()
                || view.instances()
                        .anyMatch(entry ->
                                entry.quorum() && view.wasEverHeard(entry.node()) && view.isRenewed(entry.node()))) {
            return List.of();
        }
        return watched.values().stream()
                .filter(each ->
                        each.hasWorkedFor(time) && view.isRenewed(each.entry().node()))
                .map(Watched::entry)
                .filter(InstanceEntry::quorum)
                .toList();
    }

    /**
     * Returns true if the running cluster will raise the alert that this node cannot join. That is assumed if one of
     * the unreachable active instances has an alert receiver. This node then raises no such alert itself, because it
     * could not resolve its own alert after it has stopped.
     */
    private boolean isReportedByCluster() {
        return unreachable(WATCH_TIME).stream().anyMatch(InstanceEntry::hasReceivers);
    }

    Optional<Problem> problem() {
        List<InstanceEntry> active = unreachable(REPORT_TIME);
        if (active.isEmpty()) {
            return Optional.empty();
        }
        String names =
                active.stream().limit(MAX_NAMED).map(InstanceEntry::describe).collect(Collectors.joining(", "));
        return Optional.of(new Problem(
                ProblemCode.FORMATION_WAITS,
                Severity.WARNING,
                "discovery",
                "cannot reach " + names + (active.size() > MAX_NAMED ? " and others" : "") + ", where cluster "
                        + context.setup().cluster()
                        + " is active, so this instance runs no jobs or leader tasks and gets no locks",
                "instances must be able to connect to each other: check the firewall, NAT, awa.node.host and the keys on both sides;"
                        + " if one of them is a development machine, give it its own awa.cluster"
                        + loopbackHint(context)));
    }

    /**
     * Returns a hint to append to a remedy if this node has no TLS keys and other hosts therefore cannot reach it;
     * otherwise an empty string.
     */
    static String loopbackHint(MachineContext context) {
        return context.setup().isOnLoopback() && context.topology().view().size() <= 1
                ? "; instances on several hosts need awa.security.keystore or awa.discovery.keys=database"
                : "";
    }
}
