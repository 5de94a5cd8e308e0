package io.arewealive.core.network.peers;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jgroups.PhysicalAddress;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the addresses at which nodes have been seen, and selects the former members that this node contacts several
 * times per second. Thread-safe.
 *
 * <p>These contacts matter when a former member has lost its data and is started as the first node of a new cluster.
 * The former member knows no addresses, so it can learn that its old cluster still exists only by being contacted. It
 * waits a while for such a contact before it bootstraps a new cluster.
 */
final class AbsentNodes {

    /**
     * How long an address is still contacted after it last belonged to a member, or was last found in the node table or
     * the settings.
     */
    static final Duration RETENTION = Duration.ofMinutes(5);

    /**
     * How long after startup this node contacts all configured addresses, because it cannot know which of them belonged
     * to members.
     */
    static final Duration STARTUP = Duration.ofMinutes(1);

    /**
     * The maximum number of addresses contacted at once after many nodes are lost. The periodic search reaches the
     * remaining addresses.
     */
    static final int MAX_CALLED = 16;

    private static final int MAX_ENTRIES = 512;
    private static final int MAX_REQUESTERS = 64;

    private final LongSupplier nanos;
    private final Map<PhysicalAddress, Member> members = new BoundedMap<>(MAX_ENTRIES);

    /**
     * The addresses that have sent discovery requests. A client can claim any number of addresses, so this set has its
     * own size limit. These addresses therefore cannot displace the addresses of members.
     */
    private final Set<PhysicalAddress> requesters = BoundedMap.set(MAX_REQUESTERS);

    private final Map<NodeId, PhysicalAddress> latestAddresses = new BoundedMap<>(MAX_ENTRIES);
    private final long startNanos;

    /**
     * The contact history of an address.
     *
     * @param wasSeen whether the address was ever in a view
     * @param seenNanos when the address was last in a view, or this node's startup time if it never was
     * @param untilNanos until when the address is contacted
     */
    private record Member(boolean wasSeen, long seenNanos, long untilNanos) {}

    AbsentNodes(LongSupplier nanos) {
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
    }

    /** Records the addresses of the other members of the view. */
    synchronized void seen(Collection<PhysicalAddress> addresses) {
        long now = nanos.getAsLong();
        for (PhysicalAddress address : addresses) {
            members.remove(address); // reinsert, because the oldest entry is evicted first
            members.put(address, new Member(true, now, now + RETENTION.toNanos()));
        }
    }

    /**
     * Records a member's current address and forgets its previous one, which may be reassigned to a node of another
     * cluster.
     */
    synchronized void located(NodeId node, PhysicalAddress address) {
        PhysicalAddress previous = latestAddresses.put(node, address);
        if (previous != null && !previous.equals(address) && !latestAddresses.containsValue(previous)) {
            members.remove(previous);
            requesters.remove(previous);
        }
    }

    /** Records that an address is still in the node table or the settings. */
    synchronized void configured(PhysicalAddress address) {
        long now = nanos.getAsLong();
        Member known = members.get(address);
        if (known != null && known.wasSeen()) {
            members.put(address, new Member(true, known.seenNanos(), now + RETENTION.toNanos()));
        } else if (now - startNanos < STARTUP.toNanos() && members.size() < MAX_ENTRIES / 2) {
            members.put(address, new Member(false, startNanos, startNanos + STARTUP.toNanos()));
        }
    }

    /**
     * Forgets an address that was removed from the node table, unless a member was seen at the address. If no member
     * was seen there, the address may just be outdated: this node may have started with an old copy of the node table.
     */
    synchronized void unconfigured(PhysicalAddress address) {
        if (!wasSeen(address)) {
            members.remove(address);
        }
    }

    /** Records the sender of a discovery request. */
    synchronized void requested(@Nullable PhysicalAddress address) {
        if (address != null) {
            requesters.remove(address);
            requesters.add(address);
        }
    }

    synchronized List<PhysicalAddress> requesters() {
        return List.copyOf(requesters);
    }

    synchronized List<PhysicalAddress> previousMembers() {
        return members.keySet().stream().filter(this::wasSeen).toList();
    }

    /** Returns true if a current or former member was seen at this address. */
    synchronized boolean wasSeen(PhysicalAddress address) {
        Member known = members.get(address);
        return known != null && known.wasSeen();
    }

    /** Returns the addresses to contact now, most recently lost first. */
    synchronized List<PhysicalAddress> toCall(Predicate<PhysicalAddress> isConnected) {
        long now = nanos.getAsLong();
        return members.entrySet().stream()
                .filter(entry -> entry.getValue().untilNanos() - now > 0)
                .filter(entry -> !isConnected.test(entry.getKey()))
                .sorted(Comparator.comparingLong(entry -> now - entry.getValue().seenNanos()))
                .limit(MAX_CALLED)
                .map(Map.Entry::getKey)
                .toList();
    }
}
