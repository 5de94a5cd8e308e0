package io.arewealive.core.network.peers;

import io.arewealive.core.base.values.BoundedMap;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;

/** Tracks to how many hosts each peer address resolves. A host may have one address of each family. Thread-safe. */
public final class HostCounts {
    private static final int MAX_ENTRIES = 4_096;

    private final ObjIntConsumer<String> listener;
    private final Map<PeerAddress, Integer> counts = new BoundedMap<>(MAX_ENTRIES);

    public HostCounts(ObjIntConsumer<String> listener) {
        this.listener = listener;
    }

    /** Records the result of a name lookup. If the name cannot be resolved, the previous result remains valid. */
    public synchronized void resolved(PeerAddress peer, List<InetAddress> addresses) {
        int ipv4 =
                (int) addresses.stream().filter(Inet4Address.class::isInstance).count();
        int hosts = Math.max(ipv4, addresses.size() - ipv4);
        if (hosts > 0 && !Objects.equals(counts.put(peer, hosts), hosts)) {
            listener.accept(peer.text(), hosts);
        }
    }
}
