package io.arewealive.core.network.peers;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.node.Node;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;

/**
 * Tracks the configured addresses at which a member of an existing cluster may be running. An address is ruled out only
 * if it belongs to this node, refuses connections, or has answered as a node without a cluster. Thread-safe.
 */
public final class UnansweredAddresses {

    private static final int MAX_ENTRIES = 4_096;

    private final Set<PeerAddress> configured;
    private final Predicate<IpAddress> isOwnAddress;
    private final Predicate<InetAddress> isOwnFamily;
    private final BiConsumer<String, Set<String>> listener;
    private final Map<PeerAddress, List<IpAddress>> resolved = new HashMap<>();
    private final Map<PeerAddress, Set<String>> reported = new HashMap<>();
    private final Map<PhysicalAddress, Answer> answers = new BoundedMap<>(MAX_ENTRIES);

    private enum Answer {
        REFUSED,
        NO_CLUSTER
    }

    /**
     * Creates a tracker for the configured peers.
     *
     * @param isOwnFamily whether an address has the family (IPv4 or IPv6) of the address that this node advertises
     * @param listener receives a peer and its unanswered addresses after the first name lookup and after each change
     */
    public UnansweredAddresses(
            List<PeerAddress> configured,
            Predicate<IpAddress> isOwnAddress,
            Predicate<InetAddress> isOwnFamily,
            BiConsumer<String, Set<String>> listener) {
        this.configured = Set.copyOf(configured);
        this.isOwnAddress = isOwnAddress;
        this.isOwnFamily = isOwnFamily;
        this.listener = listener;
    }

    /** Records the result of a name lookup. If the name cannot be resolved, the previous result remains valid. */
    public synchronized void resolved(PeerAddress peer, List<InetAddress> addresses) {
        if (configured.contains(peer) && !addresses.isEmpty()) {
            List<IpAddress> others = onePerHost(addresses).stream()
                    .map(address -> new IpAddress(address, peer.port()))
                    .filter(isOwnAddress.negate())
                    .toList();
            resolved.put(peer, others);
            report(peer, others);
        }
    }

    /**
     * Leaves out the other family if the hosts have one address of each family, as {@code localhost} has. A node
     * answers under only one of its addresses, and this node may be unable to connect to the other family.
     */
    private List<InetAddress> onePerHost(List<InetAddress> addresses) {
        List<InetAddress> ownFamily = addresses.stream().filter(isOwnFamily).toList();
        return 2 * ownFamily.size() >= addresses.size() ? ownFamily : addresses;
    }

    /** Records a new outbound connection, which shows that the address no longer refuses connections. */
    public synchronized void connected(PhysicalAddress address) {
        if (answers.remove(address, Answer.REFUSED)) {
            reportAll();
        }
    }

    /** Records a failure to connect or to send. A timeout or a failed handshake does not rule out a cluster. */
    public synchronized void failed(PhysicalAddress address, IOException cause) {
        if (cause instanceof ConnectException) {
            remember(address, Answer.REFUSED);
        } else {
            forget(address);
        }
    }

    /** Records a frame from the node that advertises this address. */
    public synchronized void answered(PhysicalAddress address, boolean hasCluster) {
        if (hasCluster) {
            forget(address);
        } else {
            remember(address, Answer.NO_CLUSTER);
        }
    }

    private void remember(PhysicalAddress address, Answer answer) {
        if (answers.put(address, answer) == null) {
            reportAll();
        }
    }

    private void forget(PhysicalAddress address) {
        if (answers.remove(address) != null) {
            reportAll();
        }
    }

    private void reportAll() {
        resolved.forEach(this::report);
    }

    private void report(PeerAddress peer, List<IpAddress> addresses) {
        Set<String> unanswered = addresses.stream()
                .filter(address -> !answers.containsKey(address))
                .map(address -> Node.address(address.getIpAddress().getHostAddress(), address.getPort()))
                .collect(Collectors.toUnmodifiableSet());
        if (!unanswered.equals(reported.put(peer, unanswered))) {
            listener.accept(peer.text(), unanswered);
        }
    }
}
