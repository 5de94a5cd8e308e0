package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.machine.context.LocalMember;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.presence.NodePresence;
import io.arewealive.core.consensus.machine.presence.StatusPolling;
import io.arewealive.core.consensus.machine.tree.PullTree;
import io.arewealive.core.consensus.machine.tree.TreeRouting;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Coordinates failure detection in a cluster of more than six nodes, where each node monitors only its {@link
 * Neighbours}. Nodes report their observations to the leader ({@link LeaderReports}). The leader writes confirmed
 * failures to the log ({@link FailureConfirmation}), and all nodes adopt them from there ({@link DistantNodes}).
 * Without a quorum, the {@link ObservationRelay} replaces the log. Called from the node's loop only.
 */
public final class LargeClusterMonitoring implements MachinePart {
    /**
     * The interval at which the monitored nodes are selected again even without a change, so that expired entries are
     * removed.
     */
    private static final long UPDATE_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    /**
     * How often the monitored nodes are selected again once monitoring has been stable for a while. Nothing is expected
     * to expire in that state, so the interval can be longer than usual. That saves work, because each selection visits
     * all nodes.
     */
    private static final long RESTING_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    /**
     * How long after a change monitoring counts as stable again. This exceeds the time for which losses and previous
     * states are remembered.
     */
    private static final long SETTLING_NANOS = Duration.ofSeconds(15).toNanos();

    private final MachineContext context;
    private final StatusPolling statusPolling;
    private final NodePresence presence;

    /** Called when a report brings new evidence, so that the leader reconsiders its failure decisions. */
    private final Runnable onEvidence;

    private final FailureConfirmation confirmation;
    private final ViewSuspension viewSuspension;
    private final AbsentNodePings absentNodePings;
    private final QuorumReturn quorumReturn;
    private final Neighbours neighbours;
    private final DistantNodes distantNodes;
    private final FactsDirectory factsDirectory;
    private final LeaderReports reports;
    private final ObservationRelay relay;
    private final PullTree pullTree;
    private final OverloadBackoff backoff;
    private Optional<Basis> basis = Optional.empty();

    private long nextUpdateNanos;
    private long unsettledUntilNanos;

    /**
     * True if the node table or the view has more than six nodes, or the view has ever been suspended. Otherwise this
     * class has nothing to do.
     */
    private boolean isActive;

    /** The inputs of the selection of monitored nodes, in a form that is cheap to compare in every step. */
    private record Basis(
            long presenceChanges,
            long decisionChanges,
            long protocolChanges,
            Membership voters,
            Optional<NodeId> lastLeader,
            boolean isLeader,
            boolean hasQuorum,
            boolean isRejoining) {}

    public LargeClusterMonitoring(
            MachineContext context,
            StatusPolling statusPolling,
            NodePresence presence,
            Runnable onEvidence,
            FailureConfirmation confirmation,
            TreeRouting routing,
            RandomGenerator random) {
        this.context = context;
        this.statusPolling = statusPolling;
        this.presence = presence;
        this.onEvidence = onEvidence;
        this.confirmation = confirmation;
        this.viewSuspension = new ViewSuspension(context);
        this.absentNodePings = new AbsentNodePings(context, statusPolling);
        this.neighbours = new Neighbours(context, statusPolling, absentNodePings);
        this.quorumReturn = new QuorumReturn(context);
        this.distantNodes = new DistantNodes(context, neighbours, presence, quorumReturn);
        this.factsDirectory = new FactsDirectory(context, statusPolling, routing);
        this.reports = new LeaderReports(context, statusPolling, factsDirectory, routing, quorumReturn, random);
        this.relay = new ObservationRelay(context, neighbours, distantNodes);
        this.pullTree = new PullTree(context);
        this.backoff = new OverloadBackoff(context);
        presence.onObservation(transition -> {
            if (isActive) {
                neighbours.observed(transition);
                relay.observed(transition.node(), transition.to(), transition.reason());
            }
        });
    }

    public void pinged(NodeId from) {
        if (neighbours.pinged(from)) {
            basis = Optional.empty();
        }
    }

    public void received(NodeId from, long incarnation, MonitoringMessage message) {
        if (message instanceof MonitoringMessage.Report report
                && context.isLeader()
                && context.liveness().peer(from).isPresent()
                && !factsDirectory.isOvertaken(from, incarnation, report)) {
            factsDirectory.reported(from, incarnation, report);
            if (confirmation.reported(from, report.observations())) {
                basis = Optional.empty();
                onEvidence.run();
            }
            report.observations().stream()
                    .filter(each -> OfflineReason.of(each.reason()) == OfflineReason.PROCESS_ENDED)
                    .forEach(this::checkProcess);
            report.observations().forEach(this::checkReturn);
        } else if (message instanceof MonitoringMessage.FactsUpdate update) {
            factsDirectory.updated(update);
        } else if (message instanceof MonitoringMessage.Relay relayed) {
            relay.received(from, relayed);
        } else if (message instanceof MonitoringMessage.UpstreamLost lost
                && context.topology().preferredUpstreams().contains(lost.upstream())) {
            context.outbox().toRaft(new RaftInput.UpstreamLost(lost.upstream()));
        }
    }

    /**
     * Makes the leader probe a node whose process is reported to have exited, as if the leader's own connection to it
     * had closed.
     */
    private void checkProcess(MonitoringMessage.Observation ended) {
        if (context.liveness()
                .peer(ended.node())
                .filter(peer -> !context.liveness().isMonitored(peer.id()))
                .isPresent()) {
            presence.connectionClosed(ended.node());
        }
    }

    /**
     * Makes the leader ping a node that is reported to be back, if the view is suspended. Otherwise the leader pings
     * the node when it appears in the view.
     */
    private void checkReturn(MonitoringMessage.Observation observation) {
        NodeId node = observation.node();
        if (context.topology().isViewSuspended()
                && observation.state() == NodeState.ONLINE
                && !context.isOnline(node)) {
            statusPolling.ask(node);
        }
    }

    /** Asks the leader for the latest facts of the distant nodes. */
    public void refreshFacts() {
        if (context.topology().isLargeCluster()) {
            reports.sendDirectly();
        }
    }

    @Override
    public void resetForEpoch() {
        factsDirectory.resetForEpoch();
        basis = Optional.empty();
    }

    public void tick() {
        boolean wasActive = isActive;
        isActive = Math.max(
                                context.liveness().nodes().size() + 1,
                                context.topology().view().size())
                        > context.tuning().sizes().fullMesh()
                || viewSuspension.wasEverSuspended();
        if (!isActive && !wasActive && !OverloadBackoff.isActive(context)) {
            return;
        }
        boolean hasChanged = isActive != wasActive || !basis.equals(Optional.of(currentBasis()));
        if (hasChanged) {
            unsettledUntilNanos = context.nanos() + SETTLING_NANOS;
        }
        if (hasChanged || context.nanos() - nextUpdateNanos >= 0) {
            update();
        }
        reports.tick();
        absentNodePings.tick();
        relay.tick();
    }

    private void update() {
        boolean hasQuorum = hasQuorum();
        QuorumReturn.Change change = quorumReturn.update(hasQuorum);
        if (change != QuorumReturn.Change.NONE) {
            reports.quorumReturned();
        }
        if (change == QuorumReturn.Change.REJOINED) {
            neighbours.rejoined();
        }
        viewSuspension.update();
        neighbours.updateSize();
        backoff.update();
        confirmation.update();
        Set<NodeId> examined = confirmation.nodesToExamine();
        neighbours.select(examined);
        // Relay even if this node counts the cluster as small, because a neighbor may still count more than six nodes.
        relay.setActive(isActive && !hasQuorum);
        long transitions = presence.transitionCount();
        if (context.member().isCaughtUp()) {
            distantNodes.followLog(node -> relay.latestOf(node).isPresent());
        }
        if (transitions != presence.transitionCount()) {
            neighbours.select(examined);
        }
        presence.reportChanges();
        reports.update();
        pullTree.update();
        basis = Optional.of(currentBasis());
        boolean isSettled =
                context.nanos() - unsettledUntilNanos > 0 && hasQuorum && examined.isEmpty() && neighbours.isAtRest();
        context.topology().neighboursSettled(isSettled);
        nextUpdateNanos = context.nanos() + (isSettled ? RESTING_INTERVAL_NANOS : UPDATE_INTERVAL_NANOS);
    }

    private boolean hasQuorum() {
        return context.member().isCaughtUp() && context.raft().quorum();
    }

    private Basis currentBasis() {
        return new Basis(
                presence.transitionCount() + presence.membershipChangeCount(),
                context.state().failureDecisions().alarms().changeCount(),
                context.state().protocolChangeCount(),
                context.raft().membership(),
                context.member().leaderContact().map(LocalMember.LeaderContact::leader),
                context.isLeader(),
                hasQuorum(),
                quorumReturn.isRejoining());
    }

    @Override
    public long deadlineNanos() {
        return relay.deadlineNanos();
    }

    /** Returns the latest observation of a node that neighbors have relayed since the quorum was lost. */
    public Optional<MonitoringMessage.RelayedObservation> relayedObservation(NodeId node) {
        return relay.latestOf(node);
    }
}
