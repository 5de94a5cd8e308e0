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
 * Remembers where nodes have been seen, and selects the former members that are contacted several times a second. A node that has lost its data and
 * is started as the first node knows no address, so it learns of its cluster only from these calls, and waits for them before it bootstraps another
 * one. Thread-safe.
 */
final class AbsentNodes {

    /** How long an address is called after it was last that of a member, or was last found in the node table or the settings. */
    static final Duration RETENTION = Duration.ofMinutes(5);

    /** How long after its own start this node calls all configured addresses: it cannot know which of them were those of members. */
    static final Duration STARTUP = Duration.ofMinutes(1);

    /** Limits the calls after the loss of many nodes. The periodic search reaches the others. */
    static final int MAX_CALLED = 16;

    private static final int MAX_ENTRIES = 512;
    private static final int MAX_REQUESTERS = 64;

    private final LongSupplier nanos;
    private final Map<PhysicalAddress, Member> members = new BoundedMap<>(MAX_ENTRIES);

    /** Limited separately, because a client can claim any number of addresses, which must not displace those of members. */
    private final Set<PhysicalAddress> requesters = BoundedMap.set(MAX_REQUESTERS);

    private final Map<NodeId, PhysicalAddress> latestAddresses = new BoundedMap<>(MAX_ENTRIES);
    private final long startNanos;

    /** When an address was last in a view, or the start of this node if it never was; and until when it is called. */
    private record Member(boolean wasSeen, long seenNanos, long untilNanos) {}

    AbsentNodes(LongSupplier nanos) {
        this.nanos = nanos;
        this.startNanos = nanos.getAsLong();
    }

    /** Records the addresses of the other members of the view. */
    synchronized void seen(Collection<PhysicalAddress> addresses) {
        long now = nanos.getAsLong();
        for (PhysicalAddress address : addresses) {
            members.remove(address); // the oldest entry is dropped first
            members.put(address, new Member(true, now, now + RETENTION.toNanos()));
        }
    }

    /** Records where a member is, and forgets the address that it has left. That may be given to a node of another cluster. */
    synchronized void located(NodeId node, PhysicalAddress address) {
        PhysicalAddress former = latestAddresses.put(node, address);
        if (former != null && !former.equals(address) && !latestAddresses.containsValue(former)) {
            members.remove(former);
            requesters.remove(former);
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

    /** Records that an address has left the node table, as when this node has started with an outdated one. */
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

    synchronized List<PhysicalAddress> formerMembers() {
        return members.keySet().stream().filter(this::wasSeen).toList();
    }

    /** Returns whether an address is or was that of a member. */
    synchronized boolean wasSeen(PhysicalAddress address) {
        Member known = members.get(address);
        return known != null && known.wasSeen();
    }

    /** Returns the addresses to call now, those that were lost last first. */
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
