package io.arewealive.core.packages.records;

import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.controller.Protocols;
import io.arewealive.core.failover.leadership.LeadershipStates;
import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.packages.records.Presence.State;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.PackageStatus;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Where one package runs or may run, according to the records and the nodes at one moment. Nodes are compared by id. Immutable. */
public final class PackageView {
    /** The round while no probe counts. */
    public static final long NO_ROUND = 0;

    /** A node that has just started knows nothing about the others yet. */
    private static final Duration FIRST_CONTACT = Duration.ofSeconds(10);

    private final String name;
    private final RecordSnapshot records;
    private final ClusterStatus status;
    private final Instant now;
    private final LeadershipState leadership;
    private final SortedMap<NodeId, Presence> presences;
    private final Optional<Presence> implied;

    public PackageView(String name, RecordSnapshot records, ClusterStatus status, Instant now) {
        this.name = name;
        this.records = records;
        this.status = status;
        this.now = now;
        this.leadership = leadershipOf(name, records);
        SortedMap<NodeId, Presence> all = PresenceRecords.read(name, records);
        this.implied = new ImpliedPresence(definition(), leadership, all.values(), status.nodes())
                .find(report())
                .filter(each ->
                        !all.getOrDefault(each.node(), each.in(State.STOPPED)).mayRun());
        implied.ifPresent(each -> all.put(each.node(), each));
        this.presences = all;
    }

    public static LeadershipState leadershipOf(String name, RecordSnapshot records) {
        return LeadershipStates.of(records)
                .leaderships()
                .getOrDefault(PackageStatus.LEADERSHIP_PREFIX + name, LeadershipState.UNKNOWN);
    }

    public String name() {
        return name;
    }

    public RecordSnapshot records() {
        return records;
    }

    public ClusterStatus status() {
        return status;
    }

    public Instant now() {
        return now;
    }

    public boolean isDefined() {
        return records.find(PackageRecords.DEFINITIONS, name).isPresent();
    }

    public PackageDefinition definition() {
        return records.find(PackageRecords.DEFINITIONS, name).orElse(PackageDefinition.DEFAULT);
    }

    public DesiredPackageState desired() {
        return PackageRecords.desiredState(name, records);
    }

    public Optional<PackageReport> report() {
        return PackageRecords.report(name, records);
    }

    /** Returns why the package has failed, if no start has succeeded since. */
    public Optional<String> lastFailure() {
        return report().filter(last -> switch (last.state()) {
                    case FAILING, FAILED, WAITING, STARTING -> true;
                    case RUNNING, DEGRADED, HALTING, HALTED, BLOCKED -> false;
                })
                .flatMap(PackageReport::problem);
    }

    public boolean isInMaintenance() {
        return desired().restAt(now).isPresent();
    }

    /**
     * Returns the number of the current round of probes. Each change by an operator begins a new one. There is none while the package is
     * stopped or in maintenance, because an operator may then start it by hand, except for a {@link Resumption}.
     */
    public long round() {
        if (resumption().filter(Resumption::isDue).isPresent()) {
            return records.revision(Resumption.RECORDS, name);
        }
        return !allowsTakeover()
                ? NO_ROUND
                : Math.max(
                        records.revision(PackageRecords.DEFINITIONS, name),
                        records.revision(PackageRecords.DESIRED_STATES, name));
    }

    /** Returns whether a node may be fenced, or presumed to have stopped the package. */
    public boolean allowsTakeover() {
        return isDefined() && desired().run() && !isInMaintenance();
    }

    /** Returns the resumption that belongs to the current maintenance. */
    public Optional<Resumption> resumption() {
        return records.find(Resumption.RECORDS, name)
                .filter(each -> isInMaintenance()
                        && desired().run()
                        && each.desiredRevision() == records.revision(PackageRecords.DESIRED_STATES, name));
    }

    /** Returns whether a server that closes now should leave the package running. */
    public boolean keepsRunning() {
        return isInMaintenance() && desired().run() && desired().keepsRunning();
    }

    /** Returns where a server has left the package running. */
    public Optional<Presence> kept() {
        return presences().filter(each -> each.state() == State.KEPT).findFirst();
    }

    /** Returns the presence of a holder that is still waiting for systemd to stop the package. */
    public Optional<Presence> stoppingSlowly() {
        return presences()
                .filter(each -> each.run().slowStop().isPresent() && each.mayRun() && !each.isStray())
                .filter(each -> status.quorum() && hasLease(each) && !isLost(each.node()))
                .findFirst();
    }

    /** Says which addresses the running package does not have yet; empty if it has all. */
    public Optional<String> describePendingAddresses() {
        return presences()
                .filter(each -> each.mayRun() && hasLease(each))
                .map(each -> each.host().facts().history().pendingAddresses())
                .filter(addresses -> !addresses.isEmpty())
                .findFirst()
                .map(addresses -> "it gets " + String.join(", ", addresses) + " only at its next start");
    }

    /** Returns whether no node is known to have an earlier version of the protocol. */
    public boolean allNodesSupport(int protocol) {
        return Protocols.allSupport(status, protocol);
    }

    public Optional<HeldLease> held() {
        return leadership.held();
    }

    public List<NodeId> candidates() {
        return leadership.candidates().stream().map(Candidate::node).toList();
    }

    /** Returns whether the lease with this number is the current one. */
    public boolean isCurrent(long token) {
        return held().filter(held -> held.lease() == token).isPresent();
    }

    public boolean hasLease(Presence presence) {
        return isCurrent(presence.run().token());
    }

    public Stream<Presence> presences() {
        return presences.values().stream();
    }

    /** Returns the presences on all nodes but this one. */
    public Stream<Presence> others() {
        return presences().filter(each -> !each.node().equals(status.viewerId()));
    }

    public Optional<Presence> presence(NodeId node) {
        return Optional.ofNullable(presences.get(node));
    }

    public Optional<Presence> own() {
        return presence(status.viewerId());
    }

    public boolean mayRunHere() {
        return own().filter(Presence::mayRun).isPresent();
    }

    /** Returns the presence that is not stored; see {@link ImpliedPresence}. */
    public Optional<Presence> implied() {
        return implied;
    }

    public long revisionOf(NodeId node) {
        return records.revision(PresenceRecords.PRESENCES, PresenceRecords.nameOf(name, node));
    }

    /** Returns the presence of the holder, if that has started the package and is not the given node. */
    public Optional<Presence> startedBeside(NodeId node) {
        return presences()
                .filter(each -> each.state() == State.STARTED
                        && hasLease(each)
                        && !each.node().equals(node))
                .findFirst();
    }

    public Optional<NodeStatus> row(NodeId node) {
        return status.nodes().stream().filter(each -> each.id().equals(node)).findFirst();
    }

    /** Returns the current name of the node, or its last one if it was deleted. */
    public String nameOf(Presence presence) {
        return row(presence.node()).map(NodeStatus::name).orElse(presence.host().name());
    }

    /** Returns another node with the name that the fence command would receive. */
    public Optional<NodeStatus> namesake(Presence presence) {
        String node = nameOf(presence);
        return status.nodes().stream()
                .filter(row -> row.name().equals(node) && !row.id().equals(presence.node()))
                .findFirst();
    }

    /** Names the node for operators, who must not take it for its replacement. */
    public String describe(Presence presence) {
        String address = presence.host().address();
        return row(presence.node()).isPresent()
                ? nameOf(presence)
                : "the former " + nameOf(presence) + (address.isEmpty() ? "" : " at " + address);
    }

    /** Returns whether no report can be expected from a node. That includes one that is not in the node table. */
    public boolean isLost(NodeId node) {
        return row(node)
                .map(each -> switch (each.state()) {
                    case ONLINE, SUSPECT -> false;
                    case OFFLINE, LEFT -> true;
                    case UNKNOWN -> each.since().plus(FIRST_CONTACT).isBefore(status.takenAt());
                })
                .orElse(true);
    }

    /** Returns whether only the server of a lost node is known to be gone, so that its stop supervisor may be at work. */
    public boolean hasServerEnded(NodeId node) {
        return row(node)
                .filter(each -> each.state() == NodeState.LEFT
                        || OfflineReason.of(each.reason()) == OfflineReason.PROCESS_ENDED)
                .isPresent();
    }

    /** Returns whether the other voters that are online are a majority. */
    public boolean hasMajorityWithout(Set<NodeId> nodes) {
        long remaining = status.nodes().stream()
                .filter(each -> !nodes.contains(each.id())
                        && each.state() == NodeState.ONLINE
                        && status.voters().contains(each.name()))
                .count();
        return 2 * remaining > status.voters().size();
    }

    /** Returns the presences that may run, except on lost nodes where the end of the lease is all that can be known. */
    public Stream<Presence> unconfirmed() {
        return presences()
                .filter(Presence::mayRun)
                .filter(each -> !isLost(each.node())
                        || each.outlastsNode()
                        || hasLease(each)
                        || (each.state() != State.UNANSWERED
                                && (each.run().hasFence()
                                        || each.run().guard().byWatchdog()
                                        || each.problem().isPresent())));
    }

    /** Returns the first presence that keeps the package from starting or halting, and is not expected to clear by itself. */
    public Optional<Presence> obstacle() {
        return unconfirmed()
                .filter(each -> each.problem().isPresent()
                        || (isLost(each.node())
                                && (each.outlastsNode() || (!desired().run() && !hasLease(each)))))
                .min(Comparator.comparing(each -> !hasLease(each)));
    }
}
