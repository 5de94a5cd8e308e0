package io.arewealive.core.packages.records;

import io.arewealive.core.consensus.state.OfflineReason;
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
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A view of where one package runs or may be running, based on the records and the node states at one moment. Nodes are
 * compared by id. Immutable.
 */
public final class PackageView {
    /** The value of {@link #round} while there is no probe round, so that no probe result counts. */
    public static final long NO_ROUND = 0;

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
     * Returns the number of the current probe round. In each round, all nodes must probe whether the package is running
     * on their host. Each change by an operator starts a new round.
     *
     * <p>Returns {@link #NO_ROUND} while the package is meant to be stopped or is in maintenance, because an operator
     * may then start the package manually at any time. As an exception, a due {@link Resumption} has its own round.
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

    /** Returns true if a node may be fenced, or may be presumed to have stopped the package. */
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

    /** Returns true if a server that shuts down now should leave the package running. */
    public boolean keepsRunning() {
        return isInMaintenance() && desired().run() && desired().keepsRunning();
    }

    /** Returns the presence on the node whose server has left the package running, if any. */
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

    /**
     * Returns a message that lists the addresses that the running package does not have yet; empty if it has all of
     * them.
     */
    public Optional<String> describePendingAddresses() {
        return presences()
                .filter(each -> each.mayRun() && hasLease(each))
                .map(each -> each.host().facts().history().pendingAddresses())
                .filter(addresses -> !addresses.isEmpty())
                .findFirst()
                .map(addresses -> "it gets " + String.join(", ", addresses) + " only at its next start");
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

    /** Returns the presence that is derived rather than stored, if any; see {@link ImpliedPresence}. */
    public Optional<Presence> implied() {
        return implied;
    }

    public long revisionOf(NodeId node) {
        return records.revision(PresenceRecords.PRESENCES, PresenceRecords.nameOf(name, node));
    }

    /** Returns the holder's presence, if the holder has started the package and is not the given node. */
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

    /** Returns the node's current name, or its last name if the node was deleted. */
    public String nameOf(Presence presence) {
        return row(presence.node()).map(NodeStatus::name).orElse(presence.host().name());
    }

    /**
     * Returns the node that has taken over the name of this presence's node, if any. A fence command receives only the
     * node name, so the command would fence the returned node by mistake.
     */
    public Optional<NodeStatus> namesake(Presence presence) {
        String node = nameOf(presence);
        return status.nodes().stream()
                .filter(row -> row.name().equals(node) && !row.id().equals(presence.node()))
                .findFirst();
    }

    /**
     * Returns the node's name for messages. A deleted node is called "the former ...", so that operators do not mistake
     * it for its replacement.
     */
    public String describe(Presence presence) {
        String address = presence.host().address();
        return row(presence.node()).isPresent()
                ? nameOf(presence)
                : "the former " + nameOf(presence) + (address.isEmpty() ? "" : " at " + address);
    }

    /** Returns true if no report can be expected from a node, which includes a node that is not in the node table. */
    public boolean isLost(NodeId node) {
        return row(node)
                .map(each -> switch (each.state()) {
                    case ONLINE, SUSPECT -> false;
                    case OFFLINE, LEFT -> !FirstContact.isAwaited(status, each);
                    case UNKNOWN -> each.since().plus(FirstContact.TIMEOUT).isBefore(status.takenAt());
                })
                .orElse(true);
    }

    /**
     * Returns true if a lost node has left or its server process has exited. The host is then probably still up, and
     * its stop supervisor may be stopping the packages.
     */
    public boolean hasServerEnded(NodeId node) {
        return row(node)
                .filter(each -> each.state() == NodeState.LEFT
                        || OfflineReason.of(each.reason()) == OfflineReason.PROCESS_ENDED)
                .isPresent();
    }

    /** Returns true if the online voters would still be a majority without the given nodes. */
    public boolean hasMajorityWithout(Set<NodeId> nodes) {
        long remaining = status.nodes().stream()
                .filter(each -> !nodes.contains(each.id())
                        && each.state() == NodeState.ONLINE
                        && status.voters().contains(each.name()))
                .count();
        return 2 * remaining > status.voters().size();
    }

    /**
     * Returns the presences of the nodes on which the package may be running.
     *
     * <p>A lost node's presence is normally omitted once the node's lease is gone. The presence is still included in
     * two cases:
     *
     * <ul>
     *   <li>The package {@linkplain Presence#outlastsNode outlasts its node}, so a timeout does not prove a stop.
     *   <li>Better evidence of the stop than a timeout can be expected, because the run has a fence or a watchdog, or
     *       the presence has a problem. This case does not apply in the state {@code UNANSWERED}, where the node has
     *       merely failed to answer a probe.
     * </ul>
     */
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

    /**
     * Returns a presence that prevents the package from starting or halting, and that is not expected to clear by
     * itself. The holder's presence is preferred.
     */
    public Optional<Presence> obstacle() {
        return unconfirmed()
                .filter(each -> each.problem().isPresent()
                        || (isLost(each.node())
                                && (each.outlastsNode() || (!desired().run() && !hasLease(each)))))
                .min(Comparator.comparing(each -> !hasLease(each)));
    }
}
