package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.presence.NodePresence;
import io.arewealive.core.consensus.step.MonitoringMessage.Observation;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Adopts the states of distant nodes, which are the nodes that this node does not monitor itself. The states come from
 * the failure decisions in the log or, without a quorum, from the observations that neighbors relay. Called from the
 * node's loop only.
 *
 * <p>For a monitored node, this node's own observation takes precedence, with two exceptions:
 *
 * <ul>
 *   <li>A reported loss is adopted if this node has not heard from the monitored node recently either.
 *   <li>A new failure decision is adopted if this node observes the monitored node as neither online nor suspect. For
 *       example, the log says that a lost node is back, but this node has not heard from it yet. The node then counts
 *       as online, and gets the full timeout to be heard before this node contradicts the decision.
 * </ul>
 */
final class DistantNodes {
    private final MachineContext context;
    private final Neighbours neighbours;
    private final NodePresence presence;
    private final QuorumReturn quorumReturn;

    private final Map<NodeId, Decision> decisionsSeen = new HashMap<>();
    private final Set<NodeId> postponed = new HashSet<>();

    /** Identifies a failure decision. The start time distinguishes one outage from the next. */
    private record Decision(NodeState state, long awaySinceMillis) {}

    DistantNodes(MachineContext context, Neighbours neighbours, NodePresence presence, QuorumReturn quorumReturn) {
        this.context = context;
        this.neighbours = neighbours;
        this.presence = presence;
        this.quorumReturn = quorumReturn;
    }

    /**
     * Adopts the failure decisions in the log. Without a quorum, adopts only the decisions that an earlier call has
     * postponed because they may have been outdated. Call only after this node has caught up with the log.
     */
    void followLog(Predicate<NodeId> isRelayed) {
        boolean isRejoining = quorumReturn.isRejoining();
        // Just after an election, the log may still show a node as online that neighbors have reported as offline.
        // Keep showing such a node as offline, because the new leader is about to record the failure.
        boolean keepsLosses = quorumReturn.isRepairing();
        quorumReturn.updateOwnSide();
        decisionsSeen.keySet().retainAll(context.liveness().nodes());
        postponed.retainAll(context.liveness().nodes());
        for (Peer peer : context.liveness().peers()) {
            context.state().nodeCondition(peer.id()).ifPresent(condition -> {
                if ((isRejoining && peer.state() != NodeState.UNKNOWN) || quorumReturn.isAwaited(peer.id())) {
                    postponed.add(peer.id());
                    return;
                }
                if (!postponed.remove(peer.id()) && !context.raft().quorum()) {
                    return;
                }
                var decision = new Decision(condition.state(), condition.awaySinceMillis());
                Decision before = decisionsSeen.put(peer.id(), decision);
                boolean isNew = before != null && !before.equals(decision);
                boolean applies = context.raft().quorum()
                        ? isNew || !keepsLosses || peer.state() != NodeState.OFFLINE
                        : isNew && !isRelayed.test(peer.id());
                if (applies) {
                    takeOver(new Observation(peer.id(), condition.state(), condition.reason()), isNew);
                }
            });
        }
    }

    /**
     * Adopts the state that other nodes report for a node, unless this node's own observation takes precedence.
     *
     * @param isNew whether this is a new failure decision
     */
    void takeOver(Observation reported, boolean isNew) {
        context.liveness()
                .peer(reported.node())
                .filter(peer -> peer.state() != reported.state() && prevails(reported, peer, isNew))
                .ifPresent(peer -> presence.stateReported(context.liveness()
                        .adopt(
                                peer.id(),
                                reported.state(),
                                reported.reason(),
                                context.clock().now())));
    }

    /** Returns true if a reported state takes precedence over the state that this node has recorded. */
    private boolean prevails(Observation reported, Peer peer, boolean isNew) {
        boolean isDistant = !neighbours.isMonitored(peer.id());
        if (peer.isExpected()) {
            return isDistant || (reported.state() != NodeState.ONLINE && !context.wasHeardRecently(peer));
        }
        return context.topology().isLargeCluster() && (isDistant || isNew || peer.state() == NodeState.UNKNOWN);
    }
}
