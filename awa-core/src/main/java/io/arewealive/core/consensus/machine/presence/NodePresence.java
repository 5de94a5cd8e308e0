package io.arewealive.core.consensus.machine.presence;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.liveness.Ring;
import io.arewealive.core.consensus.liveness.Transition;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.machine.context.PeerFacts;
import io.arewealive.core.consensus.machine.context.StepClock;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.event.EventType;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Tracks which nodes are present, as observed by this node, and passes changes on to the replicated log and the event
 * stream. Also sends this node's heartbeats. Called from the node's loop only.
 */
public final class NodePresence implements MachinePart {
    /**
     * In a large cluster, the connection to a node is closed once the node has been offline for this long. If the
     * connection stayed open, TCP might not retransmit on it until seconds after a partition has healed.
     */
    private static final long LASTING_LOSS_MILLIS = 2_000;

    private static final long CATCH_UP_REPEAT_NANOS = Duration.ofSeconds(2).toNanos();

    private final MachineContext context;
    private final StatusPolling statusPolling;

    /** Called when the state of a node changes, so that the leader reconsiders its failure decisions. */
    private final Runnable onEvidence;

    private final HeartbeatTiming timing;
    private final Set<NodeId> suspectedNodes = new HashSet<>();
    private final Set<NodeId> changedWithoutQuorum = new HashSet<>();
    private final DepartedNodes departedNodes = new DepartedNodes();
    private Consumer<Transition> observationListener = transition -> {};
    private long transitionCount;
    private long membershipChangeCount;

    /**
     * The latest nodes that contacted this node while it was not up to date. This node has connections to them, but its
     * node table may not list them yet.
     */
    private final Set<NodeId> contacts = BoundedMap.set(Ring.MAX_SMALL_CLUSTER);

    private Set<NodeId> reportedLost = Set.of();
    private boolean sendsHeartbeatsToAll;
    private OptionalLong catchUpIndex = OptionalLong.empty();
    private Optional<NodeId> catchUpSource = Optional.empty();
    private long catchUpAskedNanos;

    public NodePresence(MachineContext context, StatusPolling statusPolling, Runnable onEvidence) {
        this.context = context;
        this.statusPolling = statusPolling;
        this.onEvidence = onEvidence;
        this.timing = new HeartbeatTiming(context);
    }

    /**
     * Returns when the next heartbeat is due: once this node has sent nothing to some node for a heartbeat interval.
     */
    @Override
    public long deadlineNanos() {
        long now = context.nanos();
        long every = timing.intervalNanos();
        if (!maySendHeartbeats()) {
            return now + every;
        }
        long oldest = now;
        for (NodeId node : context.topology().heartbeatReceivers()) {
            oldest = Math.min(oldest, context.outbox().lastSentNanos(node));
        }
        return sendsHeartbeatsToAll ? now : oldest + every;
    }

    /** Returns the number of state changes of nodes so far. */
    public long transitionCount() {
        return transitionCount;
    }

    /** Returns how often the network view and the node table have changed so far. */
    public long membershipChangeCount() {
        return membershipChangeCount;
    }

    /**
     * Returns true if this node has observed a state change of the given node while there was no quorum to confirm it.
     */
    public boolean hasChangedWithoutQuorum(NodeId node) {
        return changedWithoutQuorum.contains(node);
    }

    /** Sets the listener for the state changes that this node observes itself. */
    public void onObservation(Consumer<Transition> listener) {
        observationListener = listener;
    }

    /** Sends a heartbeat to all receivers in this step, because Raft messages carry no facts. */
    public void announceFacts() {
        sendsHeartbeatsToAll = true;
    }

    /** Handles a new network view. All receivers get a heartbeat in this step, because one of them may be new. */
    public void viewChanged() {
        sendsHeartbeatsToAll = true;
        membershipChangeCount++;
        reportReachable();
        if (departedNodes.viewChanged(context.topology().view())) {
            reportLostNodes();
        }
    }

    /** Handles a message from a node of this cluster. */
    public void received(Input.Received in) {
        if (in.message() instanceof Message.Left) {
            if (context.topology().view().contains(in.from())) {
                departedNodes.left(in.from(), in.incarnation());
            }
            context.liveness()
                    .left(in.from(), in.incarnation(), context.clock().now())
                    .forEach(this::stateChanged);
            return;
        }
        if (departedNodes.received(in.from(), in.incarnation())) {
            reportLostNodes();
        }
        if (!context.member().isCaughtUp()
                || (!context.raft().quorum() && (isUnlisted(in.from()) || !context.isInTable()))) {
            addContacts(List.of(in.from()));
        }
        boolean proof = in.message() instanceof Message.PingReply;
        context.liveness()
                .received(in.from(), in.incarnation(), proof, arrivalTime(in))
                .forEach(this::stateChanged);
        if (suspectedNodes.contains(in.from()) && isHealthy(in.from())) {
            clearSuspicion(in.from());
        }
    }

    private boolean isUnlisted(NodeId node) {
        return context.liveness().peer(node).isEmpty();
    }

    /**
     * Called when a cluster member outside the view has answered this node's search. If this node has no quorum, it
     * pings that member. This node must make the first contact, because its row may have been deleted, and members do
     * not contact a node without a row.
     *
     * <p>No ping is sent shortly after startup, because this process may be a copy of a running node, and a copy must
     * be rejected before it contacts members.
     */
    public void memberReached(NodeId member) {
        if (!context.raft().quorum() && context.clock().uptimeNanos() > StepClock.STARTUP_NANOS) {
            statusPolling.ask(member);
        }
    }

    /** Adds nodes from which this node may pull the log as long as it knows no other sources. */
    public void addContacts(List<NodeId> nodes) {
        if (contacts.addAll(nodes)) {
            reportReachable();
        }
    }

    /**
     * Returns when a message arrived, which may be before this step. The time is backdated by at most one heartbeat
     * interval, because a longer wait means that this node itself was late.
     */
    private Now arrivalTime(Input.Received in) {
        long interval = timing.intervalNanos();
        long waited = Math.max(0, Math.min(interval, context.nanos() - in.atNanos()));
        return new Now(context.nanos() - waited, context.wallMillis() - waited / 1_000_000);
    }

    /**
     * Handles facts that a node reports about itself. The leader's facts also determine the log index that this node
     * must reach to be caught up.
     */
    public void factsReceived(NodeId from, NodeFacts facts) {
        if (context.state().table().find(from).isPresent()) {

            context.liveness().setAllowance(from, timing.allowanceNanos(from, facts));
            if (context.peers().reported(new PeerFacts.Report(from, facts, context.nanos(), context.lagOf(facts)))) {
                context.changes().addRows(List.of(from));
            }
        }
        if (context.raft().leader().filter(from::equals).isPresent()) {
            catchUpIndex = OptionalLong.of(facts.last());
        }
    }

    /**
     * Determines whether this node has caught up, which means that it has applied every entry that the leader had in
     * its log. It is not enough to apply the entries that the leader has applied. A new leader may have inherited
     * entries that it has not applied yet, but that were already acknowledged to a client.
     *
     * <p>Raft messages to voters do not contain the leader's last index. This node therefore asks for that index as
     * soon as it learns of a leader, and repeats the request in case the reply is lost.
     */
    public void updateCaughtUp() {
        if (context.raft().quorum()) {
            changedWithoutQuorum.clear();
        }
        if (context.member().isCaughtUp()) {
            if (context.raft().quorum()) {
                contacts.clear();
            }
            return;
        }
        Optional<NodeId> leader = context.member().inCluster() ? context.raft().leader() : Optional.empty();
        boolean isRepeated = !context.isLeader() && context.nanos() - catchUpAskedNanos >= CATCH_UP_REPEAT_NANOS;
        if (leader.isPresent() && (!leader.equals(catchUpSource) || isRepeated)) {
            catchUpSource = leader;
            catchUpAskedNanos = context.nanos();
            if (context.isLeader()) {
                catchUpIndex = OptionalLong.of(context.raft().lastIndex());
            } else {
                statusPolling.ask(leader.get());
            }
        }
        if (context.raft().quorum()
                && catchUpIndex.isPresent()
                && context.raft().applied() >= catchUpIndex.getAsLong()) {
            context.member().caughtUp();
            context.changes().changedNow();
        }
    }

    /**
     * Handles a closed connection, which is only a hint of a failure. This node notifies Raft immediately, and probes
     * the peer to find out whether its process has exited. If this node neither monitors the peer nor may pull the log
     * from it, these checks are left to the peer's neighbors and the leader.
     */
    public void connectionClosed(NodeId node) {
        if (departedNodes.connectionClosed(node)) {
            reportLostNodes();
        }
        boolean matters = context.liveness().isMonitored(node)
                || context.isLeader()
                || context.topology().preferredUpstreams().contains(node)
                || context.raft().membership().isVoter(node);
        if (matters && context.liveness().closed(node, context.clock().now())) {
            suspect(node);
            statusPolling.ask(node);
            context.state()
                    .table()
                    .find(node)
                    .ifPresent(row -> context.emit(new Effect.Dial(node, row.host(), row.port())));
        }
    }

    @Override
    public void resetForEpoch() {
        catchUpIndex = OptionalLong.empty();
        catchUpSource = Optional.empty();
        contacts.clear();
    }

    /** Handles a state change that this node has observed itself. */
    public void stateChanged(Transition transition) {
        record(transition);
        if (transition.to() == NodeState.SUSPECT || transition.to() == NodeState.ONLINE) {
            statusPolling.ask(transition.node());
        }
        if (transition.to() == NodeState.OFFLINE || transition.to() == NodeState.ONLINE) {
            reportLostNodes();
        }
        reportReachable();
        observationListener.accept(transition);
    }

    /**
     * Handles a state change that other nodes have observed. Many changes may arrive together, so call {@link
     * #reportChanges} after the last one.
     */
    public void stateReported(Transition transition) {
        record(transition);

        if (transition.to() == NodeState.ONLINE && context.liveness().isMonitored(transition.node())) {
            statusPolling.ask(transition.node());
        }
    }

    /** Passes reported state changes on to the channel and to Raft. */
    public void reportChanges() {
        reportLostNodes();
        reportReachable();
    }

    private void record(Transition transition) {
        transitionCount++;
        NodeId node = transition.node();
        if (!context.raft().quorum()) {
            changedWithoutQuorum.add(node);
        }
        String name = context.nameOf(node);
        boolean hasExplanation = !transition.reason().isEmpty() && transition.to() != NodeState.LEFT;
        context.localEvents()
                .add(
                        EventType.NODE_STATUS,
                        Severity.INFO,
                        name,
                        transition.to().describe(name) + (hasExplanation ? ": " + transition.reason() : ""),
                        Map.of(
                                "node", node.toString(),
                                "from", transition.from().word(),
                                "to", transition.to().word(),
                                "reason", transition.reason()));
        if (transition.to() == NodeState.ONLINE) {
            clearSuspicion(node);
        } else {
            suspect(node);
        }
        if (OfflineReason.of(transition.reason()) == OfflineReason.PROCESS_ENDED) {
            context.outbox().toRaft(new RaftInput.Ended(node));
        }
        onEvidence.run();
        context.changes().addRows(List.of(node));
        context.changes().hurry();
    }

    /** Reports to the channel which nodes must not be in its view. */
    private void reportLostNodes() {
        Set<NodeId> lost = new HashSet<>(departedNodes.all());
        context.liveness().peers().stream().filter(this::isLost).forEach(peer -> lost.add(peer.id()));
        if (!lost.equals(reportedLost)) {
            reportedLost = lost;
            context.emit(new Effect.SetSuspectedNodes(lost));
        }
    }

    /**
     * Returns true if a node must be removed from the network view. In a small cluster, every offline node is removed.
     * In a large cluster, the following rules apply:
     *
     * <ul>
     *   <li>A node that has left is removed at once. Most nodes have no connection to that node, and so cannot wait for
     *       the connection to close.
     *   <li>While this node has a quorum, an offline node stays as long as the log shows it as online.
     *   <li>Any other offline node is removed if its process has exited, or once it has been offline for a while.
     * </ul>
     *
     * <p>A large cluster limits removals because a removed node can return only through a view merge. On a busy
     * machine, the load of a merge delays further nodes.
     */
    private boolean isLost(Peer peer) {
        if (!context.topology().isLargeCluster()) {
            return peer.state() == NodeState.OFFLINE;
        }
        if (peer.state() != NodeState.OFFLINE || (context.raft().quorum() && context.isOnlineInLog(peer.id()))) {
            return peer.state() == NodeState.LEFT;
        }
        return OfflineReason.of(peer.reason()) == OfflineReason.PROCESS_ENDED
                || Math.abs(context.wallMillis() - peer.sinceMillis()) > LASTING_LOSS_MILLIS;
    }

    private void suspect(NodeId node) {
        if (suspectedNodes.add(node)) {
            context.outbox().toRaft(new RaftInput.Suspect(node, true));
        }
    }

    private void clearSuspicion(NodeId node) {
        if (suspectedNodes.remove(node)) {
            context.outbox().toRaft(new RaftInput.Suspect(node, false));
        }
    }

    private boolean isHealthy(NodeId node) {
        return context.liveness()
                .peer(node)
                .filter(peer -> peer.state() == NodeState.ONLINE && !peer.isClosed())
                .isPresent();
    }

    /**
     * Selects the heartbeat receivers for a small cluster: the nodes in the network view, and the running nodes outside
     * it. A node may join the cluster before it joins the view.
     */
    private void updateReceivers() {
        Set<NodeId> receivers = new LinkedHashSet<>(context.topology().otherNodes());
        for (Peer peer : context.liveness().monitoredPeers()) {
            if (peer.isExpected() || context.isPresumedRunning(peer)) {
                receivers.add(peer.id());
            }
        }
        context.topology().runningNodesFound(receivers);
    }

    /**
     * Reports to Raft the nodes from which an observer may pull the log: the voters and monitored nodes that are
     * online.
     */
    public void reportReachable() {
        updateReceivers();
        Set<NodeId> online = new HashSet<>(context.raft().membership().voters());
        context.liveness().monitoredPeers().forEach(peer -> online.add(peer.id()));
        online.removeIf(node -> !context.liveness().isOnline(node));
        if (online.isEmpty()) {
            online.addAll(sourcesWithoutTable());
        }
        // Also let Raft pull from nodes that have recently contacted this node. There may be no other source: the known
        // voters may be outdated, and a node without a row in the node table monitors no neighbors.
        contacts.stream()
                .filter(node -> isUnlisted(node) || (!context.isInTable() && isHealthy(node)))
                .forEach(online::add);

        if (context.member().inCluster()) {
            context.outbox().toRaft(new RaftInput.Reachable(List.copyOf(online)));
        }
    }

    /**
     * Returns the nodes from which to pull the log while no node in the node table is online.
     *
     * <p>Nodes that have recently contacted this node are preferred, because the members of the network view can be
     * poor sources:
     *
     * <ul>
     *   <li>If the view is large, pulling from its members would cost many connections.
     *   <li>If the view is small, it may contain only nodes that have no log either. This happens when the running
     *       cluster has suspended its own view.
     * </ul>
     */
    private Set<NodeId> sourcesWithoutTable() {
        Set<NodeId> sources = new HashSet<>(context.member().isCaughtUp() ? List.of() : contacts);
        if (sources.isEmpty() || !context.topology().isLargeCluster()) {
            sources.addAll(context.topology().otherNodes());
        }
        return sources;
    }

    /** Updates the monitored nodes and the known addresses from the node table. */
    public void updateMonitoredNodes() {
        Map<NodeId, Boolean> monitored = new HashMap<>();
        List<String> addresses = new ArrayList<>(context.setup().join());
        for (Node node : context.state().table().view().nodes()) {
            if (!node.id().equals(context.self())) {
                boolean isExpectedBack = node.lifetime() == Lifetime.PERMANENT
                        && context.maintenance(node.id()).isEmpty();
                monitored.put(node.id(), isExpectedBack);
                addresses.add(node.address());
            } else if (!node.address().equals(context.setup().self().address())) {
                // Also contact this node's recorded address: if this data directory is a copy, the original node may be
                // there.
                addresses.add(node.address());
            }
        }
        if (monitored.isEmpty()) {
            addresses.addAll(context.previousAddresses());
        }
        context.liveness().monitor(monitored, context.clock().now());
        updateReceivers();
        membershipChangeCount++;
        context.outbox()
                .retainSendTimes(node ->
                        monitored.containsKey(node) || context.topology().view().contains(node));
        context.peers().retain(monitored.keySet());
        // Clear the suspicion of deleted nodes, because they may return with the same id.
        suspectedNodes.stream()
                .filter(node -> !monitored.containsKey(node))
                .toList()
                .forEach(this::clearSuspicion);
        addresses.addAll(context.discovery().addresses());
        if (!context.discovery().awaitsAddresses()) {
            context.emit(new Effect.SetPeers(addresses.stream().distinct().toList()));
        }
    }

    /**
     * Sends a heartbeat to the nodes that have received nothing from this node for most of a heartbeat interval.
     * Sending slightly early saves a wake-up. Other messages from this node also serve as heartbeats.
     */
    public void sendHeartbeats() {
        if (!maySendHeartbeats()) {
            return;
        }
        long enough = timing.intervalNanos() * 17 / 20;
        List<NodeId> due = new ArrayList<>();
        for (NodeId node : context.topology().heartbeatReceivers()) {
            if (sendsHeartbeatsToAll || context.nanos() - context.outbox().lastSentNanos(node) >= enough) {
                due.add(node);
            }
        }
        if (!due.isEmpty()) {
            var beat = new Message.Heartbeat(statusPolling.ownFacts());
            due.forEach(node -> context.send(node, beat));
        }
        sendsHeartbeatsToAll = false;
    }

    /**
     * Returns true if all heartbeat receivers are known to be healthy. Their next heartbeats then contain nothing
     * urgent.
     */
    public boolean areAllHealthy() {
        for (NodeId node : context.topology().heartbeatReceivers()) {
            if (!isHealthy(node)) {
                return false;
            }
        }
        return maySendHeartbeats();
    }

    private boolean maySendHeartbeats() {
        return context.member().inCluster() && !context.member().isLeaving();
    }
}
