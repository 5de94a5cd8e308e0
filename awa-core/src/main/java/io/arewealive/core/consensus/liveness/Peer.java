package io.arewealive.core.consensus.liveness;

import io.arewealive.core.consensus.state.NodeConditions;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;

/**
 * The state of another node as observed by this node. Immutable.
 *
 * @param permanent whether the node is expected to return after a graceful leave
 * @param reason why the node is in this state; empty if there is nothing to report
 * @param sinceMillis when the node entered this state, by the wall clock
 * @param incarnation the incarnation in the node's latest message; 0 if none
 * @param lastHeartbeatNanos when the node's latest message arrived; meaningless if none has
 * @param excusedNanos the part of the silence since then that does not count, because this node was delayed itself or
 *     was not monitoring the node
 * @param lastHeartbeatMillis when the node's latest message arrived, by the wall clock; 0 if none has
 * @param closedNanos when the node's connection closed, if no message has arrived since; otherwise {@link #NOT_CLOSED}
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

    /** The value of {@code closedNanos} if the connection is not known to be closed. */
    public static final long NOT_CLOSED = Long.MIN_VALUE;

    static Peer unknown(NodeId id, boolean permanent, long wallMillis) {
        return new Peer(id, permanent, NodeState.UNKNOWN, "not heard yet", wallMillis, 0, 0, 0, 0, NOT_CLOSED);
    }

    /** Returns true if the node is expected to send messages, which means that it is online or suspect. */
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
     * Returns a copy in which the node's silence is measured from the given time, which may be in the future. The copy
     * has no incarnation, because the node may have been restarted while it was not monitored.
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

    /** Returns true if the node has stopped responding, although it is not known to have exited or left. */
    public boolean isSilent() {
        return state == NodeState.SUSPECT || NodeConditions.isUnreachable(state, reason);
    }
}
