package io.arewealive.core.network.transport;

import io.arewealive.core.security.ClusterKeys;
import java.io.DataInput;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgroups.Address;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ThreadFactory;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/**
 * Manages the connections of a node, with one active connection per peer.
 *
 * <p>Inbound connections are handled by an {@link InboundHandshake}. If two nodes connect to each other at the same
 * time, both keep the connection that was opened by the node with the greater address. A peer that connects again is
 * accepted even if it already has a connection or now uses other certificates; see {@link SpareConnections}. The number
 * of connections from non-members is limited.
 */
final class NodeServer {

    private static final int MAX_NON_MEMBERS = 256;

    /**
     * The backlog of the server socket, sized for the simultaneous start of a whole cluster. The operating system may
     * reduce it.
     */
    private static final int BACKLOG = 1_024;

    /** The pause after a connection could not be accepted, for example because this process has too many open files. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ThreadFactory threads;
    private final ServerSocket serverSocket;
    private final IpAddress self;
    private final PeerUsers peerUsers;
    private final NodeConnection.DialOptions dialOptions;
    private final InboundHandshake.Rules rules;
    private final StatusRequest.StatusProvider answers;
    private final Uplink uplink;
    private final HandshakeErrors handshakeErrors;
    private final InboundHandshake inboundHandshake;
    private final NonMemberConnections<NodeConnection> nonMembers;
    private final Map<Address, ReentrantLock> dialLocks = new ConcurrentHashMap<>();

    /** The active connection to each peer. Guarded by this object's lock, as are the spare connections. */
    private final Map<Address, NodeConnection> activeConnections = new HashMap<>();

    private final SpareConnections<NodeConnection> spares = new SpareConnections<>();
    private volatile boolean closed;

    /**
     * The addresses to listen on and to advertise.
     *
     * @param advertised null to advertise the bind address
     * @param advertisedPort 0 to advertise the port that the server listens on
     * @param isForOneUser whether nodes of other users are refused; see {@link PeerUsers}
     */
    record ListenAddress(
            InetAddress bind,
            int firstPort,
            int lastPort,
            @Nullable InetAddress advertised,
            int advertisedPort,
            boolean isForOneUser) {}

    /** Receives packets and connection events. */
    interface Uplink {

        /** Reads a packet of this length. Any exception closes the connection. */
        void receive(NodeConnection from, DataInput in, int length) throws Exception;

        /** Called when a peer has connected, before its handshake. */
        default void connectionAccepted() {}

        /** Called instead of {@link #connectionEnded} when a connection was closed because it was idle. */
        default void connectionReleased(Address peer) {}

        /** Called when a connection to this peer has closed. */
        void connectionEnded(Address peer);

        /** Returns whether a member of the view is at this address, so that its connection is needed. */
        boolean isMember(Address peer);
    }

    /**
     * Binds the server socket. Connections are accepted only after {@link #start()}.
     *
     * @param rules the rules for inbound connections
     * @param answers answers status requests
     * @throws BindException if no port is free, or the address does not belong to this machine
     */
    NodeServer(
            ThreadFactory threads,
            ListenAddress place,
            NodeConnection.DialOptions how,
            InboundHandshake.Rules rules,
            StatusRequest.StatusProvider answers,
            Uplink uplink,
            HandshakeErrors refusals)
            throws IOException {
        this.threads = threads;
        this.rules = rules;
        this.answers = answers;
        this.uplink = uplink;
        this.handshakeErrors = refusals;
        this.dialOptions = how;
        inboundHandshake = new InboundHandshake(rules, refusals, this::receive);
        Predicate<NodeConnection> isStranger = each -> !each.isClosed() && !isMember(each);
        nonMembers = new NonMemberConnections<>(MAX_NON_MEMBERS, isStranger);
        serverSocket = listen(place);
        try {
            peerUsers = place.isForOneUser()
                    ? PeerUsers.ofListener(new InetSocketAddress(place.bind(), serverSocket.getLocalPort()))
                    : PeerUsers.ANY;
        } catch (IOException e) {
            Util.close(serverSocket);
            throw e;
        }
        self = new IpAddress(
                place.advertised() == null ? place.bind() : place.advertised(),
                place.advertisedPort() == 0 ? serverSocket.getLocalPort() : place.advertisedPort());
    }

    private static ServerSocket listen(ListenAddress place) throws IOException {
        for (int port = place.firstPort(); ; port++) {
            var socket = new ServerSocket();
            try {
                socket.bind(new InetSocketAddress(place.bind(), port), BACKLOG);
                return socket;
            } catch (BindException e) {
                socket.close();
                if (port >= place.lastPort()) {
                    throw e;
                }
            }
        }
    }

    /** Returns the port that this server listens on. */
    int port() {
        return serverSocket.getLocalPort();
    }

    /** Returns the address that this node advertises. */
    IpAddress localAddress() {
        return self;
    }

    /** Starts to accept connections. */
    void start() {
        threads.newThread(this::accept, "accept").start();
    }

    private void accept() {
        while (!serverSocket.isClosed()) {
            try {
                Socket caller = serverSocket.accept();
                uplink.connectionAccepted();
                inboundHandshake.start(caller);
            } catch (IOException e) {
                if (!serverSocket.isClosed()) {
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
        }
    }

    /**
     * Closes the server and all connections once the peers have read the last packets. Waits for about {@code millis}
     * at most.
     *
     * <p>Without the wait, a peer might write to a connection that this node has already closed. The peer would then
     * lose the packets that it has not read yet, and would mistake this node's graceful leave for a crash.
     */
    void closeWhenRead(long millis) {
        closed = true;
        Util.close(serverSocket);
        allConnections().forEach(NodeConnection::sendEnd);
        for (long waited = 0; waited < millis && !allConnections().isEmpty(); waited++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
        close();
    }

    /** Closes the server socket and all connections immediately. */
    void close() {
        List<NodeConnection> all;
        synchronized (this) {
            closed = true;
            all = allConnections();
            activeConnections.clear();
            spares.takeAll();
        }
        Util.close(serverSocket);
        all.forEach(NodeConnection::close);
    }

    /** Sends packets, and opens a connection first if there is none. Returns true if a new connection was needed. */
    boolean send(Address destination, List<ByteBuffer> packets) throws IOException {
        Optional<NodeConnection> existing = established(destination);
        NodeConnection connection = existing.isPresent() ? existing.get() : connect(destination);
        try {
            connection.send(packets);
            return existing.isEmpty();
        } catch (IOException e) {
            remove(connection);
            throw e;
        }
    }

    private NodeConnection connect(Address destination) throws IOException {
        ReentrantLock lock = dialLocks.computeIfAbsent(destination, unused -> new ReentrantLock());
        lock.lock();
        try {
            Optional<NodeConnection> standing = established(destination);
            return standing.isPresent() ? standing.get() : dial(destination);
        } finally {
            lock.unlock();
        }
    }

    private synchronized Optional<NodeConnection> established(Address peer) {
        return Optional.ofNullable(activeConnections.get(peer))
                .filter(connection -> !connection.isClosed() && !connection.isReleased());
    }

    /** Returns whether there is a connection to this peer. */
    boolean isConnectedTo(Address peer) {
        return established(peer).isPresent();
    }

    /**
     * Opens a connection and returns the active connection, which may be a different one if the peer has connected at
     * the same time.
     */
    private NodeConnection dial(Address destination) throws IOException {
        Optional<ClusterKeys> keys = dialOptions.keys();
        Socket socket = keys.isPresent() ? keys.get().client() : new Socket();
        // Limit the total time, because a hung peer accepts the connection and then sends nothing.
        Future<?> end = rules.timeoutScheduler().apply(() -> Util.close(socket));
        try {
            return activate(NodeConnection.dial(socket, (IpAddress) destination, self, dialOptions, peerUsers));
        } catch (IOException e) {
            Util.close(socket);
            handshakeErrors.failed(String.valueOf(destination), e);
            throw e;
        } finally {
            end.cancel(false);
        }
    }

    /**
     * Handles an accepted connection, whose certificates have been checked if the cluster has keys. A node's connection
     * stays open. Any other client gets one request handled, and is then disconnected. Such a client may be another user, because its request contains the cluster id or an exit proof.
     */
    private void receive(Socket checked) throws IOException {
        NodeConnection caller =
                NodeConnection.accept(checked, rules.timeoutMillis().getAsInt());
        if (caller.isNode()) {
            peerUsers.check(checked, false);
            NodeConnection kept = activate(caller);
            if (caller.equals(kept) && !isMember(caller)) {
                makeRoomFor(caller);
            }
            return;
        }
        try {
            caller.receive(answers, rules.exitNoticeListener());
        } finally {
            caller.close();
        }
    }

    /**
     * Activates a new connection, unless both sides have connected at the same time and the other connection is to be
     * kept. Returns the active connection.
     *
     * @throws IOException if this server is closed
     */
    private NodeConnection activate(NodeConnection made) throws IOException {
        Address peer = made.peer();
        Optional<NodeConnection> ending;
        NodeConnection kept = made;
        synchronized (this) {
            if (closed) {
                throw new IOException("this node is shutting down");
            }
            Optional<NodeConnection> standing = established(peer);
            Optional<NodeConnection> alike = standing.filter(other -> !other.hasDifferentCertificates(made));
            boolean haveBothDialled =
                    alike.filter(other -> other.isDialled() != made.isDialled()).isPresent();
            boolean isOwnToStay = self.compareTo(peer) > 0;
            if (haveBothDialled && made.isDialled() != isOwnToStay) {
                kept = alike.orElseThrow();
                ending = Optional.of(made);
            } else {
                activeConnections.put(peer, made);
                boolean isReplaced = haveBothDialled || (made.isDialled() && alike.isPresent());
                ending = isReplaced ? alike : standing.flatMap(previous -> spares.add(peer, previous));
            }
        }
        ending.ifPresent(NodeConnection::close);
        if (kept.equals(made)) {
            made.start(threads, new PacketForwarder());
        }
        return kept;
    }

    private final class PacketForwarder implements NodeConnection.Receiver {

        @Override
        public void receive(NodeConnection from, DataInput in, int length) throws Exception {
            if (closed) {
                in.skipBytes(length);
            } else {
                uplink.receive(from, in, length);
            }
        }

        @Override
        public void ended(NodeConnection connection) {
            remove(connection);
            if (connection.isReleased()) {
                uplink.connectionReleased(connection.peer());
            } else {
                uplink.connectionEnded(connection.peer());
            }
        }
    }

    /** Closes a connection. If it was active, the most recent spare connection replaces it. */
    private void remove(NodeConnection connection) {
        Address peer = connection.peer();
        synchronized (this) {
            if (activeConnections.remove(peer, connection)) {
                spares.takeLatest(peer).ifPresent(spare -> activeConnections.put(peer, spare));
            } else {
                spares.remove(peer, connection);
            }
        }
        connection.close();
    }

    /** Closes all connections to a peer. */
    void drop(Address peer) {
        List<NodeConnection> all = new ArrayList<>();
        synchronized (this) {
            all.addAll(spares.takeAll(peer));
            Optional.ofNullable(activeConnections.remove(peer)).ifPresent(all::add);
        }
        dialLocks.remove(peer);
        all.forEach(NodeConnection::close);
    }

    /** Closes the connections that have been idle since the last call, on the threads of the executor. */
    void releaseIdleConnections(Executor executor) {
        for (NodeConnection connection : allConnections()) {
            if (connection.checkIdle()) {
                executor.execute(() -> release(connection));
            }
        }
    }

    private void release(NodeConnection connection) {
        Future<?> limit = rules.timeoutScheduler().apply(connection::close);
        connection.release();
        limit.cancel(false);
    }

    /** Returns all current connections, active and spare. */
    synchronized List<NodeConnection> allConnections() {
        return Stream.concat(activeConnections.values().stream(), spares.all().stream())
                .toList();
    }

    /**
     * Replaces or closes a connection. If the connection is the active connection to a member, this node first opens a
     * new connection, and keeps the old connection as a spare that is closed later. The two nodes therefore stay
     * connected, and neither node mistakes the change for a process exit. Any other connection is closed.
     */
    void renew(NodeConnection connection) {
        if (isMember(connection) && isActive(connection)) {
            try {
                NodeConnection unused = dial(connection.peer());
                return;
            } catch (IOException e) {
                // no node with trusted certificates listens there
            }
        }
        remove(connection);
    }

    synchronized boolean isActive(NodeConnection connection) {
        return connection.equals(activeConnections.get(connection.peer()));
    }

    /** Returns true if the peer is responsible for replacing this connection when both nodes want to replace it. */
    boolean isRenewedByPeer(NodeConnection connection) {
        return isMember(connection) && self.compareTo(connection.peer()) > 0;
    }

    private boolean isMember(NodeConnection connection) {
        return uplink.isMember(connection.peer());
    }

    private void makeRoomFor(NodeConnection caller) {
        nonMembers.add(caller).ifPresent(first -> {
            remove(first);
            handshakeErrors.rejected(
                    String.valueOf(first.peer()),
                    "more than " + MAX_NON_MEMBERS + " connections from peers that are not members");
        });
    }

    /** Returns a description of the connections, one per line. */
    String printConnections() {
        return allConnections().stream().map(NodeConnection::toString).collect(Collectors.joining("\n"));
    }
}
