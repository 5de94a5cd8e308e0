package io.arewealive.core.network.peers;

import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Tracks the peer addresses whose host names currently cannot be resolved. Thread-safe. */
public final class UnknownNames {

    private static final int MAX_ENTRIES = 256;

    private final Consumer<Set<String>> listener;
    private final Set<String> unknown = new TreeSet<>();

    public UnknownNames(Consumer<Set<String>> listener) {
        this.listener = listener;
    }

    /** Records the result of a name lookup; an empty list if the name cannot be resolved. */
    public synchronized void resolved(PeerAddress peer, List<InetAddress> addresses) {
        boolean changed = addresses.isEmpty()
                ? unknown.size() < MAX_ENTRIES && unknown.add(peer.text())
                : unknown.remove(peer.text());
        if (changed) {
            listener.accept(Set.copyOf(unknown));
        }
    }
}
