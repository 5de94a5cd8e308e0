package io.arewealive.core.network.transport;

import io.arewealive.core.consensus.liveness.Ring;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.network.frames.FramePolicy;
import io.arewealive.core.network.frames.FramePort;
import io.arewealive.core.network.frames.ProtocolListener;
import io.arewealive.core.network.frames.SendQueues;
import io.arewealive.core.network.frames.SendQueues.Limits;
import io.arewealive.core.network.peers.NodeAddress;
import io.arewealive.core.network.peers.PeerDiscovery;
import io.arewealive.core.network.peers.TableRoutes;
import io.arewealive.core.network.peers.ViewMode;
import io.arewealive.core.network.setup.ChannelThreads;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.node.NodeId;
import java.io.DataInput;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.EmptyMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.annotations.ManagedOperation;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.TpHeader;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.NameCache;
import org.jspecify.annotations.Nullable;

/**
 * A TCP transport with one connection between any two nodes.
 *
 * <p>It differs from the TCP transport of JGroups in these ways:
 *
 * <ul>
 *   <li>The sender never blocks, because everything that is sent goes through a bounded queue for its destination.
 *   <li>A closed connection is reported to the channel, not to the membership protocol.
 *   <li>Connections of non-members survive a view change.
 *   <li>Incoming data is validated before it is parsed.
 * </ul>
 */
public final class TcpTransport extends TP
        implements NodeServer.Uplink, InboundPackets.Receiver, MemberConnections.Connections {

    private static final Limits QUEUE = new Limits(4_096, 16L << 20, 4_096);
    private static final long LINGER_MILLIS = 700;
    private static final int MAX_SENDER_THREADS = 512;
    private static final int MAX_HANDSHAKE_THREADS = 32;
    private static final int MAX_NON_MEMBER_ADDRESSES = 1_024;

    /**
     * The factor by which the handshake timeout is extended while the JGroups view is suspended, which is the case in a
     * large cluster. After a partition, many nodes need new connections at once. With a short timeout, handshakes on a
     * busy host would use CPU time, time out, and be repeated. That could keep the host overloaded forever.
     */
    private static final int LARGE_CLUSTER_PATIENCE = 10;

    /**
     * The interval of the idle check. While the view is suspended, a connection is closed after it has been idle for
     * one to two intervals.
     */
    public static final Duration IDLE_INTERVAL = Duration.ofSeconds(12);

    private static final short DISCOVERY = ClassConfigurator.getProtocolId(TCPPING.class);

    private final String nodeName;
    private final ProtocolListener uplink;
    private final Optional<ClusterKeys> keys;
    private final TableRoutes routes;
    private final ThreadPoolExecutor senders;
    private final ThreadPoolExecutor handshakeThreads;
    private final SendQueues<PhysicalAddress> queues;
    private final RestingTimer restingTimer;
    private final NonMemberLimits nonMemberLimits = new NonMemberLimits(this::afterPeriod);
    private final ViewMode viewMode;
    private final InboundPackets inbound;
    private final MemberConnections memberConnections = new MemberConnections(this);
    private NodeConnection.DialOptions dialOptions;
    private volatile Consumer<PhysicalAddress> connectListener = address -> {};
    private volatile BiConsumer<PhysicalAddress, IOException> failureListener = (address, cause) -> {};

    private volatile Optional<NodeServer> server = Optional.empty();
    private volatile boolean closing;
    private volatile boolean isForOneUser;
    private volatile boolean isSenior = true;

    public TcpTransport(
            ProtocolListener uplink,
            ChannelThreads threads,
            FramePolicy policy,
            Optional<ClusterKeys> keys,
            TableRoutes routes,
            ViewMode viewMode,
            Consumer<PhysicalAddress> unreachable) {
        this.routes = routes;
        this.viewMode = viewMode;
        this.nodeName = threads.nodeName();
        this.keys = keys;
        dialOptions = new NodeConnection.DialOptions(null, 0, () -> 0, keys);
        message_processing_policy = null;
        msg_processing_policy = policy;
        this.uplink = uplink;
        inbound = new InboundPackets(this, nonMemberLimits, uplink::refused);
        senders = threads.pool("send", MAX_SENDER_THREADS);
        handshakeThreads = threads.pool("handshake", MAX_HANDSHAKE_THREADS);
        queues = new SendQueues<>(senders, QUEUE, this::write, unreachable);
        restingTimer = new RestingTimer(thread_pool, threads, threads::nowNanos);
        timer = restingTimer;
    }

    /** Sets the local address and the timeouts for outbound connections. Must be called before the transport starts. */
    public void dialling(@Nullable InetAddress from, int connectMillis, int readMillis) {
        dialOptions = new NodeConnection.DialOptions(
                from,
                connectMillis,
                () -> viewMode.isSuspended() ? LARGE_CLUSTER_PATIENCE * readMillis : readMillis,
                keys);
    }

    /** Sets whether the nodes of other users are refused. Must be called before the transport starts. */
    public void setForOneUser(boolean value) {
        isForOneUser = value;
    }

    /** Returns the number of packets that were dropped because their destination did not accept them. */
    public long dropped() {
        return queues.dropped();
    }

    /** Sets the listener that is called when sending a packet has opened a new connection. */
    public void onConnect(Consumer<PhysicalAddress> listener) {
        connectListener = listener;
    }

    /** Sets the listener that is called when connecting or sending to an address has failed. */
    public void onSendFailure(BiConsumer<PhysicalAddress, IOException> listener) {
        failureListener = listener;
    }

    /**
     * Wakes the {@link RestingTimer}, so that discovery, merging and retransmission run at their normal intervals for a
     * while. Does nothing while the view is suspended. In a large view, only the oldest members wake their timers,
     * because a few members are enough to find other nodes.
     */
    public void wakeTimerIfSenior() {
        if (isSenior && !viewMode.isSuspended()) {
            restingTimer.wake();
        }
    }

    /** Returns the port that this node listens on, or 0 if the transport has not started. */
    public int listeningPort() {
        return server.map(NodeServer::port).orElse(0);
    }

    /**
     * Returns whether connecting to this address from this machine reaches this node: it listens there, or advertises
     * the address.
     */
    public boolean isSelf(IpAddress address) {
        return address.equals(local_physical_addr)
                || (address.getPort() == listeningPort() && listensAt(address.getIpAddress()));
    }

    /** Returns whether an address has the same family (IPv4 or IPv6) as the address that this node advertises. */
    public boolean isOwnFamily(InetAddress address) {
        return local_physical_addr instanceof IpAddress own
                && (own.getIpAddress() instanceof Inet4Address) == (address instanceof Inet4Address);
    }

    private boolean listensAt(InetAddress address) {
        try {
            return address.equals(bind_addr)
                    || (bind_addr.isAnyLocalAddress()
                            && (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null));
        } catch (SocketException e) {
            return false;
        }
    }

    /** Returns true if no process still listens at the previous address of a restarted node. */
    public boolean isGone(Address previous, Address latest) {
        PhysicalAddress place = logical_addr_cache.get(previous);
        return place == null || place.equals(logical_addr_cache.get(latest)) || !isConnectedTo(place);
    }

    /** Returns whether there is a connection to the last known address of a member. */
    public boolean isConnected(Address member) {
        PhysicalAddress place = logical_addr_cache.get(member);
        return place != null && isConnectedTo(place);
    }

    /** Returns the physical address of a member as text, for log and error messages. */
    public String describeAddress(Address member) {
        PhysicalAddress place =
                Objects.equals(member, local_addr) ? getPhysicalAddress() : logical_addr_cache.get(member);
        return place == null ? "an address that is not known yet" : place.toString();
    }

    /** Waits until the queues are empty, but at most for the given number of rounds. */
    public void flush(int rounds, int millis) {
        for (int i = 0; i < rounds && !queues.isIdle(); i++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    /** Closes all connections immediately, even if other threads wait for them. */
    public void closeNow() {
        closing = true;
        queues.clear();
        server.ifPresent(NodeServer::close);
        senders.shutdownNow();
        handshakeThreads.shutdownNow();
    }

    @Override
    public void sendUnicast(PhysicalAddress destination, byte[] data, int offset, int length) {
        queues.offer(destination, ByteBuffer.wrap(data, offset, length));
    }

    @Override
    public boolean supportsMulticasting() {
        return false;
    }

    /** Returns a description of this transport. JGroups 5.4 requires this method. */
    public String getInfo() {
        return "listens at " + server.map(NodeServer::localAddress).orElse(null);
    }

    /** Passes an event down. On a view change, also updates the set of connections that belong to members. */
    @Override
    public Object down(Event event) {
        Object result = super.down(event);
        if (event.getType() == Event.VIEW_CHANGE) {
            View changed = event.getArg();
            isSenior = changed.size() <= Ring.MAX_SMALL_CLUSTER
                    || changed.getMembers().indexOf(local_addr) < PeerDiscovery.CALLERS;
            wakeTimerIfSenior();
            memberConnections.update();
        }
        return result;
    }

    @Override
    protected boolean addPhysicalAddressToCache(Address address, PhysicalAddress place, boolean overwrite) {
        boolean isNew = super.addPhysicalAddressToCache(address, place, overwrite);
        if (isNew) {
            evictNonMembers();
        }
        if (members.contains(address) && !isMember(place)) {
            // Update again, because the address of a new member often arrives after the view.
            memberConnections.update();
        }
        if (isNew && !Objects.equals(address, local_addr)) {
            uplink.addressKnown(address);
        }
        return isNew;
    }

    /** Removes non-members from the address caches of JGroups, which otherwise keep them until the view changes. */
    private void evictNonMembers() {
        Set<Address> known = logical_addr_cache.keySet();
        if (known.size() > members.size() + MAX_NON_MEMBER_ADDRESSES) {
            Set<Address> nonMembers = new HashSet<>(known);
            nonMembers.removeAll(members);
            nonMembers.remove(local_addr);
            logical_addr_cache.removeAll(nonMembers, true);
            NameCache.removeAll(nonMembers);
        }
    }

    /**
     * Sends a packet. If the destination's physical address is unknown, drops the packet and requests that address,
     * without the warning that JGroups would log.
     */
    @Override
    protected void sendTo(Address destination, byte[] data, int offset, int length) {
        Optional<NodeId> anyStart = routes.isUsed() ? anyStartOf(destination) : Optional.empty();
        if (anyStart.isPresent()) {
            byte[] packet = Arrays.copyOfRange(data, offset, offset + length);
            routes.withAddressOf(anyStart.get(), row -> sendUnicast(row, packet, 0, length));
            return;
        }
        PhysicalAddress place =
                destination instanceof PhysicalAddress physical ? physical : getPhysicalAddressFromCache(destination);
        if (place != null) {
            sendUnicast(place, data, offset, length);
        } else if (who_has_cache.addIfAbsentOrExpired(destination)) {
            fetchResponsesFromDiscoveryProtocol(List.of(destination)).done();
        }
    }

    private static Optional<NodeId> anyStartOf(Address address) {
        return NodeAddress.of(address).filter(NodeAddress::isAnyStart).map(NodeAddress::node);
    }

    /**
     * Replaces the set of nodes that this node considers lost. Thread-safe; returns immediately and closes their
     * connections later.
     */
    public void lost(Set<NodeId> nodes) {
        Set<NodeId> newlyLost = memberConnections.setLost(nodes);
        if (viewMode.isSuspended()) {
            getTimer().execute(() -> routes.peersOf(newlyLost).forEach(this::disconnect));
        }
        wakeTimerIfSenior();
        getTimer().execute(() -> memberConnections.closeLost(newlyLost));
    }

    @Override
    public void disconnect(Address peer) {
        queues.clear((PhysicalAddress) peer);
        server.ifPresent(each -> each.drop(peer));
    }

    @Override
    public List<Address> peersOf(Set<NodeId> nodes) {
        return new HashSet<>(logical_addr_cache.keySet())
                .stream()
                        .filter(address -> NodeAddress.of(address)
                                .filter(found -> nodes.contains(found.node()))
                                .isPresent())
                        .<Address>map(logical_addr_cache::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    @Override
    public List<Address> memberPeers() {
        return members.stream()
                .<Address>map(logical_addr_cache::get)
                .filter(Objects::nonNull)
                .toList();
    }

    @Override
    public Set<Address> addressesAt(Address peer) {
        Set<Address> there = new HashSet<>(logical_addr_cache.keySet());
        there.removeIf(address -> !peer.equals(logical_addr_cache.get(address)));
        return there;
    }

    @Override
    public void connectionAccepted() {
        wakeTimerIfSenior();
        uplink.connectionAccepted();
    }

    @Override
    public void connectionReleased(Address peer) {
        if (!isConnectedTo(peer)) {
            routes.connectionEnded(peer);
        }
    }

    @Override
    public void connectionEnded(Address peer) {
        if (closing || isConnectedTo(peer)) {
            return;
        }
        routes.connectionEnded(peer);
        if (!viewMode.isSuspended()) {
            restingTimer.wake(); // Wake the timer, because this node may have been removed from the view.
        }
        Set<Address> there = addressesAt(peer);
        if (!Collections.disjoint(there, members)) {
            there.retainAll(members); // Report only current members, not previous processes that used the same address.
        }
        there.forEach(uplink::connectionClosed);
    }

    @Override
    public void receive(NodeConnection from, DataInput in, int length) throws Exception {
        inbound.receive(from, in, length);
    }

    @Override
    public void nonMemberHeard() {
        wakeTimerIfSenior();
    }

    @Override
    public void deliver(PacketReader packet, NodeConnection from) {
        packet.message().filter(message -> isOfThisCluster(message, from)).ifPresent(message -> {
            // Accept any message whose destination is a physical address. Such a message has reached the right node,
            // even if the sender does not know this node's logical address.
            boolean forUs = packet.multicast()
                    || message.getDest() instanceof PhysicalAddress
                    || !unicastDestMismatch(message.getDest())
                    || isForAnyStartOfThisNode(message);
            if (forUs && !Objects.equals(message.getSrc(), local_addr)) {
                learnAddress(message, from);
                msg_processing_policy.process(message, message.isFlagSet(Message.Flag.OOB));
            }
        });
    }

    private boolean isForAnyStartOfThisNode(Message message) {
        Optional<NodeId> addressee = anyStartOf(message.getDest());
        return addressee.isPresent()
                && addressee.equals(NodeAddress.of(local_addr).map(NodeAddress::node));
    }

    /**
     * Records the physical address of a frame's sender, so that this node can answer even if the sender is not in its
     * JGroups view. While the view is suspended, the sender's address is recorded for every message, not only for
     * frames.
     */
    private void learnAddress(Message message, NodeConnection from) {
        Address sender = message.getSrc();
        boolean isFrame = FramePort.isFrame(message);
        if (sender != null && (isFrame || viewMode.isSuspended()) && logical_addr_cache.get(sender) == null) {
            boolean unused = addPhysicalAddressToCache(sender, from.peer(), false);
        }
        if (sender != null && isFrame && routes.isUsed()) {
            routes.received(sender, from.peer());
        }
    }

    /**
     * Returns whether the message belongs to this cluster. Discovery requests for a cluster with another name are
     * answered, so that the sender's status can show the correct name.
     */
    private boolean isOfThisCluster(Message message, NodeConnection from) {
        TpHeader header = message.getHeader(id);
        if (header == null || cluster_name == null || cluster_name.equals(header.clusterName())) {
            return true;
        }
        if (message.getHeader(DISCOVERY) instanceof PingHeader) {
            down(new EmptyMessage(from.peer()).setFlag(Message.Flag.OOB));
        } else {
            String other = new String(header.clusterName(), StandardCharsets.US_ASCII).replaceAll("[^!-~]", "?");
            uplink.refused(
                    from.host(),
                    RefusalCause.ANOTHER_NAME.describe(
                            "the cluster there is " + other + ", and awa.cluster=" + cluster_name + " here"));
        }
        return false;
    }

    @ManagedOperation(description = "The connections of this node, one in each line")
    public String printConnections() {
        return server.map(NodeServer::printConnections).orElse("");
    }

    @Override
    public void start() throws Exception {
        NodeServer made = new NodeServer(
                getThreadFactory(),
                new NodeServer.ListenAddress(
                        bind_addr, bind_port, bind_port + port_range, external_addr, external_port, isForOneUser),
                dialOptions,
                new InboundHandshake.Rules(
                        handshakeThreads,
                        MAX_HANDSHAKE_THREADS / 2,
                        nonMemberLimits,
                        this::scheduleTimeout,
                        dialOptions.readTimeoutMillis(),
                        keys,
                        uplink::exitNoticeReceived),
                uplink::encodedStatus,
                this,
                new HandshakeErrors(uplink::refused));
        server = Optional.of(made);
        super.start();
        keys.ifPresent(each -> watchKeyFile(each, made));
        releaseIdleConnections(made);
    }

    @Override
    public void stop() {
        closing = true;
        queues.clear();
        super.stop();
        server.ifPresent(each -> each.closeWhenRead(LINGER_MILLIS));
    }

    @Override
    public void destroy() {
        super.destroy();
        senders.shutdownNow();
        handshakeThreads.shutdownNow();
    }

    @Override
    protected void handleConnect() throws Exception {
        if (server.isPresent()) {
            server.get().start();
        }
        super.handleConnect();
    }

    @Override
    protected void handleDisconnect() {
        closing = true;
        queues.clear();
        super.handleDisconnect();
        server.ifPresent(each -> each.closeWhenRead(LINGER_MILLIS));
    }

    @Override
    protected @Nullable PhysicalAddress getPhysicalAddress() {
        return (PhysicalAddress) server.map(NodeServer::localAddress).orElse(null);
    }

    /** Schedules a task that closes a connection unless its handshake completes in time. */
    private Future<?> scheduleTimeout(Runnable end) {
        return Optional.<Future<?>>ofNullable(getTimer()
                        .schedule(end, 2L * dialOptions.readTimeoutMillis().getAsInt(), TimeUnit.MILLISECONDS, true))
                .orElseGet(
                        () -> { // the timer has stopped, so the task runs immediately
                            end.run();
                            return CompletableFuture.completedFuture(Boolean.TRUE);
                        });
    }

    private void afterPeriod(Runnable renewal) {
        Future<?> unused = getTimer().schedule(renewal, NonMemberLimits.PERIOD_MILLIS, TimeUnit.MILLISECONDS, false);
    }

    private void releaseIdleConnections(NodeServer made) {
        Runnable release = () -> {
            if (viewMode.isSuspended()) {
                made.releaseIdleConnections(getTimer()::execute);
            }
        };
        long millis = IDLE_INTERVAL.toMillis();
        Future<?> unused = getTimer().scheduleWithFixedDelay(release, millis, millis, TimeUnit.MILLISECONDS, false);
    }

    private void watchKeyFile(ClusterKeys each, NodeServer made) {
        var watch = new KeyFileWatch(
                nodeName, each, made, why -> uplink.refused("this node", RefusalCause.KEYS.describe(why)));
        Future<?> unused = getTimer()
                .scheduleWithFixedDelay(
                        (RestingTimer.Steady) watch::check,
                        KeyFileWatch.INTERVAL_SECONDS,
                        KeyFileWatch.INTERVAL_SECONDS,
                        TimeUnit.SECONDS,
                        true);
    }

    @Override
    public boolean isMember(Address peer) {
        return (routes.isUsed() && routes.isMember(peer)) || memberConnections.isMember(peer);
    }

    @Override
    public boolean isConnectedTo(Address peer) {
        return server.filter(each -> each.isConnectedTo(peer)).isPresent();
    }

    private void write(PhysicalAddress destination, List<ByteBuffer> packets) throws Exception {
        if (server.isEmpty()) {
            return;
        }

        boolean hasConnected;
        try {
            hasConnected = server.get().send(destination, packets);
        } catch (IOException e) {
            failureListener.accept(destination, e);
            throw e;
        }
        if (hasConnected && viewMode.isSuspended()) {
            uplink.greetingNeeded(destination);
        } else if (hasConnected) {
            connectListener.accept(destination);
        }
    }
}
