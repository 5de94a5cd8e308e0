package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.liveness.Ring;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.presence.RoundRobin;
import io.arewealive.core.consensus.machine.presence.StatusPolling;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Pings the monitored nodes that are absent while the {@linkplain ViewSuspension view is suspended}, as a substitute
 * for JGroups discovery. The pings heal partitions. They also tell a node that has lost its data that its cluster
 * exists, before it bootstraps another cluster. The nearest absent nodes on the ring are pinged with each heartbeat,
 * and the other absent nodes in turn. Called from the node's loop only.
 */
final class AbsentNodePings {
    private static final int NEAREST_PER_DIRECTION = 2;
    private static final long TURN_NANOS = Duration.ofSeconds(2).toNanos();
    private static final int PINGS_PER_TURN = 4;

    /**
     * How long a node that is only {@linkplain MachineContext#isPresumedRunning presumed to be running} has to answer
     * the pings. After this time, the selection of the neighbors on the ring treats the node as absent.
     */
    private static final long ANSWER_NANOS = Duration.ofSeconds(3).toNanos();

    private final MachineContext context;
    private final StatusPolling statusPolling;
    private final Map<NodeId, Long> absentSinceNanos = new HashMap<>();
    private final RoundRobin turns = new RoundRobin();
    private long nextNanos;
    private long nextTurnNanos;

    AbsentNodePings(MachineContext context, StatusPolling statusPolling) {
        this.context = context;
        this.statusPolling = statusPolling;
        this.nextNanos = context.nanos();
        this.nextTurnNanos = context.nanos() + TURN_NANOS;
    }

    /** Returns true if an absent node has had enough time to answer the pings, but has not. */
    boolean isOverdue(NodeId node) {
        Long since = absentSinceNanos.get(node);
        return context.topology().isViewSuspended() && since != null && context.nanos() - since > ANSWER_NANOS;
    }

    /** Sends the pings that are due. They share the step of the heartbeats. */
    void tick() {
        long now = context.nanos();
        if (!context.topology().isViewSuspended() || context.member().isLeaving() || now - nextNanos < 0) {
            return;
        }
        nextNanos = now + context.tuning().liveness().beat().toNanos() * 3 / 4;
        NavigableSet<NodeId> absent = new TreeSet<>();
        for (Peer peer : context.liveness().monitoredPeers()) {
            if (!peer.isExpected()) {
                absent.add(peer.id());
                absentSinceNanos.putIfAbsent(peer.id(), now);
            }
        }
        absentSinceNanos.keySet().retainAll(absent);
        Set<NodeId> nearest =
                Ring.nearest(context.self(), absent, context.state()::hasRecordedProtocol, NEAREST_PER_DIRECTION);
        nearest.forEach(statusPolling::ask);
        if (now - nextTurnNanos >= 0) {
            nextTurnNanos = now + TURN_NANOS;
            absent.removeAll(nearest);
            absent.addAll(neededVoters());
            turns.take(List.copyOf(absent), PINGS_PER_TURN).forEach(statusPolling::ask);
        }
    }

    /**
     * Returns the voters that a starting node pings in case it cannot catch up from its neighbors. These are the voters
     * that are not online. The list is empty once this node has caught up.
     */
    private List<NodeId> neededVoters() {
        return context.raft().membership().voters().stream()
                .filter(voter -> !context.member().isCaughtUp() && !context.isOnline(voter))
                .toList();
    }
}
