package io.arewealive.core.packages.rules;

import io.arewealive.core.failover.leadership.LeadershipView;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.FirstContact;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.ListedNodes;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceRecords;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The state of all packages at one moment, as known to this node.
 *
 * @param records the records from which the snapshot was read
 * @param definitions the definitions, by package name. The definitions and the desired states use the current node
 *     names
 * @param desiredStates the desired state of each package, with the revision of its record
 * @param packages the status of each package
 * @param status the status of the nodes
 * @param reporters the incarnations of the nodes that report their {@link Presence}, including this node
 * @param wall the cluster time
 */
public record PackagesSnapshot(
        RecordSnapshot records,
        SortedMap<String, PackageDefinition> definitions,
        Map<String, DesiredPackage> desiredStates,
        Map<String, PackageStatus> packages,
        ClusterStatus status,
        Map<NodeId, Long> reporters,
        Instant wall) {

    /** The desired state of a package and the revision of its record. The revision is 0 if there is no record. */
    public record DesiredPackage(DesiredPackageState desired, long revision) {
        private static final DesiredPackage NONE = new DesiredPackage(DesiredPackageState.DEFAULT, 0);
    }

    public static PackagesSnapshot read(
            RecordSnapshot records, ClusterStatus status, Map<NodeId, Long> reporters, Instant wall) {
        SortedMap<String, PackageDefinition> definitions = PackageRecords.definitions(records);
        Map<String, DesiredPackage> desiredStates = new TreeMap<>();
        for (var entry : definitions.entrySet()) {
            String name = entry.getKey();
            UnaryOperator<String> names = ListedNodes.of(name, records).currentNames(status);
            entry.setValue(entry.getValue().renamed(names));
            records.find(PackageRecords.DESIRED_STATES, name)
                    .ifPresent(desired -> desiredStates.put(
                            name,
                            new DesiredPackage(
                                    desired.renamed(names), records.revision(PackageRecords.DESIRED_STATES, name))));
        }
        Map<String, PackageStatus> packages = new TreeMap<>();
        PackageSection.read(
                        records, LeadershipView.lastKnown(records, status).withPrefix(PackageStatus.LEADERSHIP_PREFIX))
                .stream()
                .filter(each -> definitions.containsKey(each.name()))
                .forEach(each -> packages.put(each.name(), each));
        return new PackagesSnapshot(records, definitions, desiredStates, packages, status, reporters, wall);
    }

    public DesiredPackage desired(String name) {
        return desiredStates.getOrDefault(name, DesiredPackage.NONE);
    }

    /** Returns the name of this node. */
    String self() {
        return status.nodes().stream()
                .filter(row -> row.id().equals(status.viewerId()))
                .map(NodeStatus::name)
                .findFirst()
                .orElse(status.viewer());
    }

    /** Returns the names of the candidates. */
    List<String> candidates(String name) {
        return Optional.ofNullable(packages.get(name))
                .map(PackageStatus::candidates)
                .orElse(List.of());
    }

    /** Returns the node that holds the package. */
    Optional<LeaderRecord> holder(String name) {
        return PackageView.leadershipOf(name, records).held().map(HeldLease::holder);
    }

    public PackageView view(String name) {
        return new PackageView(name, records, status, wall);
    }

    /** Returns the incarnation of a node; 0 if the node cannot host packages or runs an earlier version. */
    long incarnationOf(NodeId node) {
        return reporters.getOrDefault(node, 0L);
    }

    /**
     * Returns true if a node's current process has reported in the current probe round, or if an operator has overruled
     * the node.
     */
    boolean hasReported(PackageView view, NodeId node) {
        long known = incarnationOf(node);
        // Normally the report must come from the node's known incarnation. If this node does not monitor the other node
        // directly, accept a newer incarnation too. In a large cluster, a restarted node's record can arrive long
        // before this node learns of the new incarnation.
        boolean isDistant = view.row(node).flatMap(NodeStatus::reportedBy).isPresent();
        return view.presence(node)
                .filter(each -> each.state() == Presence.State.OVERRULED
                        || (each.round() == view.round()
                                && (isDistant
                                        ? each.host().incarnation() >= known
                                        : each.host().incarnation() == known)))
                .isPresent();
    }

    boolean reportsLink(String name, String node, HostFacts.Link link) {
        return reports(name, node, each -> each.host().facts().link() == link);
    }

    boolean reportsFailedStart(String name, String node) {
        return reports(name, node, each -> each.host().facts().history().hasFailedStart());
    }

    boolean reportsDefect(String name, String node) {
        return reports(name, node, each -> each.defect().isPresent());
    }

    private boolean reports(String name, String node, Predicate<Presence> which) {
        return isNode(
                node,
                row -> records.find(PresenceRecords.PRESENCES, PresenceRecords.nameOf(name, row.id()))
                        .filter(which)
                        .isPresent());
    }

    boolean isNode(String node, Predicate<NodeStatus> which) {
        return status.nodes().stream().anyMatch(each -> each.name().equals(node) && which.test(each));
    }

    /** Returns whether the node can run packages now. */
    static boolean isAvailable(NodeStatus node) {
        return node.state() == NodeState.ONLINE && !isInMaintenance(node);
    }

    /**
     * Returns whether the node is not expected to run packages soon. A node whose state is still unknown may come up.
     */
    boolean isAway(NodeStatus node) {
        boolean isAbsent = node.state() == NodeState.OFFLINE || node.state() == NodeState.LEFT;
        return (isAbsent && !FirstContact.isAwaited(status, node)) || isInMaintenance(node);
    }

    /**
     * Returns true if the node is in maintenance. Cluster-wide maintenance does not count, because packages stay on
     * their nodes during it.
     */
    static boolean isInMaintenance(NodeStatus node) {
        return node.maintenance().filter(window -> !window.wholeCluster()).isPresent();
    }

    /** Returns whether another node could run the package now. */
    private boolean hasSuccessor(String name) {
        return candidates(name).stream()
                .anyMatch(each -> !each.equals(self()) && isNode(each, PackagesSnapshot::isAvailable));
    }

    /**
     * Returns true if this node, which is closing and has stopped the package, should keep waiting for another node to
     * run it.
     */
    public boolean isHandoverPending(String name) {
        boolean runs = Optional.ofNullable(packages.get(name))
                .filter(each -> each.node().filter(self()::equals).isEmpty())
                .map(PackageStatus::state)
                .filter(PackageState::isRunning)
                .isPresent();
        return !runs
                && status.quorum()
                && desired(name).desired().run()
                && hasSuccessor(name)
                && !hasFailedElsewhere(view(name))
                && !isOwnProbeAwaited();
    }

    /**
     * Returns true if the package has failed on another node. If so, a closing node stops waiting for the handover. The
     * closing node may be the only node that can run the package, so it should restart soon instead of waiting for
     * further attempts on other nodes.
     */
    private boolean hasFailedElsewhere(PackageView view) {
        return view.lastFailure().isPresent()
                && view.report().filter(last -> last.node().equals(self())).isEmpty();
    }

    /**
     * Returns true if other nodes are waiting for a probe from this node. If so, a closing node stops waiting for the
     * handover.
     *
     * <p>A closing node stops probing once it has stopped all its packages. If an operator command then starts a new
     * probe round, the other nodes cannot start the package until the closing node has left the cluster.
     */
    private boolean isOwnProbeAwaited() {
        return definitions.keySet().stream()
                .map(this::view)
                .anyMatch(view -> view.definition().scripted()
                        && view.round() != PackageView.NO_ROUND
                        && !view.mayRunHere()
                        && !hasReported(view, status.viewerId()));
    }
}
