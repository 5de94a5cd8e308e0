package io.arewealive.core.simulation;

import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The network of a {@link LocalCluster}: connections, partitions, delayed and lost messages, and JGroups views. */
public final class SimNetwork {

    /**
     * The delay until a closed connection is reported. It exceeds the normal delay of messages, so that those sent before the process ended
     * arrive first.
     */
    private static final long CLOSE_DELAY_NANOS = 600_000;

    private static final UUID NO_CLUSTER = new UUID(0, 0);

    /** The address of a host in a seed list. Other names cannot be resolved. */
    private static final Pattern SEED = Pattern.compile("n(\\d+)(?::\\d+)?");

    private final LocalCluster cluster;
    private final SimTimeline timeline;
    private final Random random;
    private final Set<Link> cuts = new HashSet<>();
    private final Map<Link, Long> lastArrival = new HashMap<>();

    /** The connections, in both directions, with the time of their last use. One exists as soon as either node has sent a message to the other. */
    private final Map<Link, Long> connections = new HashMap<>();

    /** Whether changes of the network lead to no new views. */
    public boolean postponesViews;

    private boolean awaitsViews;

    /** How long the handshake of a new connection takes at most. Needs {@link #keepsOrder}. */
    public Duration maxHandshake = Duration.ZERO;

    /** The percentage of messages that are lost. */
    public int lossPercent;

    /** The percentage of messages that are delayed. They also delay the later ones on the same connection. */
    int slowPercent;

    /** Whether the messages of a connection stay in order even if none is delayed. */
    public boolean keepsOrder;

    private record Link(NodeId from, NodeId to) {}

    SimNetwork(LocalCluster cluster, SimTimeline timeline, Random random) {
        this.cluster = cluster;
        this.timeline = timeline;
        this.random = random;
    }

    /** Closes the connections of a host whose process has exited, and notifies the hosts that can notice it. */
    void closeConnections(SimHost host) {
        cluster.hosts.values().stream()
                .filter(other -> connections.remove(new Link(host.id, other.id)) != null
                        && connections.remove(new Link(other.id, host.id)) != null)
                .filter(other -> other.isUp() && !host.isOff && connected(host.id, other.id))
                .forEach(other -> timeline.postAfter(CLOSE_DELAY_NANOS, other.id, new Input.ConnectionClosed(host.id)));
        updateViews();
    }

    public void cut(int a, int b) {
        cuts.add(new Link(LocalCluster.id(a), LocalCluster.id(b)));
        cuts.add(new Link(LocalCluster.id(b), LocalCluster.id(a)));
        updateViews();
    }

    /** Drops all messages in one direction. */
    public void cutOneWay(int from, int to) {
        cuts.add(new Link(LocalCluster.id(from), LocalCluster.id(to)));
        updateViews();
    }

    void reconnect(int from, int to) {
        cuts.remove(new Link(LocalCluster.id(from), LocalCluster.id(to)));
    }

    /** Makes several changes at once, with a single change of the views. */
    public void together(Runnable changes) {
        postponesViews = true;
        changes.run();
        postponesViews = false;
        updateViews();
    }

    /** Returns the number of connections of a node. */
    public long connectionCount(int number) {
        return cluster.hosts.keySet().stream()
                .filter(other -> connections.containsKey(new Link(LocalCluster.id(number), other)))
                .count();
    }

    /** Closes the connections that have not been used for this long, as nodes without a view do after a longer time. */
    public void releaseIdleConnections(Duration idleTime) {
        connections.values().removeIf(usedNanos -> timeline.nanos() - usedNanos > idleTime.toNanos());
    }

    public void heal() {
        if (!maxHandshake.isZero()) {
            connections.keySet().removeAll(cuts);
        }
        cuts.clear();
        updateViews();
    }

    boolean connected(NodeId a, NodeId b) {
        return cuts.isEmpty() || !cuts.contains(new Link(a, b));
    }

    void updateViews() {
        for (SimHost host : cluster.hosts.values()) {
            if (host.isUp() && !postponesViews && !host.isViewSuspended) {
                Set<NodeId> members = new HashSet<>();
                cluster.hosts.values().stream()
                        .filter(other -> other.isUp() && connected(host.id, other.id) && !other.isViewSuspended)
                        .forEach(other -> members.add(other.id));
                timeline.post(host.id, new Input.ViewChanged(members));
                if (host.clusterId.isEmpty()) {
                    reachSuspendedSeed(host);
                    cluster.bootstrapMembers.forEach(entry -> contactSeed(host, entry));
                }
            }
        }
    }

    /** Tells a node without a cluster whether a cluster may exist at an entry of its list. A host without a process refuses connections. */
    private void contactSeed(SimHost newcomer, String entry) {
        Matcher name = SEED.matcher(entry);
        if (name.matches()) {
            NodeId id = LocalCluster.id(Integer.parseInt(name.group(1)));
            SimHost seed = cluster.hosts.get(id);
            boolean isCut = !connected(newcomer.id, id) || !connected(id, newcomer.id);
            boolean isOff = seed != null && seed.isOff;
            boolean isMember = seed != null && seed.isUp() && seed.clusterId.isPresent();
            Set<String> unanswered = isCut || isOff || isMember ? Set.of(entry) : Set.of();
            timeline.post(newcomer.id, new Input.UnansweredAddresses(entry, unanswered));
        }
    }

    /** Nodes with a view search for others periodically. */
    public void search() {
        cluster.hosts.values().stream().filter(host -> !host.isViewSuspended).forEach(this::reachSuspendedSeed);
    }

    /** A node without a view answers the discovery request of a new node with a frame. */
    private void reachSuspendedSeed(SimHost newcomer) {
        cluster.hosts.values().stream()
                .filter(seed -> seed.isUp() && seed.isViewSuspended && connected(newcomer.id, seed.id))
                .findFirst()
                .ifPresent(seed -> timeline.post(newcomer.id, new Input.MemberReached(seed.id)));
    }

    void setViewSuspended(SimHost host, boolean suspended) {
        if (suspended != host.isViewSuspended) {
            host.isViewSuspended = suspended;
            timeline.post(host.id, new Input.ViewChanged(Set.of(host.id)));
            if (!awaitsViews) {
                awaitsViews = true;
                timeline.after(CLOSE_DELAY_NANOS, () -> {
                    awaitsViews = false;
                    updateViews();
                });
            }
        }
    }

    void send(SimHost from, NodeId to, Message message) {
        SimHost target = cluster.hosts.get(to);
        from.messageCount++;
        boolean isPull = message.withoutEpoch() instanceof Message.Raft raftMessage
                && raftMessage.message() instanceof RaftMessage.Pull;
        if (isPull
                && (from.pulledFrom.isEmpty()
                        || !from.pulledFrom.get(from.pulledFrom.size() - 1).equals(to))) {
            from.pulledFrom.add(to);
        }
        boolean lost = random.nextInt(100) < lossPercent;
        if (lost || target == null || !target.isUp() || !connected(from.id, to)) {
            return;
        }
        useConnection(from.id, to);
        Message copy = MessageCodec.decode(MessageCodec.encode(EarlierVersions.asSentBy(from, message)));
        long delay = 200_000L + random.nextInt(300_000);
        if (slowPercent > 0 || keepsOrder) {
            delay += random.nextInt(100) < slowPercent ? random.nextInt(400_000_000) : 0;
            var link = new Link(from.id, to);
            delay = Math.max(
                    delay,
                    lastArrival.getOrDefault(link, 0L) - timeline.nanos()); // messages on one connection stay in order
            lastArrival.put(link, timeline.nanos() + delay);
        }
        if (from.clusterId.isPresent() && target.clusterId.isEmpty()) {
            timeline.postAfter(delay, to, new Input.ClusterFound(from.self.address()));
        }
        timeline.postAfter(
                delay, to, new Input.Received(from.id, from.clusterId.orElse(NO_CLUSTER), from.starts.last(), 0, copy));
    }

    /** The messages of a new connection wait for its handshake. */
    private void useConnection(NodeId from, NodeId to) {
        var link = new Link(from, to);
        boolean needsHandshake = !maxHandshake.isZero() && !connections.containsKey(link);
        long ready = needsHandshake ? timeline.nanos() + random.nextLong(maxHandshake.toNanos()) : timeline.nanos();
        for (Link each : List.of(link, new Link(to, from))) {
            connections.put(each, timeline.nanos());
            lastArrival.merge(each, ready, Math::max);
        }
    }
}
