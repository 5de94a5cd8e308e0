package io.arewealive.core.network;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.liveness.Ring;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.network.frames.Frame;
import io.arewealive.core.network.frames.FrameCodec;
import io.arewealive.core.network.frames.FrameLink;
import io.arewealive.core.network.peers.AddressBook;
import io.arewealive.core.network.peers.DuplicateNodes;
import io.arewealive.core.network.peers.NodeAddress;
import io.arewealive.core.network.peers.PeerAddress;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.network.setup.ChannelThreads;
import io.arewealive.node.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.View;

/**
 * A {@link Channel} over JGroups.
 *
 * <p>Frames have their own format and bypass the reliable protocols of JGroups: they are not retransmitted and not
 * delayed by flow control. Each destination has its own queue, so {@link #send} returns immediately even if another
 * node is slow.
 */
public final class JGroupsChannel implements Channel {

    private static final AsyncLogger LOG = AsyncLogger.of(JGroupsChannel.class);

    private final RandomGenerator random;
    private final ChannelThreads threads;
    private final AddressBook addressBook = new AddressBook();
    private volatile ChannelOptions options;
    private volatile FrameLink link;
    private volatile List<PeerAddress> peers = List.of();
    private volatile ChannelListener listener = new NoListener();
    private volatile UUID clusterId = NO_CLUSTER;
    private volatile boolean closed;

    /**
     * Whether this node belonged to no cluster when the channel was opened. Only such a new node contacts other nodes
     * before it is in their JGroups view.
     *
     * <p>A node that already belongs to a cluster waits until it is in the view, because its data directory may be a
     * copy of a running node's directory. The wait lets the membership protocol reject such a copy.
     */
    private volatile boolean isNewNode;

    private Optional<ProtocolBeans> beans = Optional.empty();

    private JGroupsChannel(ChannelOptions options, RandomGenerator random, ChannelThreads threads) {
        this.threads = threads;
        this.options = options;
        this.random = random;
        link = link(options);
    }

    private FrameLink link(ChannelOptions now) {
        LinkListener linkListener = new LinkListener();
        return now.hostChannel().isPresent()
                ? new HostChannel((JChannel) now.hostChannel().get(), threads, linkListener)
                : new ManagedChannel(now, threads, linkListener, random);
    }

    /**
     * Creates a channel that is not open yet.
     *
     * @throws io.arewealive.StartException if an address in the options is not known on this machine
     * @throws IllegalArgumentException if a peer is not in the form {@code host:port}, or the application's channel is
     *     not a JGroups channel
     */
    public static JGroupsChannel create(ChannelOptions options, RandomGenerator random, Threads threads) {
        options.hostChannel().ifPresent(channel -> {
            if (!(channel instanceof JChannel)) {
                throw new IllegalArgumentException("the application's channel is a "
                        + channel.getClass().getName() + ", not an org.jgroups.JChannel");
            }
        });
        List<PeerAddress> peers =
                options.peers().stream().map(PeerAddress::parse).toList();
        JGroupsChannel channel = new JGroupsChannel(options, random, new ChannelThreads(options.nodeName(), threads));
        channel.discover(peers);
        return channel;
    }

    /** Registers the MBeans of JGroups while this channel is open. Must be called before {@link #open}. */
    public void registerMBeans(MBeanServer server) {
        beans = Optional.of(new ProtocolBeans(server, options.clusterName(), options.nodeName()));
    }

    /**
     * Binds the port immediately.
     *
     * @throws io.arewealive.StartException if the port is in use
     */
    @Override
    public void open(ChannelListener newListener) {
        listener = newListener;
        isNewNode = !hasCluster();
        link.open();
        beans.ifPresent(shown -> shown.registerAll(link.stack()));
    }

    /** Joins in the background; the listener then receives the first view. */
    @Override
    public void join() {
        link.join();
    }

    @Override
    public int port() {
        return link.port();
    }

    @Override
    public void setClusterId(UUID id) {
        clusterId = id;
    }

    @Override
    public synchronized void changeNodeId(NodeId self) {
        if (closed) {
            return;
        }
        int port = link.port();
        link.close();
        ChannelOptions renamed = options.as(self);
        options = port == 0 ? renamed : renamed.listenOn(options.listen().host(), port, true);
        link = link(options);
        link.setPeers(peers);
        link.open();
        beans.ifPresent(shown -> shown.registerAll(link.stack()));
        link.join();
    }

    @Override
    public void send(NodeId to, Bytes body) {
        if (!closed && !to.equals(options.self())) {
            link.routeTo(to)
                    .or(() -> addressBook.addressOf(to).filter(link::isReachable))
                    .ifPresent(address -> link.send(address, encode(false, body)));
        }
    }

    @Override
    public void broadcast(Bytes body) {
        if (closed) {
            return;
        }
        byte[] frame = encode(false, body);
        Set<NodeAddress> members = new HashSet<>(addressBook.memberAddresses());
        members.addAll(link.routedNodes());
        for (NodeAddress member : members) {
            if (!member.node().equals(options.self()) && link.isReachable(member.address())) {
                link.send(member.address(), frame);
            }
        }
    }

    @Override
    public void setPeers(Collection<String> addresses) {
        discover(addresses.stream().flatMap(this::parsePeer).toList());
    }

    private void discover(List<PeerAddress> addresses) {
        peers = addresses;
        link.setPeers(addresses);
    }

    @Override
    public void setSuspectedNodes(Set<NodeId> nodes) {
        link.setSuspectedNodes(nodes);
    }

    @Override
    public void setMemberAddresses(Map<NodeId, String> addresses, boolean suspendsView) {
        Map<NodeId, PeerAddress> parsed = new HashMap<>();
        addresses.forEach((node, text) -> parsePeer(text).forEach(address -> parsed.put(node, address)));
        link.setMemberAddresses(parsed, suspendsView);
        // If the node table lists a different address for this node, send a greeting to that address. If this node's
        // data directory is a copy, the original node answers from there.
        link.routeTo(options.self()).ifPresent(original -> link.send(original, encode(true, Bytes.EMPTY)));
    }

    /**
     * Returns the nodes that have sent frames over a connection that is still open. The list is empty until member
     * addresses are set.
     */
    List<NodeId> connectedNodes() {
        return link.routedNodes().stream().map(NodeAddress::node).toList();
    }

    /** Returns the number of packets that were dropped because their destination did not accept them. Thread-safe. */
    public long dropped() {
        return link.dropped();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            beans.ifPresent(ProtocolBeans::close);
            link.close();
            listener = new NoListener();
        }
    }

    /** For tests: accepts frames and JGroups messages only from these nodes. */
    public void acceptOnly(Predicate<NodeId> nodes) {
        if (link instanceof ManagedChannel own) {
            own.acceptOnly(address -> NodeAddress.of(address)
                    .map(NodeAddress::node)
                    .filter(nodes.negate())
                    .isEmpty());
        }
    }

    private byte[] encode(boolean greeting, Bytes body) {
        return FrameCodec.encode(new Frame(greeting, clusterId, options.self(), options.incarnation(), body));
    }

    private Stream<PeerAddress> parsePeer(String text) {
        try {
            return Stream.of(PeerAddress.parse(text));
        } catch (IllegalArgumentException e) {
            LOG.warn("node={} ignored an invalid peer address: {}", options.nodeName(), e.getMessage());
            return Stream.empty();
        }
    }

    private boolean hasCluster() {
        return !clusterId.equals(NO_CLUSTER);
    }

    private boolean isOther(UUID id) {
        UUID own = clusterId;
        return !id.equals(NO_CLUSTER) && !own.equals(NO_CLUSTER) && !id.equals(own);
    }

    /** Converts the events of the link into those of the channel listener. */
    private final class LinkListener implements FrameLink.Listener {

        private final Set<Address> greeted = new HashSet<>();
        private Set<Address> members = Set.of();

        @Override
        public void frame(Address from, byte[] data, int offset, int length) {
            Frame frame;
            try {
                frame = FrameCodec.decode(data, offset, length);
            } catch (WireException e) {
                refused(String.valueOf(from), "malformed: " + e.getMessage());
                return;
            }
            Optional<NodeAddress> claimed = NodeAddress.of(from);
            if (claimed.filter(address -> !address.node().equals(frame.from())).isPresent()) {
                refused(
                        String.valueOf(from),
                        "malformed: sent by " + claimed.get().node() + ", but the frame names " + frame.from());
                return;
            }
            if (frame.from().equals(options.self())) {
                handleDuplicateNode(from, frame.incarnation());
                return;
            }
            if (isOther(frame.clusterId())) {
                refused(
                        frame.from() + " at " + from,
                        RefusalCause.ANOTHER_CLUSTER.describe(
                                frame.clusterId() + "; this node belongs to " + clusterId));
                return;
            }
            if (frame.clusterId().equals(NO_CLUSTER)
                    && hasCluster()
                    && addressBook.isSecondProcess(from, frame.from())) {
                // The sender is a second process that uses the node id of a view member. Tell the sender the cluster id
                // with a greeting. Do not record the sender's address, because that would replace the member's address.
                link.send(from, encode(true, Bytes.EMPTY));
                return;
            }
            boolean named = addressBook.learn(new NodeAddress(from, frame.from(), frame.incarnation()));
            boolean asksForCluster = frame.greeting() && frame.clusterId().equals(NO_CLUSTER) && hasCluster();
            if (named || (asksForCluster && link.isReachable(from))) {
                link.send(from, encode(true, Bytes.EMPTY));
            }
            if (named) {
                reportView();
            }
            if (!hasCluster()) {
                link.answered(from, !frame.clusterId().equals(NO_CLUSTER));
            }
            if (!hasCluster() && !frame.clusterId().equals(NO_CLUSTER) && link.isReachable(from)) {
                listener.clusterFound(link.describeAddress(from));
                listener.memberReached(frame.from());
            } else if (frame.greeting()
                    && hasCluster()
                    && frame.clusterId().equals(clusterId)
                    && !addressBook.members().contains(frame.from())) {
                listener.memberReached(frame.from());
            }
            if (!frame.greeting()) {
                listener.received(frame.from(), frame.clusterId(), frame.incarnation(), frame.body());
            }
        }

        @Override
        public void viewChanged(View view) {
            link.address()
                    .ifPresent(own -> addressBook.learn(new NodeAddress(own, options.self(), options.incarnation())));
            for (AddressBook.DuplicateMember twins : addressBook.view(view.getMembers())) {
                refused(
                        twins.previous().node() + " at " + twins.previous().address(),
                        "another process of the same node is in the view; frames are sent to the one that started last");
            }
            synchronized (this) {
                members = Set.copyOf(view.getMembers());
            }
            greet();
            reportView();
        }

        @Override
        public void connectionAccepted() {
            if (!hasCluster()) {
                listener.connectionAccepted();
            }
        }

        @Override
        public void connectionClosed(Address member) {
            addressBook.ownerOf(member).ifPresent(owner -> listener.connectionClosed(owner.node()));
        }

        @Override
        public Optional<Bytes> encodedStatus(String from, UUID about) {
            UUID own = clusterId;
            if (own.equals(NO_CLUSTER)) {
                return Optional.empty();
            }
            if (!about.equals(own)) {
                refused(
                        from,
                        RefusalCause.ANOTHER_CLUSTER.describe(
                                "a status request for " + about + "; this node belongs to " + own));
                return Optional.empty();
            }
            return listener.encodedStatus();
        }

        @Override
        public void exitNoticeReceived(String secret) {
            listener.exitNoticeReceived(secret);
        }

        @Override
        public void refused(String from, String why) {
            listener.refused(from, why);
        }

        @Override
        public void ownAddressesFound(Set<String> addresses) {
            listener.ownAddressesFound(addresses);
        }

        @Override
        public void unresolvedNamesChanged(Set<String> addresses) {
            listener.unresolvedNamesChanged(addresses);
        }

        @Override
        public void nameResolved(String address, int hosts) {
            listener.nameResolved(address, hosts);
        }

        @Override
        public void unansweredAddressesChanged(String peer, Set<String> addresses) {
            if (!hasCluster()) {
                listener.unansweredAddressesChanged(peer, addresses);
            }
        }

        @Override
        public void duplicateNodeFound(String message) {
            listener.duplicateNodeFound(message);
            threads.newThread(JGroupsChannel.this::close, "copy").start();
        }

        /**
         * Handles a frame from another process with this node's id, which can happen after both processes have run in
         * isolation. The process that started last leaves the cluster.
         */
        private void handleDuplicateNode(Address other, long incarnation) {
            Optional<Address> own = link.address();
            if (own.isEmpty() || own.get().equals(other)) {
                return;
            }
            int order = Long.compare(options.incarnation(), incarnation);
            if (order > 0 || (order == 0 && own.get().compareTo(other) > 0)) {
                duplicateNodeFound(
                        "the node id " + options.self() + " is in use by the process at " + link.describeAddress(other)
                                + ", so the one at " + link.describeAddress(own.get())
                                + " leaves the cluster; " + DuplicateNodes.REMEDY);
            } else {
                link.send(other, encode(true, Bytes.EMPTY));
            }
        }

        @Override
        public void addressKnown(Address address) {
            greet();
            if (isNewNode) {
                NodeAddress.of(address).ifPresent(addressBook::discovered);
            }
            // Send a greeting to a non-member that has already sent frames. One of these frames may have asked for the
            // cluster id. This node could not reply then, because it did not know the non-member's physical address.
            boolean mayHaveAsked = hasCluster() && addressBook.isUnknown(address);
            boolean mayAdmit = !hasCluster() && link.isConnected(address);
            if (mayHaveAsked || mayAdmit) {
                link.send(address, encode(true, Bytes.EMPTY));
            }
        }

        @Override
        public void discoveryRequested(Address caller) {
            if (!hasCluster()) {
                // Send a greeting to ask the caller for its cluster id. The answer arrives long before the two nodes
                // share a view.
                link.send(caller, encode(true, Bytes.EMPTY));
            }
        }

        @Override
        public void greetingNeeded(Address peer) {
            link.send(peer, encode(true, Bytes.EMPTY));
        }

        /**
         * Sends a greeting to the view members whose node id is not known yet. A greeting is a frame that only
         * introduces this node.
         *
         * <p>In a small cluster, greetings also open a connection between each pair of members, so that a closed
         * connection can reveal that a process has exited. Only one node of each pair sends the greeting that opens the
         * connection. In a large cluster, connections are opened on demand.
         */
        private void greet() {
            List<Address> due;
            synchronized (this) {
                greeted.retainAll(members);
                due = members.stream().filter(this::isToGreet).toList();
                greeted.addAll(due);
            }
            due.forEach(member -> link.send(member, encode(true, Bytes.EMPTY)));
        }

        private boolean isToGreet(Address member) {
            boolean unknown = addressBook.ownerOf(member).isEmpty();
            boolean ours = members.size() <= Ring.MAX_SMALL_CLUSTER
                    && link.address().filter(own -> own.compareTo(member) < 0).isPresent();
            return (unknown || ours) && !greeted.contains(member) && link.isReachable(member);
        }

        private void reportView() {
            listener.viewChanged(addressBook.members());
        }
    }

    /** Ignores all events; used before the channel is opened and after it is closed. */
    private static final class NoListener implements ChannelListener {
        @Override
        public void received(NodeId from, UUID cluster, long incarnation, Bytes body) {
            // the channel is not open
        }

        @Override
        public void viewChanged(Set<NodeId> members) {
            // the channel is not open
        }

        @Override
        public void connectionClosed(NodeId node) {
            // the channel is not open
        }

        @Override
        public void refused(String from, String why) {
            // the channel is not open
        }
    }
}
