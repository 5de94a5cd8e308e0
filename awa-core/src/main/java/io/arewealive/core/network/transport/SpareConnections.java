package io.arewealive.core.network.transport;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jgroups.Address;

/**
 * Holds the older connections to each peer that are still open.
 *
 * <p>A peer has several connections if it has connected to more than one address of this node, has lost the network
 * path of its previous connections, or has switched to other certificates. Spare connections are still read, and one of
 * them takes over when the active connection closes. Thread-safe.
 *
 * @param <C> the type of a connection
 */
final class SpareConnections<C> {

    /** The maximum number per peer; an additional connection replaces the oldest. */
    private static final int MAX_PER_PEER = 3;

    private final Map<Address, Deque<C>> byPeer = new HashMap<>();

    /** Adds a connection. If the peer then has too many spares, returns the oldest one, which the caller must close. */
    synchronized Optional<C> add(Address peer, C connection) {
        Deque<C> spares = byPeer.computeIfAbsent(peer, unused -> new ArrayDeque<>());
        spares.addLast(connection);
        return spares.size() > MAX_PER_PEER ? Optional.of(spares.removeFirst()) : Optional.empty();
    }

    /** Removes a closed connection. Returns true if it was a spare. */
    synchronized boolean remove(Address peer, C connection) {
        Deque<C> spares = byPeer.get(peer);
        if (spares == null || !spares.remove(connection)) {
            return false;
        }
        if (spares.isEmpty()) {
            byPeer.remove(peer);
        }
        return true;
    }

    /** Removes and returns the most recent connection of a peer. */
    synchronized Optional<C> takeLatest(Address peer) {
        Optional<C> latest = Optional.ofNullable(byPeer.get(peer)).map(Deque::peekLast);
        latest.ifPresent(connection -> remove(peer, connection));
        return latest;
    }

    /** Returns all spare connections. */
    synchronized List<C> all() {
        return byPeer.values().stream().flatMap(Deque::stream).toList();
    }

    /** Removes and returns all connections of a peer. */
    synchronized List<C> takeAll(Address peer) {
        Deque<C> spares = byPeer.remove(peer);
        return spares == null ? List.of() : List.copyOf(spares);
    }

    /** Removes and returns all connections. */
    synchronized List<C> takeAll() {
        List<C> all = new ArrayList<>();
        byPeer.values().forEach(all::addAll);
        byPeer.clear();
        return all;
    }
}
