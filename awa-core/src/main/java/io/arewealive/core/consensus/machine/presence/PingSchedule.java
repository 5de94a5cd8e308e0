package io.arewealive.core.consensus.machine.presence;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.status.NodeState;
import java.util.Optional;

/**
 * Decides whether the periodic pings are sent. They mostly just refresh the status of other nodes, and each ping wakes
 * both nodes, so most pings are skipped while nothing changes. Called from the node's loop only.
 */
final class PingSchedule {

    private static final long IDLE_INTERVAL_MILLIS = 10_000;
    /**
     * If the wall clock has jumped by more than this relative to the monotonic clock, the measured clock offsets are
     * outdated.
     */
    private static final long MAX_CLOCK_STEP_MILLIS = 100;

    private final MachineContext context;
    /** The facts of this node when it last sent the pings. */
    private Optional<NodeFacts> last = Optional.empty();

    PingSchedule(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns true if this node's {@link NodeFacts} have changed since the last pings. Pings must then be sent to
     * spread the new facts, because Raft messages contain no facts.
     */
    boolean hasNews(NodeFacts own) {
        return last.filter(own::differsFrom).isPresent();
    }

    /** Returns true if the pings are due, and then records them as sent. */
    boolean takeTurn(NodeFacts own) {
        boolean isNeeded = context.topology().isLargeCluster() ? isNeededByNeighbours(own) : isNeededForStatus(own);
        if (isNeeded) {
            last = Optional.of(own);
        }
        return isNeeded;
    }

    /**
     * Returns true if pings are needed in a large cluster.
     *
     * <p>A monitored node may not regard this node as its neighbor. Such a node sends heartbeats to this node only if
     * this node pings it. Pings are therefore needed in every round until {@linkplain
     * io.arewealive.core.consensus.machine.context.Topology#hasSettledNeighbours monitoring is mutual}. After that,
     * they are needed only once per idle interval.
     */
    private boolean isNeededByNeighbours(NodeFacts own) {
        return !context.topology().hasSettledNeighbours()
                || last.filter(previous -> own.uptimeMillis() - previous.uptimeMillis() < IDLE_INTERVAL_MILLIS)
                        .isEmpty();
    }

    private boolean isNeededForStatus(NodeFacts own) {
        return context.discovery().monitorsAllNodes()
                || last.filter(previous -> isUnchanged(own, previous)).isEmpty()
                || context.liveness().monitoredPeers().stream().anyMatch(peer -> isBehind(peer, own));
    }

    private static boolean isUnchanged(NodeFacts own, NodeFacts previous) {
        long elapsed = own.uptimeMillis() - previous.uptimeMillis();
        return elapsed < IDLE_INTERVAL_MILLIS
                && Math.abs(own.wallMillis() - previous.wallMillis() - elapsed) <= MAX_CLOCK_STEP_MILLIS
                && own.applied() == previous.applied()
                && !own.differsFrom(previous);
    }

    private boolean isBehind(Peer peer, NodeFacts own) {
        return peer.state() == NodeState.ONLINE
                && context.peers()
                        .factsOf(peer.id())
                        .filter(facts -> facts.synced() && facts.applied() == own.applied())
                        .isEmpty();
    }
}
