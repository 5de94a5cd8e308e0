package io.arewealive.core.consensus.liveness;

import io.arewealive.core.consensus.state.OfflineReason;
import io.arewealive.core.consensus.step.LivenessTiming;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The failure detector. It decides which nodes are online, based on the messages that this node has received and on
 * this node's own delays.
 *
 * <ol>
 *   <li>A node is online while its messages arrive.
 *   <li>Silence for {@code suspect} makes a node suspect, and it is then pinged directly. Silence for another {@code
 *       confirm} makes it offline, with the reason "unreachable".
 *   <li>When a node's connection closes, the node is probed immediately. If its host reports that no process listens at
 *       its port, its process has exited. A closed connection alone proves nothing.
 *   <li>This node's own delays, such as pauses or CPU starvation, do not count as silence of other nodes. For a while
 *       afterward, all timeouts are extended by the delay (the idea of local health in Lifeguard, 2018).
 *   <li>In a large cluster, silence counts only for the nodes that this node monitors. The states of the other nodes
 *       are set with {@link #adopt}.
 * </ol> Called from the node's loop only.
 */
public final class FailureDetector {

    /** The maximum extension of the timeouts after a delay of this node, in multiples of {@code suspect}. */
    private static final int MAX_EXTENSION = 4;

    /** How long after a connection has closed its messages may still be delivered by other threads. */
    private static final long LATE_MESSAGE_NANOS = Duration.ofMillis(10).toNanos();

    /** How long messages from an exited process may still arrive after messages from the restarted process. */
    private static final long OVERTAKEN_NANOS = Duration.ofSeconds(2).toNanos();

    private static final long EXTENSION_HALF_LIFE_NANOS = Duration.ofSeconds(2).toNanos();

    private final Map<NodeId, Peer> peers = new HashMap<>();
    private final NavigableSet<NodeId> nodes = new TreeSet<>();
    private final Set<NodeId> monitored = new TreeSet<>();
    private final Map<NodeId, Long> allowanceNanos = new HashMap<>();
    private LivenessTiming timing;
    private long backoffNanos;
    private long extensionNanos;
    private long extendedAtNanos;

    /** Creates a failure detector that monitors no nodes yet. */
    public FailureDetector(LivenessTiming timing) {
        this.timing = timing;
    }

    /** Replaces the timing. */
    public void setTiming(LivenessTiming newTiming) {
        timing = newTiming;
    }

    /**
     * Sets the nodes of the cluster and forgets all others. New nodes are monitored.
     *
     * @param permanentByNode the nodes, each with whether it is expected to return after a graceful leave
     */
    public void monitor(Map<NodeId, Boolean> permanentByNode, Now now) {
        peers.keySet().retainAll(permanentByNode.keySet());
        monitored.retainAll(permanentByNode.keySet());
        nodes.retainAll(permanentByNode.keySet());
        allowanceNanos.keySet().retainAll(permanentByNode.keySet());
        permanentByNode.keySet().stream().filter(id -> !peers.containsKey(id)).forEach(id -> {
            nodes.add(id);
            monitored.add(id);
        });
        permanentByNode.forEach((id, permanent) -> peers.merge(
                id, Peer.unknown(id, permanent, now.wallMillis()), (known, fresh) -> known.withPermanent(permanent)));
    }

    /**
     * Restricts monitoring to the selected nodes. Returns the newly monitored nodes that are online or suspect.
     *
     * @param graceNanos the delay before the silence of a newly monitored node starts to count
     */
    public List<NodeId> monitorOnly(Set<NodeId> selected, Now now, long graceNanos) {
        monitored.retainAll(selected);
        List<NodeId> added = new ArrayList<>();
        for (NodeId id : selected) {
            Peer peer = peers.get(id);
            if (peer != null && monitored.add(id) && peer.isExpected()) {
                peers.put(id, peer.silentFrom(now.nanos() + graceNanos));
                allowanceNanos.remove(id); // the extra silence was allowed during an earlier contact
                added.add(id);
            }
        }
        return added;
    }

    /** Sets the extra time that one node may be silent before it is suspected. */
    public void setAllowance(NodeId id, long nanos) {
        if (nanos > 0) {
            allowanceNanos.put(id, nanos);
        } else {
            allowanceNanos.remove(id);
        }
    }

    /** Sets the extra time that all nodes may be silent before they are suspected. */
    public void setBackoff(long nanos) {
        backoffNanos = nanos;
    }

    /** Returns the extra time that all nodes may be silent before they are suspected. */
    public long backoffNanos() {
        return backoffNanos;
    }

    /** Returns true if this node monitors the given node, so that its silence leads to suspicion. */
    public boolean isMonitored(NodeId id) {
        return monitored.contains(id);
    }

    /** Returns the monitored nodes, as a view that reflects later changes. */
    public Set<NodeId> monitoredNodes() {
        return Collections.unmodifiableSet(monitored);
    }

    /** Returns the states of the monitored nodes. */
    public List<Peer> monitoredPeers() {
        return peersOf(monitored);
    }

    private List<Peer> peersOf(Set<NodeId> ids) {
        List<Peer> all = new ArrayList<>(ids.size());
        for (NodeId id : ids) {
            all.add(peers.get(id));
        }
        return all;
    }

    /**
     * Sets the state of a node as other nodes have observed it. The node gets a grace period of one {@code suspect}
     * interval before its silence starts to count.
     */
    public Transition adopt(NodeId id, NodeState state, String reason, Now now) {
        Peer before = peer(id).orElseThrow();
        peers.put(
                id,
                before.closed(Peer.NOT_CLOSED)
                        .silentFrom(now.nanos() + timing.suspect().toNanos())
                        .in(state, reason, now.wallMillis()));
        return new Transition(id, before.state(), state, reason);
    }

    /** Returns the ids of all other nodes, as a view that reflects later changes. */
    public NavigableSet<NodeId> nodes() {
        return Collections.unmodifiableNavigableSet(nodes);
    }

    /** Returns the state of a node. */
    public Optional<Peer> peer(NodeId id) {
        return Optional.ofNullable(peers.get(id));
    }

    /** Returns whether a node is online. */
    public boolean isOnline(NodeId id) {
        Peer peer = peers.get(id);
        return peer != null && peer.state() == NodeState.ONLINE;
    }

    /** Returns the states of all nodes. */
    public Collection<Peer> peers() {
        return peersOf(nodes);
    }

    /** Returns the nodes in this state. */
    public Set<NodeId> in(NodeState state) {
        return peers.values().stream()
                .filter(peer -> peer.state() == state)
                .map(Peer::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Handles a message from a node.
     *
     * @param proof whether the message is a reply to a request from this node, which proves that the sender is alive.
     *     Just after the sender's connection has closed, other messages prove nothing, because they may have been sent
     *     before the close
     */
    public List<Transition> received(NodeId id, long incarnation, boolean proof, Now now) {
        Peer peer = peers.get(id);
        if (peer == null || isOvertaken(peer, incarnation, now) || isEchoOfLeave(peer, incarnation)) {
            return List.of();
        }
        boolean late = peer.isClosed() && !proof && now.nanos() - peer.closedNanos() < LATE_MESSAGE_NANOS;
        if (late && incarnation == peer.incarnation()) {
            return List.of();
        }
        List<Transition> transitions = new ArrayList<>();
        boolean restarted = peer.incarnation() != 0 && incarnation > peer.incarnation();
        if (restarted && peer.isExpected()) {
            transitions.add(move(peer, NodeState.OFFLINE, OfflineReason.PROCESS_ENDED.text(), now));
            peer = peer.in(NodeState.OFFLINE, OfflineReason.PROCESS_ENDED.text(), now.wallMillis());
        }
        Peer alive = peer.withHeartbeat(incarnation, now.nanos(), now.wallMillis());
        peers.put(id, alive);
        if (alive.state() != NodeState.ONLINE) {
            transitions.add(move(alive, NodeState.ONLINE, "", now));
        }
        return transitions;
    }

    /** Handles a closed connection. Returns whether to probe the node immediately. */
    public boolean closed(NodeId id, Now now) {
        Peer peer = peers.get(id);
        if (peer == null || !peer.isExpected() || peer.isClosed()) {
            return false;
        }
        peers.put(id, peer.closed(now.nanos()));
        return true;
    }

    /**
     * Marks a node as offline because its process has exited: the node's host has reported that no process listens at
     * the node's port. Does nothing unless the connection to the node has already closed.
     */
    public Optional<Transition> ended(NodeId id, Now now) {
        return peer(id).filter(peer -> peer.isExpected() && peer.isClosed())
                .map(peer -> move(peer, NodeState.OFFLINE, OfflineReason.PROCESS_ENDED.text(), now));
    }

    /** Handles the graceful leave of a node. */
    public List<Transition> left(NodeId id, long incarnation, Now now) {
        Peer peer = peers.get(id);
        if (peer == null || incarnation < peer.incarnation() || peer.state() == NodeState.LEFT) {
            return List.of();
        }
        Peer last = peer.withHeartbeat(incarnation, now.nanos(), now.wallMillis());
        return List.of(move(last, NodeState.LEFT, "left gracefully", now));
    }

    /**
     * Handles a direct request, such as a status ping, that a peer did not answer although this node was able to
     * receive the reply. The peer becomes offline if it has been silent for {@code suspect} plus {@code confirm}.
     * Unlike {@link #tick}, this method does not extend that timeout after a delay of this node.
     */
    public Optional<Transition> unanswered(NodeId id, Now now) {
        long enough = timing.detection().toNanos();
        return peer(id).filter(peer -> peer.isExpected() && now.nanos() - peer.lastHeartbeatNanos() >= enough)
                .map(peer -> move(peer, NodeState.OFFLINE, OfflineReason.UNREACHABLE.text(), now));
    }

    /**
     * Checks all timeouts and returns the resulting state changes.
     *
     * @param lateNanos how much later than requested this call is; 0 if it is on time
     */
    public List<Transition> tick(Now now, long lateNanos) {
        if (lateNanos > timing.beat().toNanos() / 2) {
            excuseSilence(now, lateNanos);
        }
        long extension = extension(now.nanos());
        // Collect the peers whose timeout has expired. Use a plain loop instead of a stream, because this method runs
        // in every step and the list is nearly always empty.
        List<Peer> due = new ArrayList<>();
        for (Peer peer : monitoredPeers()) {
            if (isDue(peer, now, extension)) {
                due.add(peer);
            }
        }
        return due.isEmpty()
                ? List.of()
                : due.stream().map(peer -> escalate(peer, now)).toList();
    }

    /** Returns the next time at which {@link #tick} must be called, or {@code Long.MAX_VALUE} if there is none. */
    public long deadlineNanos(long nowNanos) {
        long extension = extension(nowNanos);
        long first = Long.MAX_VALUE;
        for (Peer peer : monitoredPeers()) {
            if (peer.isExpected()) {
                long limit = limit(peer, extension);
                first = first == Long.MAX_VALUE || limit - first < 0 ? limit : first;
            }
        }
        return first;
    }

    private boolean isDue(Peer peer, Now now, long extension) {
        if (peer.state() == NodeState.LEFT) {
            return peer.permanent()
                    && now.nanos() - peer.lastHeartbeatNanos() - peer.excusedNanos()
                            > LivenessTiming.LEFT_TOLERANCE.toNanos();
        }
        return peer.isExpected() && now.nanos() - limit(peer, extension) >= 0;
    }

    private Transition escalate(Peer peer, Now now) {
        return switch (peer.state()) {
            case LEFT -> move(peer, NodeState.OFFLINE, OfflineReason.DID_NOT_RETURN.text(), now);
            case ONLINE -> move(peer, NodeState.SUSPECT, "silent", now);
            default -> move(peer, NodeState.OFFLINE, OfflineReason.UNREACHABLE.text(), now);
        };
    }

    private long limit(Peer peer, long extension) {
        long silent = peer.lastHeartbeatNanos()
                + peer.excusedNanos()
                + timing.suspect().toNanos()
                + extension
                + backoffNanos
                + allowanceNanos.getOrDefault(peer.id(), 0L);
        if (peer.state() == NodeState.SUSPECT) {
            silent += timing.confirm().toNanos();
        }
        return silent;
    }

    private void excuseSilence(Now now, long lateNanos) {
        monitoredPeers().stream()
                .filter(Peer::isExpected)
                .forEach(peer -> peers.put(peer.id(), peer.withExcusedSilence(lateNanos, now.nanos())));
        long maxExtension = timing.suspect().toNanos() * MAX_EXTENSION;
        extensionNanos = Math.min(maxExtension, Math.max(extension(now.nanos()), lateNanos));
        extendedAtNanos = now.nanos();
    }

    private long extension(long nowNanos) {
        if (extensionNanos == 0) {
            return 0;
        }
        long halvings = (nowNanos - extendedAtNanos) / EXTENSION_HALF_LIFE_NANOS;
        return halvings > 20 ? 0 : extensionNanos >> Math.max(0, halvings);
    }

    private Transition move(Peer peer, NodeState to, String reason, Now now) {
        peers.put(peer.id(), peer.in(to, reason, now.wallMillis()));
        return new Transition(peer.id(), peer.state(), to, reason);
    }

    /**
     * Returns true if a message is a late arrival from before the peer's restart. Two conditions must hold: the message
     * has an earlier incarnation than the peer's latest one, and the latest incarnation was heard recently.
     *
     * <p>If the latest incarnation has gone silent, an earlier incarnation has a different meaning: the peer was
     * restarted on an older copy of its data directory.
     */
    private static boolean isOvertaken(Peer peer, long incarnation, Now now) {
        return incarnation < peer.incarnation() && now.nanos() - peer.lastHeartbeatNanos() < OVERTAKEN_NANOS;
    }

    private static boolean isEchoOfLeave(Peer peer, long incarnation) {
        return peer.state() == NodeState.LEFT && incarnation == peer.incarnation();
    }
}
