package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.liveness.Ring;
import io.arewealive.core.consensus.liveness.Transition;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.StepClock;
import io.arewealive.core.consensus.machine.presence.StatusPolling;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the nodes that this node monitors itself, and the nodes to which it sends heartbeats. Called from the node's
 * loop only.
 *
 * <p>In a small cluster these are all nodes. In a large cluster, this node monitors its neighbors on the {@link Ring},
 * the other voters if it is a voter, and any node whose state it has observed to differ from the failure decision in
 * the log. All other nodes are <em>distant</em>.
 *
 * <p>Two nodes may briefly disagree on whether they are neighbors. A node therefore also sends heartbeats to every node
 * that has pinged it recently, and pings the nodes that it monitors.
 */
final class Neighbours {

    /** How long a node receives heartbeats after it has pinged this node: two ping intervals plus a margin. */
    private static final long SUBSCRIPTION_NANOS = StatusPolling.PROBE_INTERVAL_NANOS * 5 / 2;

    /**
     * How long the loss of a node counts as recent, as a multiple of the suspect timeout. Recent losses make this node
     * look further along the ring for neighbors.
     */
    private static final int RECENT_LOSS_SUSPECTS = 5;

    /**
     * The extra time that a new neighbor gets for its first message, which may need a new connection, as a multiple of
     * the suspect timeout.
     */
    private static final int GRACE_SUSPECTS = 2;

    private final MachineContext context;
    private final StatusPolling statusPolling;
    private final AbsentNodePings absentNodePings;
    private final Set<NodeId> disputed = new HashSet<>();
    private final Map<NodeId, Long> lostNanos = new HashMap<>();
    private final Map<NodeId, Long> pingedNanos = new BoundedMap<>(NodeTableState.MAX_NODES);
    private Set<NodeId> ring = Set.of();

    Neighbours(MachineContext context, StatusPolling statusPolling, AbsentNodePings absentNodePings) {
        this.absentNodePings = absentNodePings;
        this.context = context;
        this.statusPolling = statusPolling;
    }

    /** Returns the neighbors on the ring that are online. */
    List<NodeId> online() {
        return ring.stream().filter(context.liveness()::isOnline).toList();
    }

    /**
     * Returns true if this node's observations agree with the log, it has seen no recent loss, and it sends heartbeats
     * only to nodes that it monitors.
     */
    boolean isAtRest() {
        return disputed.isEmpty()
                && lostNanos.isEmpty()
                && context.liveness()
                        .monitoredNodes()
                        .containsAll(context.topology().selectedReceivers());
    }

    /**
     * Subscribes the sender of a ping to this node's heartbeats. Returns true if the sender does not receive them yet.
     */
    boolean pinged(NodeId from) {
        if (context.member().isCaughtUp() && context.liveness().peer(from).isEmpty()) {
            // Ignore a sender that is not in the node table. Do so only after this node has caught up, because until
            // then the sender's row may just not have arrived.
            return false;
        }
        removeExpiredSubscriptions();
        pingedNanos.put(from, context.nanos());
        return !context.topology().heartbeatReceivers().contains(from);
    }

    private void removeExpiredSubscriptions() {
        pingedNanos.values().removeIf(since -> context.nanos() - since > SUBSCRIPTION_NANOS);
    }

    /** Records a state change that this node has observed itself. */
    void observed(Transition transition) {
        disputed.add(transition.node());
        if (transition.to() == NodeState.ONLINE || transition.to() == NodeState.LEFT) {
            lostNanos.remove(transition.node());
        } else {
            lostNanos.putIfAbsent(transition.node(), context.nanos());
        }
    }

    /**
     * Discards the losses that this node observed during a partition, so that the failure decisions in the log apply to
     * those nodes again. This node does not check whether the nodes are back, because that would need a connection to
     * each of them, and the views may take many seconds to merge.
     */
    void rejoined() {
        disputed.removeIf(node -> !context.liveness().isOnline(node));
    }

    /** Returns whether this node relies on its own observation of a node. */
    boolean isMonitored(NodeId node) {
        return context.liveness().isMonitored(node) || disputed.contains(node);
    }

    /** Determines whether the cluster is large. */
    void updateSize() {
        boolean usesTable = context.isInTable() || context.topology().isViewSuspended();
        int running = usesTable ? 1 : context.topology().view().size();
        // If this node is the leader and has no row in the node table, monitor all nodes. Such a leader has no
        // neighbors on the ring, and may be waiting to take over the name of a lost node.
        boolean needsAll = context.discovery().monitorsAllNodes() || (context.isLeader() && !context.isInTable());
        for (Peer peer : context.liveness().peers()) {
            if (peer.isExpected()
                    || context.topology().view().contains(peer.id())
                    || context.isPresumedRunning(peer)
                    || isCountedByLeader(peer)) {
                running += usesTable ? 1 : 0;
            }
        }
        context.topology().sizeDetermined(running > context.tuning().sizes().fullMesh() && !needsAll);
    }

    /**
     * Returns true if this node has never heard from the given peer, but counts the peer as running because the log
     * says that the peer is online.
     *
     * <p>The log can be trusted because the leader would have recorded the loss of the peer by now. The leader either
     * monitors all nodes itself, or learns of a loss from the reports of the peer's neighbors.
     */
    private boolean isCountedByLeader(Peer peer) {
        return peer.state() == NodeState.UNKNOWN
                && context.isOnlineInLog(peer.id())
                && context.isSynced()
                && !context.isLeader()
                && context.clock().uptimeNanos() > 3 * StepClock.STARTUP_NANOS;
    }

    /**
     * Updates the monitored nodes and the receivers of heartbeats.
     *
     * @param examined further nodes to monitor
     */
    void select(Set<NodeId> examined) {
        long now = context.nanos();
        long suspect = context.tuning().liveness().suspect().toNanos();
        disputed.removeIf(node ->
                context.liveness().peer(node).filter(context::differsFromLog).isEmpty());
        lostNanos.values().removeIf(since -> now - since > RECENT_LOSS_SUSPECTS * suspect);
        removeExpiredSubscriptions();

        // Select no neighbors while this node has no row, because a new node may still be replaying outdated versions
        // of the node table.
        ring = context.isInTable()
                ? Ring.neighbours(context.self(), context.liveness().nodes(), this::presence)
                : Set.of();
        Set<NodeId> monitored = new TreeSet<>(
                context.topology().isLargeCluster() ? ring : context.liveness().nodes());
        monitored.addAll(disputed);
        monitored.addAll(examined);
        monitored.addAll(fellowVoters());
        monitored.addAll(upstreamsInDoubt());
        boolean isUrgent = !lostNanos.isEmpty()
                || !examined.isEmpty()
                || !context.topology().isLargeCluster();
        context.liveness()
                .monitorOnly(monitored, context.clock().now(), isUrgent ? 0 : GRACE_SUSPECTS * suspect)
                .forEach(statusPolling::ask);

        monitored.removeIf(node -> !context.topology().view().contains(node)
                && context.liveness().peer(node).filter(Peer::isExpected).isEmpty());
        monitored.stream()
                .filter(node -> !context.liveness().isOnline(node)
                        && !context.topology().selectedReceivers().contains(node))
                .forEach(statusPolling::ask);
        monitored.addAll(pingedNanos.keySet());
        context.topology().neighboursSelected(monitored);
    }

    /**
     * Returns the nodes from which this node prefers to pull the log, but only while a neighbor is silent; otherwise an
     * empty list. The returned nodes are monitored in addition to the neighbors.
     *
     * <p>A silent neighbor may indicate a partition, and this node's log source may be on the other side. Without
     * monitoring, this node would notice that only after seconds, when its long poll times out.
     */
    private List<NodeId> upstreamsInDoubt() {
        boolean hasSilentNeighbour = lostNanos.keySet().stream()
                .flatMap(node -> context.liveness().peer(node).stream())
                .anyMatch(Peer::isSilent);
        return hasSilentNeighbour ? context.topology().preferredUpstreams() : List.of();
    }

    private List<NodeId> fellowVoters() {
        Membership membership = context.raft().membership();
        return membership.isVoter(context.self())
                ? membership
                        .allVoters()
                        .filter(context.liveness().nodes()::contains)
                        .toList()
                : List.of();
    }

    private Ring.Presence presence(NodeId node) {
        Peer peer = context.liveness().peer(node).orElseThrow();
        if (peer.state() == NodeState.ONLINE) {
            return context.wasHeardRecently(peer) ? Ring.Presence.HEARD : Ring.Presence.PRESUMED;
        }
        if (context.isPresumedRunning(peer) && !absentNodePings.isOverdue(node)) {
            return Ring.Presence.PRESUMED;
        }
        return lostNanos.containsKey(node) ? Ring.Presence.JUST_LOST : Ring.Presence.ABSENT;
    }
}
