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
 * Finds the configured peer addresses that refer to this node itself. Thread-safe.
 *
 * <p>A peer address refers to this node if this node listens on the address or advertises it. The advertised host name
 * counts even if this node cannot resolve the name, or the name now resolves to another address. However, a name is
 * ignored if it resolves to several addresses of the same family (IPv4 or IPv6) that do not all belong to this node.
 * Such a name may refer to several nodes.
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
     * Returns true if {@code place} may belong to this node. {@code place} is one of the addresses in {@code all}, to
     * which a single host name resolves.
     *
     * <p>A host usually has one address per family (IPv4 or IPv6). If {@code place} is the only address of its family,
     * the result is therefore true. If there are several addresses of that family, the result is true only if
     * {@code place} is known to be this node's address.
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
