package io.arewealive.core.network.peers;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jgroups.stack.IpAddress;
import org.jspecify.annotations.Nullable;

/**
 * Finds the configured peer addresses that lead to this node itself.
 *
 * <p>These are the addresses that it listens on and the one that it advertises. The advertised host name counts even if
 * it cannot be resolved here or now resolves to another address. A name that also resolves to another address of the
 * same family is ignored, because it may refer to several nodes. Thread-safe.
 */
public final class OwnAddresses {

    private static final int MAX_ENTRIES = 256;

    private final Predicate<IpAddress> isOwnAddress;
    private final Predicate<PeerAddress> isAdvertisedAddress;
    private final Consumer<Set<String>> listener;
    private final Map<PeerAddress, List<IpAddress>> resolved = new HashMap<>();
    private Set<String> reported = Set.of();

    public OwnAddresses(Predicate<IpAddress> isOurs, Predicate<PeerAddress> isOurName, Consumer<Set<String>> listener) {
        this.isOwnAddress = isOurs;
        this.isAdvertisedAddress = isOurName;
        this.listener = listener;
    }

    /**
     * Records the result of a name lookup. If the list is empty, because the name cannot be resolved, the previous
     * result remains valid.
     */
    public synchronized void resolved(PeerAddress peer, List<InetAddress> addresses) {
        List<IpAddress> places = addresses.stream()
                .map(address -> new IpAddress(address, peer.port()))
                .toList();
        if (places.isEmpty() && isAdvertisedAddress.test(peer)) {
            resolved.putIfAbsent(peer, places);
        } else if (!places.isEmpty() && (resolved.size() < MAX_ENTRIES || resolved.containsKey(peer))) {
            resolved.put(peer, places);
        }
        Set<String> here = new HashSet<>(reported);
        if (isHere(peer, resolved.get(peer)) ? here.add(peer.text()) : here.remove(peer.text())) {
            reported = here;
            listener.accept(here);
        }
    }

    private boolean isHere(PeerAddress peer, @Nullable List<IpAddress> places) {
        return places != null
                && (isAdvertisedAddress.test(peer) || places.stream().anyMatch(isOwnAddress))
                && places.stream().allMatch(place -> mayBeHere(place, places));
    }

    /**
     * Returns whether one of the addresses to which a name resolves may belong to this node. A host usually has one
     * address per family (IPv4 or IPv6). If the name has several addresses of the same family, any address that is not
     * this node's own is therefore assumed to belong to another host.
     */
    private boolean mayBeHere(IpAddress place, List<IpAddress> all) {
        boolean only = all.stream()
                        .filter(other -> other.getIpAddress().getClass()
                                == place.getIpAddress().getClass())
                        .count()
                == 1;
        return only || isOwnAddress.test(place);
    }
}
