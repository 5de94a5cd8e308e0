package io.arewealive.core.network.transport;

import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * Limits the connections of peers that have completed the handshake but are not members: nodes that are about to join,
 * and any other process that can reach the port.
 *
 * <p>Each connection uses a thread, so their number is limited; an additional connection replaces the oldest. A node
 * joins within a second, so its connection does not count here for long.
 *
 * @param <C> the type of a connection
 */
final class NonMemberConnections<C> {

    private final int maxConnections;
    private final Predicate<C> isNonMember;
    private final Queue<C> inOrder = new ArrayDeque<>();

    /**
     * Creates an empty set.
     *
     * @param most the maximum number of connections
     * @param isStranger returns whether a connection is open and does not belong to a member
     */
    NonMemberConnections(int most, Predicate<C> isStranger) {
        this.maxConnections = most;
        this.isNonMember = isStranger;
    }

    /**
     * Adds a connection. If that exceeds the limit, returns the oldest connection, which the caller must close.
     * Thread-safe.
     */
    synchronized Optional<C> add(C connection) {
        inOrder.removeIf(isNonMember.negate());
        inOrder.add(connection);
        return inOrder.size() > maxConnections ? Optional.of(inOrder.remove()) : Optional.empty();
    }
}
