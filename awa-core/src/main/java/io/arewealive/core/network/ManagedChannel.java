package io.arewealive.core.network;

import io.arewealive.StartException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.network.frames.FrameLink;
import io.arewealive.core.network.frames.FramePolicy;
import io.arewealive.core.network.frames.FramePort;
import io.arewealive.core.network.peers.CancellableGms;
import io.arewealive.core.network.peers.DuplicateNodes;
import io.arewealive.core.network.peers.HostCounts;
import io.arewealive.core.network.peers.NodeAddress;
import io.arewealive.core.network.peers.OwnAddresses;
import io.arewealive.core.network.peers.PeerAddress;
import io.arewealive.core.network.peers.PeerDiscovery;
import io.arewealive.core.network.peers.SuspicionProtocol;
import io.arewealive.core.network.peers.TableRoutes;
import io.arewealive.core.network.peers.UnansweredAddresses;
import io.arewealive.core.network.peers.UnknownNames;
import io.arewealive.core.network.peers.ViewMode;
import io.arewealive.core.network.peers.ViewSwitch;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.network.setup.ChannelOptions.Listen;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.network.setup.ChannelThreads;
import io.arewealive.core.network.setup.JGroupsVersions;
import io.arewealive.core.network.transport.LoopbackTransport;
import io.arewealive.core.network.transport.TcpTransport;
import io.arewealive.core.security.HostResolver;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.net.BindException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IllegalFormatException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.PhysicalAddress;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.protocols.Discovery;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.TP;
import org.jgroups.stack.Protocol;

/** A link with its own JGroups stack: transport, frames, discovery, merging, suspicion and membership. */
final class ManagedChannel implements FrameLink {

    private static final AsyncLogger LOG = AsyncLogger.of(ManagedChannel.class);
    private static final int MAX_LOOKUP_THREADS = 32;
    private static final int FLUSH_ROUNDS = 20;
    private static final int FLUSH_ROUND_MILLIS = 10;
    private static final int MAX_JOIN_REJECTIONS = 4;
    private static final long CLOSE_MILLIS = 1_300;

    private final ChannelOptions options;
    private final ChannelThreads threads;
    private final ThreadPoolExecutor lookupThreads;
    private final FramePolicy policy = new FramePolicy();
    private final FramePort frames;
    private final ViewMode viewMode = new ViewMode();
    private final TableRoutes routes;
    private final TP transport;
    private final Discovery discovery;
    private final Optional<UnansweredAddresses> unansweredAddresses;
    private final SuspicionProtocol suspicion;
    private final CancellableGms membership = new CancellableGms();
    private final JoiningChannel channel;
    private final AtomicBoolean joining = new AtomicBoolean();
    private volatile boolean closed;
    private final AtomicInteger keptOut = new AtomicInteger();

    ManagedChannel(ChannelOptions options, ChannelThreads threads, Listener listener, RandomGenerator random) {
        JGroupsVersions.requireSupported();
        this.options = options;
        this.threads = threads;
        lookupThreads = threads.pool("lookup", MAX_LOOKUP_THREADS);
        frames = new FramePort(listener);

        var resolver = new HostResolver(options.listen().host());
        routes = new TableRoutes(
                options.self(),
                resolver,
                lookupThreads,
                threads::nowNanos,
                options.timing().handshake());
        if (options.transport() == Transport.TCP) {
            PeerDiscovery peers = new PeerDiscovery(resolver, lookupThreads, random, threads::nowNanos, viewMode);
            TcpTransport tcp =
                    new TcpTransport(listener, threads, policy, options.keys(), routes, viewMode, peers::unreachable);
            tcp.setForOneUser(options.keys().isEmpty() && !options.isInsecure());
            peers.setOwnAddresses(tcp::isSelf);
            peers.setConnectedAddresses(tcp::isConnectedTo);
            List<PeerAddress> configured =
                    options.peers().stream().map(PeerAddress::parse).toList();
            UnansweredAddresses unanswered = new UnansweredAddresses(
                    configured, tcp::isSelf, tcp::isOwnFamily, listener::unansweredAddressesChanged);
            tcp.onConnect(address -> {
                unanswered.connected(address);
                peers.connected(address);
            });
            tcp.onSendFailure(unanswered::failed);
            peers.onMissingNode(tcp::wakeTimerIfSenior);
            peers.onDiscoveryRequest(listener::discoveryRequested);
            OwnAddresses own =
                    new OwnAddresses(tcp::isSelf, peer -> isAdvertisedAddress(peer, tcp), listener::ownAddressesFound);
            UnknownNames unknown = new UnknownNames(listener::unresolvedNamesChanged);
            HostCounts hostCounts = new HostCounts(listener::nameResolved);
            peers.onResolution((peer, addresses) -> {
                unanswered.resolved(peer, addresses);
                own.resolved(peer, addresses);
                unknown.resolved(peer, addresses);
                hostCounts.resolved(peer, addresses);
            });
            membership.rejectDuplicates(
                    new DuplicateNodes(tcp::isConnected, tcp::describeAddress), why -> keptOut(why, listener));
            transport = tcp;
            discovery = peers;
            unansweredAddresses = Optional.of(unanswered);
            suspicion = new SuspicionProtocol(options.timing().resuspect(), tcp::isGone, viewMode);
        } else {
            LoopbackTransport loopback = new LoopbackTransport(policy);
            membership.rejectDuplicates(
                    new DuplicateNodes(loopback::isOpen, String::valueOf), why -> keptOut(why, listener));
            transport = loopback;
            discovery = new SHARED_LOOPBACK_PING();
            unansweredAddresses = Optional.empty();
            suspicion = new SuspicionProtocol(
                    options.timing().resuspect(), (previous, latest) -> !loopback.isOpen(previous), viewMode);
        }
        channel = assemble(listener);
    }

    /** Returns whether the peer is literally the advertised address of this node. */
    private boolean isAdvertisedAddress(PeerAddress peer, TcpTransport tcp) {
        return options.advertised()
                .filter(ours -> ours.host().equalsIgnoreCase(peer.host()))
                .filter(ours -> (ours.port() == 0 ? tcp.listeningPort() : ours.port()) == peer.port())
                .isPresent();
    }

    /**
     * Called when a member refuses to admit this node. A few refusals are tolerated, because this node's previous
     * process may not have been removed from the view yet. After repeated refusals, this node assumes that another
     * running process has its node id, and leaves.
     */
    private void keptOut(String why, Listener listener) {
        if (keptOut.incrementAndGet() == MAX_JOIN_REJECTIONS && !closed) {
            listener.duplicateNodeFound(why);
        }
    }

    private JoiningChannel assemble(Listener listener) {
        try {
            ProtocolStack.configure(transport, threads);
            if (transport instanceof TcpTransport tcp) {
                ProtocolStack.configureAddresses(tcp, options);
            }
            var viewSwitch = new ViewSwitch(viewMode, listener::greetingNeeded);
            List<Protocol> protocols = new ArrayList<>(List.of(transport, frames, viewSwitch, discovery));
            protocols.addAll(ProtocolStack.upperProtocols(options.timing(), suspicion, membership));
            JoiningChannel assembled =
                    new JoiningChannel(protocols, () -> NodeAddress.create(options.self(), options.incarnation()));
            assembled.setName(options.nodeName());
            assembled.setReceiver(new Receiver() {
                @Override
                public void viewAccepted(View view) {
                    listener.viewChanged(view);
                }
            });
            return assembled;
        } catch (UnknownHostException e) {
            throw new StartException(
                    StartException.Reason.NOT_YET,
                    "a host name cannot be resolved, either the one to listen on (awa.bind) or the one that other nodes connect to"
                            + " (awa.node.host): " + e.getMessage()
                            + "; start again when the name server responds, or configure an IP address instead",
                    e);
        } catch (Exception e) {
            throw new StartException(StartException.Reason.INCOMPLETE, "the channel could not be assembled: " + e, e);
        }
    }

    @Override
    public void open() {
        try {
            channel.begin(options.clusterName());
        } catch (Exception e) {
            close();
            throw failure(e);
        }
        if (discovery instanceof PeerDiscovery peers && transport instanceof TcpTransport tcp) {
            long millis = options.timing().callInterval().toMillis();
            Future<?> unused = tcp.getTimer()
                    .scheduleWithFixedDelay(peers::callAbsentNodes, millis, millis, TimeUnit.MILLISECONDS, false);
        }
    }

    @Override
    public void join() {
        if (!closed && joining.compareAndSet(false, true)) {
            threads.newThread(this::joinView, "join").start();
        }
    }

    @Override
    public int port() {
        return transport instanceof TcpTransport tcp ? tcp.listeningPort() : 0;
    }

    @Override
    public Optional<Address> address() {
        return Optional.ofNullable(channel.getAddress());
    }

    @Override
    public boolean isReachable(Address to) {
        return transport.down(new Event(Event.GET_PHYSICAL_ADDRESS, to)) != null;
    }

    @Override
    public boolean isConnected(Address to) {
        return transport instanceof TcpTransport tcp && tcp.isConnected(to);
    }

    @Override
    public String describeAddress(Address member) {
        return transport instanceof TcpTransport tcp ? tcp.describeAddress(member) : String.valueOf(member);
    }

    @Override
    public void send(Address to, byte[] frame) {
        if (!closed) {
            frames.send(to, frame);
        }
    }

    @Override
    public void answered(Address sender, boolean hasCluster) {
        if (transport.down(new Event(Event.GET_PHYSICAL_ADDRESS, sender)) instanceof PhysicalAddress address) {
            unansweredAddresses.ifPresent(each -> each.answered(address, hasCluster));
        }
    }

    @Override
    public void setPeers(Collection<PeerAddress> addresses) {
        if (discovery instanceof PeerDiscovery peers) {
            peers.peers(addresses);
        }
    }

    @Override
    public void setSuspectedNodes(Set<NodeId> nodes) {
        if (!closed) {
            suspicion.lost(nodes);
            if (transport instanceof TcpTransport tcp) {
                tcp.lost(nodes);
            }
        }
    }

    @Override
    public void setMemberAddresses(Map<NodeId, PeerAddress> addresses, boolean suspendsView) {
        if (!closed && transport instanceof TcpTransport tcp && discovery instanceof PeerDiscovery peers) {
            routes.setAddresses(addresses);
            if (viewMode.setSuspended(suspendsView)) {
                peers.cancelSearch();
                suspicion.reportLater();
            }
            tcp.wakeTimerIfSenior();
        }
    }

    @Override
    public Optional<Address> routeTo(NodeId node) {
        return routes.isUsed() ? routes.destinationOf(node) : Optional.empty();
    }

    @Override
    public List<NodeAddress> routedNodes() {
        return routes.connectedNodes();
    }

    @Override
    public JChannel stack() {
        return channel;
    }

    @Override
    public long dropped() {
        return transport instanceof TcpTransport tcp ? tcp.dropped() : 0;
    }

    /**
     * Leaves the view gracefully if that completes quickly. Otherwise closes the sockets and abandons any hung threads,
     * which are daemon threads.
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        membership.cancelJoin();
        if (discovery instanceof PeerDiscovery peers) {
            peers.cancelSearch();
        }
        Thread closer = threads.newThread(this::leave, "close");
        closer.start();
        try {
            closer.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (closer.isAlive() && transport instanceof TcpTransport tcp) {
            tcp.closeNow();
        }
        lookupThreads.shutdownNow();
    }

    /** For tests: accepts messages only from these addresses. */
    void acceptOnly(Predicate<Address> senders) {
        policy.acceptOnly(senders);
    }

    private void leave() {
        if (transport instanceof TcpTransport tcp) {
            tcp.flush(FLUSH_ROUNDS, FLUSH_ROUND_MILLIS);
        }
        channel.end();
    }

    private void joinView() {
        try {
            channel.join();
        } catch (IllegalFormatException e) {
            LOG.error(
                    "node={} cannot join other nodes, because JGroups fails in a locale without the digits 0 to 9; start Java with -Duser.language.format=en",
                    options.nodeName(),
                    e);
        } catch (Exception e) {
            if (!closed) {
                LOG.warn("node={} could not join: {}", options.nodeName(), e.toString());
            }
        }
    }

    private StartException failure(Exception cause) {
        Listen listen = options.listen();
        if (!isBindFailure(cause)) {
            return new StartException(
                    StartException.Reason.INCOMPLETE,
                    "the channel on " + Node.address(listen.host(), listen.port()) + " could not start: " + cause,
                    cause);
        }
        if (!ProtocolStack.isLocal(listen.host())) {
            return new StartException(
                    StartException.Reason.NOT_YET,
                    listen.host()
                            + " is currently not an address of this machine; start again when its network is up, or"
                            + " set awa.bind to one of its current addresses. If the address has changed, also make"
                            + " sure that other nodes reach this one at awa.node.host (now "
                            + options.advertised()
                                    .map(ChannelOptions.Advertised::host)
                                    .orElse(listen.host())
                            + "); see \"Change a node's address\" in docs/recovery.md",
                    cause);
        }
        String ports = listen.portIsFixed()
                ? Node.address(listen.host(), listen.port())
                        + " is already in use; stop the other process or set another port"
                : listen.host() + ": no port from " + listen.port() + " to " + listen.lastPort()
                        + " is available; free one or set another port";
        return new StartException(StartException.Reason.PORT_IN_USE, ports, cause);
    }

    private static boolean isBindFailure(Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof BindException) {
                return true;
            }
        }
        return false;
    }
}
