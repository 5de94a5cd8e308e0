package io.arewealive.core.network.peers;

import io.arewealive.core.security.HostResolver;
import io.arewealive.node.NodeId;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jgroups.Address;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;

/**
 * Routes messages to nodes without using the JGroups view. If a node has sent a frame, messages to the node use the
 * connection on which the frame arrived. Messages to any other node go to the node's address in the node table.
 *
 * <p>When a connection closes, its route is removed. Messages for a node that has restarted or moved are therefore
 * never addressed to the node's previous process.
 *
 * <p>This class does nothing until it has been given addresses. Thread-safe.
 */
public final class TableRoutes {
    private static final int MAX_WAITING_PER_LOOKUP = 16;

    private final NodeId self;
    private final HostResolver resolver;
    private final Executor lookups;
    private final LongSupplier nanos;
    private final long duplicateWaitNanos;

    private final Map<Address, NodeAddress> senderByPeer = new HashMap<>();
    private final Map<NodeId, NodeAddress> connected = new HashMap<>();
    private final Map<NodeId, List<Consumer<PhysicalAddress>>> resolving = new HashMap<>();
    private Map<NodeId, PeerAddress> rows = Map.of();
    private long silentUntilNanos;
    private volatile boolean isUsed;

    /**
     * Creates empty routes.
     *
     * @param lookups resolves host names
     * @param duplicateWait the time allowed for detecting that this node runs on a copy of a data directory. The wait
     *     applies only if the node table lists this node at an address other than its actual address. During the wait,
     *     this node uses no address from the table except that listed address, where the original node would answer
     */
    public TableRoutes(
            NodeId self, HostResolver resolver, Executor lookups, LongSupplier nanos, Duration duplicateWait) {
        this.self = self;
        this.resolver = resolver;
        this.lookups = lookups;
        this.nanos = nanos;
        this.duplicateWaitNanos = duplicateWait.toNanos();
    }

    /**
     * Replaces the addresses from the node table. This node's own entry is included only if the entry differs from this
     * node's actual address.
     */
    public synchronized void setAddresses(Map<NodeId, PeerAddress> addresses) {
        if (!isUsed) {
            silentUntilNanos = nanos.getAsLong() + (addresses.containsKey(self) ? duplicateWaitNanos : 0);
        }
        rows = addresses;
        isUsed = true;
    }

    /** Returns whether addresses have been set. */
    public boolean isUsed() {
        return isUsed;
    }

    /** Records the sender of a frame, and the peer address of its connection. */
    public synchronized void received(Address sender, Address peer) {
        NodeAddress known = senderByPeer.get(peer);
        if (known != null && known.address().equals(sender) && connected.containsKey(known.node())) {
            return;
        }
        NodeAddress.of(sender).filter(found -> !found.node().equals(self)).ifPresent(found -> {
            connectionEnded(peer);
            senderByPeer.put(peer, found);
            connected.merge(found.node(), found, (one, other) -> one.incarnation() > other.incarnation() ? one : other);
        });
    }

    /** Forgets the sender at a peer address. */
    public synchronized void connectionEnded(Address peer) {
        NodeAddress sender = senderByPeer.remove(peer);
        if (sender != null) {
            connected.remove(sender.node(), sender);
        }
    }

    /** Returns whether a node of the table has sent frames from this peer address. */
    public synchronized boolean isMember(Address peer) {
        NodeAddress sender = senderByPeer.get(peer);
        return sender != null && rows.containsKey(sender.node());
    }

    /** Returns the peer addresses from which one of these nodes has sent frames. */
    public synchronized List<Address> peersOf(Set<NodeId> nodes) {
        return senderByPeer.entrySet().stream()
                .filter(entry -> nodes.contains(entry.getValue().node()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the nodes to which there is a connection. */
    public synchronized List<NodeAddress> connectedNodes() {
        return List.copyOf(connected.values());
    }

    /** Returns the destination of messages to a node; empty if the node is not known. */
    public synchronized Optional<Address> destinationOf(NodeId node) {
        NodeAddress sender = connected.get(node);
        if (sender != null) {
            return Optional.of(sender.address());
        }
        return rows.containsKey(node) ? Optional.of(NodeAddress.ofAnyStart(node)) : Optional.empty();
    }

    /**
     * Resolves a node's address from the node table and passes it to the action, possibly on another thread. Does
     * nothing if no address is available at present. Never blocks.
     */
    public void withAddressOf(NodeId node, Consumer<PhysicalAddress> action) {
        rowOf(node)
                .ifPresent(row -> row.literal()
                        .ifPresentOrElse(
                                host -> action.accept(new IpAddress(host, row.port())),
                                () -> resolve(node, row, action)));
    }

    private synchronized Optional<PeerAddress> rowOf(NodeId node) {
        boolean isSilent = nanos.getAsLong() - silentUntilNanos < 0 && !node.equals(self);
        return isSilent ? Optional.empty() : Optional.ofNullable(rows.get(node));
    }

    private void resolve(NodeId node, PeerAddress row, Consumer<PhysicalAddress> action) {
        synchronized (this) {
            List<Consumer<PhysicalAddress>> waiting = resolving.computeIfAbsent(node, first -> new ArrayList<>());
            if (waiting.size() < MAX_WAITING_PER_LOOKUP) {
                waiting.add(action);
            }
            if (waiting.size() > 1) {
                return;
            }
        }
        try {
            lookups.execute(() -> lookUp(node, row));
        } catch (RejectedExecutionException e) {
            takeWaiting(node);
        }
    }

    private void lookUp(NodeId node, PeerAddress row) {
        try {
            var address = new IpAddress(resolver.first(row.host()), row.port());
            takeWaiting(node).forEach(action -> action.accept(address));
        } catch (UnknownHostException e) {
            takeWaiting(node); // Drop the waiting actions. The node is unreachable, which the failure detector reports.
        }
    }

    private synchronized List<Consumer<PhysicalAddress>> takeWaiting(NodeId node) {
        return Objects.requireNonNullElse(resolving.remove(node), List.of());
    }
}
