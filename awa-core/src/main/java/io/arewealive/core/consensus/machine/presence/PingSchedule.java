package io.arewealive.core.consensus.machine.presence;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.status.NodeState;
import java.util.Optional;

/**
 * Decides whether the periodic pings are sent. Mostly they only refresh what the status shows of other nodes, so most are omitted while
 * nothing changes: each one wakes both nodes. Called from the node's loop only.
 */
final class PingSchedule {

    private static final long IDLE_INTERVAL_MILLIS = 10_000;
    /** If the wall clock has moved by more than this against the monotonic one, the measured offsets are outdated. */
    private static final long MAX_CLOCK_STEP_MILLIS = 100;

    private final MachineContext context;
    /** The facts of this node when it last sent the pings. */
    private Optional<NodeFacts> last = Optional.empty();

    PingSchedule(MachineContext context) {
        this.context = context;
    }

    /** Returns whether the facts of this node have changed since the last pings. Raft messages do not contain them. */
    boolean hasNews(NodeFacts own) {
        return last.filter(own::differsFrom).isPresent();
    }

    /** Returns whether to ping now, and records that if so. */
    boolean takeTurn(NodeFacts own) {
        boolean isNeeded = context.topology().isLargeCluster() ? isNeededByNeighbours(own) : isNeededForStatus(own);
        if (isNeeded) {
            last = Optional.of(own);
        }
        return isNeeded;
    }

    /** Pings request the heartbeats of a node that does not regard this one as its neighbour. */
    private boolean isNeededByNeighbours(NodeFacts own) {
        return !context.topology().hasSettledNeighbours()
                || last.filter(former -> own.uptimeMillis() - former.uptimeMillis() < IDLE_INTERVAL_MILLIS)
                        .isEmpty();
    }

    private boolean isNeededForStatus(NodeFacts own) {
        return context.discovery().monitorsAllNodes()
                || last.filter(former -> isUnchanged(own, former)).isEmpty()
                || context.liveness().monitoredPeers().stream().anyMatch(peer -> isBehind(peer, own));
    }

    private static boolean isUnchanged(NodeFacts own, NodeFacts former) {
        long elapsed = own.uptimeMillis() - former.uptimeMillis();
        return elapsed < IDLE_INTERVAL_MILLIS
                && Math.abs(own.wallMillis() - former.wallMillis() - elapsed) <= MAX_CLOCK_STEP_MILLIS
                && own.applied() == former.applied()
                && !own.differsFrom(former);
    }

    private boolean isBehind(Peer peer, NodeFacts own) {
        return peer.state() == NodeState.ONLINE
                && context.peers()
                        .factsOf(peer.id())
                        .filter(facts -> facts.synced() && facts.applied() == own.applied())
                        .isEmpty();
    }
}
