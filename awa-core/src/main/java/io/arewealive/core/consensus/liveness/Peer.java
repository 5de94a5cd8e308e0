package io.arewealive.core.consensus.liveness;

import io.arewealive.core.consensus.state.NodeConditions;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;

/**
 * The state of another node as observed by this one; immutable.
 *
 * @param permanent whether the node is expected to return after a graceful leave
 * @param reason why the node is in this state; empty if there is nothing to report
 * @param sinceMillis when the node entered this state, by the wall clock
 * @param incarnation the start of the node that was heard last; 0 if none
 * @param lastHeartbeatNanos when the node was last heard; meaningless if it never was
 * @param excusedNanos the part of the silence since then that does not count, because this node was delayed itself or did not monitor it
 * @param lastHeartbeatMillis when the node was last heard, by the wall clock; 0 if never
 * @param closedNanos when its connection was closed, if nothing was heard since; otherwise {@link #NOT_CLOSED}
 */
public record Peer(
        NodeId id,
        boolean permanent,
        NodeState state,
        String reason,
        long sinceMillis,
        long incarnation,
        long lastHeartbeatNanos,
        long excusedNanos,
        long lastHeartbeatMillis,
        long closedNanos) {

    /** Means that the connection is not known to be closed. */
    public static final long NOT_CLOSED = Long.MIN_VALUE;

    static Peer unknown(NodeId id, boolean permanent, long wallMillis) {
        return new Peer(id, permanent, NodeState.UNKNOWN, "not heard yet", wallMillis, 0, 0, 0, 0, NOT_CLOSED);
    }

    /** Returns whether messages of the node are expected: it is online or suspect. */
    public boolean isExpected() {
        return state == NodeState.ONLINE || state == NodeState.SUSPECT;
    }

    /** Returns whether the connection was closed and nothing was heard since. */
    public boolean isClosed() {
        return closedNanos != NOT_CLOSED;
    }

    /** Returns whether a message of the node has arrived after this time. */
    public boolean wasHeardAfter(long nanos) {
        return lastHeartbeatMillis > 0 && lastHeartbeatNanos - nanos > 0;
    }

    /**
     * Returns a copy whose silence counts from this time, which may be in the future. The incarnation is forgotten, because the node may have been
     * restarted while it was not monitored.
     */
    Peer silentFrom(long nanos) {
        return new Peer(
                id,
                permanent,
                state,
                reason,
                sinceMillis,
                0,
                lastHeartbeatNanos,
                nanos - lastHeartbeatNanos,
                lastHeartbeatMillis,
                closedNanos);
    }

    Peer withHeartbeat(long newIncarnation, long nanos, long wallMillis) {
        return new Peer(id, permanent, state, reason, sinceMillis, newIncarnation, nanos, 0, wallMillis, NOT_CLOSED);
    }

    Peer in(NodeState newState, String newReason, long wallMillis) {
        return new Peer(
                id,
                permanent,
                newState,
                newReason,
                wallMillis,
                incarnation,
                lastHeartbeatNanos,
                excusedNanos,
                lastHeartbeatMillis,
                closedNanos);
    }

    Peer closed(long nanos) {
        return new Peer(
                id,
                permanent,
                state,
                reason,
                sinceMillis,
                incarnation,
                lastHeartbeatNanos,
                excusedNanos,
                lastHeartbeatMillis,
                nanos);
    }

    Peer withExcusedSilence(long nanos, long nowNanos) {
        return new Peer(
                id,
                permanent,
                state,
                reason,
                sinceMillis,
                incarnation,
                lastHeartbeatNanos,
                Math.max(excusedNanos, Math.min(nowNanos - lastHeartbeatNanos, excusedNanos + nanos)),
                lastHeartbeatMillis,
                isClosed() ? Math.min(nowNanos, closedNanos + nanos) : NOT_CLOSED);
    }

    Peer withPermanent(boolean nowPermanent) {
        return new Peer(
                id,
                nowPermanent,
                state,
                reason,
                sinceMillis,
                incarnation,
                lastHeartbeatNanos,
                excusedNanos,
                lastHeartbeatMillis,
                closedNanos);
    }

    /** Returns whether the node has stopped answering, although it is not known to have ended or left. */
    public boolean isSilent() {
        return state == NodeState.SUSPECT || NodeConditions.isUnreachable(state, reason);
    }
}
