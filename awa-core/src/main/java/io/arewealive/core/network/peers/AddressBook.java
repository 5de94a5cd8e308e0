package io.arewealive.core.network.peers;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jgroups.Address;

/**
 * Maps JGroups addresses to node ids, for view members and for other nodes that have sent frames. If a node has several
 * addresses, the address of its latest incarnation is used.
 */
public final class AddressBook {

    private static final int MAX_ENTRIES = 1_024;

    private final Map<Address, NodeAddress> owners = BoundedMap.leastRecentlyUsed(MAX_ENTRIES);
    private final Map<NodeId, NodeAddress> latest = BoundedMap.leastRecentlyUsed(MAX_ENTRIES);
    private final Map<NodeId, NodeAddress> discovered = BoundedMap.leastRecentlyUsed(MAX_ENTRIES);
    private final Map<NodeId, NodeAddress> members = new HashMap<>();
    private List<Address> view = List.of();

    /** Two addresses in the same view that belong to different incarnations of one node. */
    public record DuplicateMember(NodeAddress previous, NodeAddress later) {}

    /** Replaces the view and returns the nodes that it contains twice. */
    public synchronized List<DuplicateMember> view(List<Address> addresses) {
        view = List.copyOf(addresses);
        return identify();
    }

    /** Records the sender of a frame. Returns whether that identified a previously unknown member of the view. */
    public synchronized boolean learn(NodeAddress address) {
        boolean unknown = ownerOf(address.address()).isEmpty();
        owners.put(address.address(), address);
        NodeAddress known = latest.get(address.node());
        if (known == null || known.incarnation() <= address.incarnation()) {
            latest.put(address.node(), address);
        }
        if (unknown && view.contains(address.address())) {
            identify();
            return true;
        }
        return false;
    }

    /**
     * Records an address that was learned through discovery. It is used only while its node is not in the view and has
     * sent no frame.
     */
    public synchronized void discovered(NodeAddress address) {
        discovered.merge(
                address.node(), address, (known, named) -> known.incarnation() < named.incarnation() ? named : known);
    }

    /** Returns true if this address is not in the view, but another address of the same node is. */
    public synchronized boolean isSecondProcess(Address address, NodeId node) {
        return members.containsKey(node) && !view.contains(address);
    }

    /** Returns the current address of a node. Members are never evicted, however many non-members send frames. */
    public synchronized Optional<Address> addressOf(NodeId node) {
        return Optional.ofNullable(latest.get(node))
                .or(() -> Optional.ofNullable(members.get(node)))
                .or(() -> Optional.ofNullable(discovered.get(node)))
                .map(NodeAddress::address);
    }

    /** Returns the node that an address belongs to. */
    public synchronized Optional<NodeAddress> ownerOf(Address address) {
        return NodeAddress.of(address).or(() -> Optional.ofNullable(owners.get(address)));
    }

    /** Returns whether a node that is not in the view has sent frames from this address. */
    public synchronized boolean isUnknown(Address address) {
        return owners.containsKey(address) && !view.contains(address);
    }

    /** Returns the members of the view that have been identified. */
    public synchronized Set<NodeId> members() {
        return Set.copyOf(members.keySet());
    }

    /** Returns the addresses of the identified members, one per node. */
    public synchronized List<NodeAddress> memberAddresses() {
        return List.copyOf(members.values());
    }

    private List<DuplicateMember> identify() {
        List<DuplicateMember> twins = new ArrayList<>();
        members.clear();
        for (Address address : view) {
            ownerOf(address).ifPresent(member -> {
                NodeAddress other = members.put(member.node(), member);
                if (other != null) {
                    boolean later = member.incarnation() >= other.incarnation();
                    members.put(member.node(), later ? member : other);
                    twins.add(later ? new DuplicateMember(other, member) : new DuplicateMember(member, other));
                }
            });
        }
        latest.putAll(members);
        return twins;
    }
}
