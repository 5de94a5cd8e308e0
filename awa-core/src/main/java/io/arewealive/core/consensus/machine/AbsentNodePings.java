package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Pings the monitored nodes that are absent while the {@linkplain ViewSuspension view is suspended}, in place of the discovery of JGroups. This
 * heals partitions, and tells a node that has lost its data of its cluster before it bootstraps another one. Called from the node's loop only.
 */
final class AbsentNodePings {
    /** For how long after its loss a node is pinged with each heartbeat. */
    private static final long RECENT_NANOS = Duration.ofMinutes(5).toNanos();

    /** The interval at which some of the other absent nodes are pinged, in turn. */
    private static final long TURN_NANOS = Duration.ofSeconds(2).toNanos();

    /** After how long a node that was presumed to be running, and has not answered, no longer counts as a neighbour. */
    private static final long ANSWER_NANOS = Duration.ofSeconds(3).toNanos();

    private static final int MAX_PINGS_AT_ONCE = 4;

    private final MachineContext context;
    private final StatusPolling statusPolling;

    /** When each monitored node was last online; for one that only the log has as online, when it was first monitored. */
    private final Map<NodeId, Long> presentNanos = new TreeMap<>();

    private long nextNanos;
    private long nextTurnNanos;
    private int turn;

    AbsentNodePings(MachineContext context, StatusPolling statusPolling) {
        this.context = context;
        this.statusPolling = statusPolling;
        this.nextNanos = context.now.nanos();
        this.nextTurnNanos = context.now.nanos() + TURN_NANOS;
    }

    /** Returns whether a node whose state is unknown has had the time to answer. */
    boolean isOverdue(NodeId node) {
        Long since = presentNanos.get(node);
        return context.isViewSuspended && since != null && context.now.nanos() - since > ANSWER_NANOS;
    }

    /** Sends the pings that are due. They share the step of the heartbeats. */
    void tick() {
        long now = context.now.nanos();
        if (!context.isViewSuspended || context.leaving || now - nextNanos < 0) {
            return;
        }
        nextNanos = now + context.tuning.liveness().beat().toNanos() / 2;
        presentNanos.keySet().retainAll(context.liveness.monitoredNodes());
        List<NodeId> absent = new ArrayList<>();
        for (Peer peer : context.liveness.monitoredPeers()) {
            if (peer.isExpected()) {
                presentNanos.put(peer.id(), now);
            } else {
                absent.add(peer.id());
                if (context.isOnlineInLog(peer.id())) {
                    presentNanos.putIfAbsent(peer.id(), now);
                }
            }
        }
        List<NodeId> recent = absent.stream()
                .filter(node -> nanosSincePresent(node) < RECENT_NANOS)
                .sorted(Comparator.comparingLong(this::nanosSincePresent).reversed()) // the nearest neighbours first
                .limit(MAX_PINGS_AT_ONCE)
                .toList();
        recent.forEach(statusPolling::ask);
        if (now - nextTurnNanos >= 0) {
            nextTurnNanos = now + TURN_NANOS;
            absent.removeAll(recent);
            absent.addAll(neededVoters());
            pingInTurn(absent);
        }
    }

    private long nanosSincePresent(NodeId node) {
        Long since = presentNanos.get(node);
        return since == null ? Long.MAX_VALUE : context.now.nanos() - since;
    }

    /** Returns the voters that a starting node turns to if its neighbours do not let it catch up. */
    private List<NodeId> neededVoters() {
        return context.raft.membership().voters().stream()
                .filter(voter -> !context.caughtUp && !context.isOnline(voter) && !context.liveness.isMonitored(voter))
                .toList();
    }

    private void pingInTurn(List<NodeId> nodes) {
        for (int i = 0; i < Math.min(nodes.size(), MAX_PINGS_AT_ONCE); i++) {
            turn = (turn + 1) % nodes.size();
            statusPolling.ask(nodes.get(turn));
        }
    }
}
