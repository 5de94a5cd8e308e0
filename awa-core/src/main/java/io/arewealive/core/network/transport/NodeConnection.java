package io.arewealive.core.network.transport;

import io.arewealive.core.network.setup.JGroupsVersions;
import io.arewealive.core.security.ClusterKeys;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jgroups.Version;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * A connection between two nodes, or from a client that only sends a status request or an exit notice.
 *
 * <p>As in the TCP transport of JGroups, the connecting side first identifies itself; after that, each packet is
 * preceded by its length. {@link #close} sends no closing message, because a hung peer would not read it and the call
 * would block. Sending and closing are thread-safe.
 */
final class NodeConnection {

    /** The first bytes of a node's handshake: "bela". */
    private static final int HANDSHAKE_MAGIC = 0x62656c61;

    /** Sent instead of a packet length to tell the peer that the sender is closing the connection. */
    private static final int CONNECTION_END = -5;

    /**
     * Sent instead of a packet length before an idle connection is closed, so that the peer does not mistake the close
     * for a process exit.
     */
    private static final int CONNECTION_RELEASE = -6;

    /** The first bytes of a TLS handshake. */
    private static final int TLS_HANDSHAKE = 0x1603;

    private static final int BUFFER = 8_192;

    private final Socket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final @Nullable IpAddress peer;
    private final boolean isDialled;
    private final ReentrantLock sending = new ReentrantLock();
    private volatile boolean wasUsed = true;
    private volatile boolean isReleased;

    /** Handles received packets. Called on the thread of the connection. */
    interface Receiver {

        /** Reads a packet of this length. Any exception closes the connection. */
        void receive(NodeConnection from, DataInput in, int length) throws Exception;

        /** Called when the connection has closed and no more packets will be read from it. */
        void ended(NodeConnection connection);
    }

    /**
     * Wraps a connected socket.
     *
     * @param dialled the address that this node connected to; null for an inbound connection, whose peer identifies
     *     itself
     */
    private NodeConnection(Socket socket, @Nullable IpAddress dialled) throws IOException {
        this.socket = socket;
        this.isDialled = dialled != null;
        socket.setKeepAlive(true);
        socket.setTcpNoDelay(true);
        if (socket instanceof SSLSocket) {
            socket.setSoLinger(true, 0); // Close without lingering, because close would otherwise wait for a hung peer.
        }
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER));
        out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER));
        peer = dialled == null ? readHandshake() : dialled;
    }

    /**
     * Options for outbound connections.
     *
     * @param from the local address; null for any
     * @param connectTimeoutMillis the connect timeout
     * @param readTimeoutMillis the timeout for each read during the handshake
     */
    record DialOptions(
            @Nullable InetAddress from,
            int connectTimeoutMillis,
            IntSupplier readTimeoutMillis,
            Optional<ClusterKeys> keys) {}

    /**
     * Connects to a node and sends this node's handshake.
     *
     * @param socket a new socket; the caller closes it if this method fails
     */
    static NodeConnection dial(Socket socket, IpAddress to, IpAddress self, DialOptions options, PeerUsers users)
            throws IOException {
        var destination = new InetSocketAddress(to.getIpAddress(), to.getPort());
        socket.bind(new InetSocketAddress(options.from(), 0));
        socket.connect(destination, options.connectTimeoutMillis());
        if (destination.equals(socket.getLocalSocketAddress())) {
            throw new IOException("no process listens at " + to + "; the socket connected to itself");
        }
        users.check(socket, true);
        socket.setSoTimeout(options.readTimeoutMillis().getAsInt());
        if (socket instanceof SSLSocket tlsSocket && options.keys().isPresent()) {
            tlsSocket.startHandshake();
            options.keys().get().check(tlsSocket.getSession());
        }
        var connection = new NodeConnection(socket, to);
        connection.sendHandshake(self);
        socket.setSoTimeout(0);
        return connection;
    }

    /**
     * Reads the handshake of an inbound connection.
     *
     * @param patienceMillis the timeout for each read
     */
    static NodeConnection accept(Socket caller, int patienceMillis) throws IOException {
        caller.setSoTimeout(patienceMillis);
        var connection = new NodeConnection(caller, null);
        caller.setSoTimeout(0);
        return connection;
    }

    private void sendHandshake(IpAddress self) throws IOException {
        var address = new ByteArrayOutputStream();
        self.writeTo(new DataOutputStream(address));
        out.writeInt(HANDSHAKE_MAGIC);
        out.writeShort(Version.version);
        out.writeShort(address.size());
        address.writeTo(out);
        out.flush();
    }

    /**
     * Reads the handshake and returns the peer's address. Returns null if the peer is not a node; in that case, its
     * first bytes can be read again.
     */
    private @Nullable IpAddress readHandshake() throws IOException {
        in.mark(Integer.BYTES);
        int greeting = in.readInt();
        if (greeting == StatusRequest.REQUEST_MAGIC || greeting == ExitNotice.MAGIC) {
            in.reset();
            return null;
        }
        if (greeting >>> Short.SIZE == TLS_HANDSHAKE) {
            throw new HandshakeErrors.NoKeysException();
        }
        if (greeting != HANDSHAKE_MAGIC) {
            throw new IOException("the connection begins with " + Integer.toHexString(greeting)
                    + ", which is not the handshake of a node");
        }
        short version = in.readShort();
        JGroupsVersions.requireCompatible(version);
        in.readShort(); // skip the length of the address
        IpAddress address = new IpAddress();
        address.readFrom(in);
        if (address.getIpAddress() == null) {
            throw new IOException("the handshake contains no address");
        }
        return address;
    }

    /** Returns whether the other side introduced itself as a node. It need not be a member of the cluster. */
    boolean isNode() {
        return peer != null;
    }

    /** Returns the address at which the other node listens, as claimed by the node itself. */
    IpAddress peer() {
        return Objects.requireNonNull(peer, "the peer is not a node");
    }

    /** Returns whether this node opened the connection. */
    boolean isDialled() {
        return isDialled;
    }

    /**
     * Returns the actual remote IP address, for log and error messages. The address in the handshake is not used,
     * because it can be forged.
     */
    String host() {
        return socket.getInetAddress().getHostAddress();
    }

    /** Starts a thread that reads packets until the connection closes. */
    void start(ThreadFactory threads, Receiver receiver) {
        threads.newThread(() -> read(receiver), "receive").start();
    }

    private void read(Receiver receiver) {
        try {
            for (int length = in.readInt(); length != CONNECTION_END; length = in.readInt()) {
                if (length == CONNECTION_RELEASE) {
                    isReleased = true;
                    return;
                }
                wasUsed = true;
                receiver.receive(this, in, length);
            }
        } catch (Exception e) {
            // the connection was closed, or its data cannot be parsed; the receiver has reported the cause
        } finally {
            receiver.ended(this);
        }
    }

    void send(List<ByteBuffer> packets) throws IOException {
        wasUsed = true;
        sending.lock();
        try {
            for (ByteBuffer packet : packets) {
                out.writeInt(packet.remaining());
                out.write(packet.array(), packet.arrayOffset() + packet.position(), packet.remaining());
            }
            out.flush();
        } finally {
            sending.unlock();
        }
    }

    /** Returns whether no packet has been sent or received since the last call. */
    boolean checkIdle() {
        boolean isIdle = !wasUsed;
        wasUsed = false;
        return isIdle;
    }

    /**
     * Tells the peer that this connection is no longer needed, and closes it. Blocks if the peer has stopped reading.
     */
    void release() {
        isReleased = true;
        sendLast(CONNECTION_RELEASE);
        close();
    }

    /** Asks the peer to close this connection when it has read everything. Blocks if the peer has stopped reading. */
    void sendEnd() {
        sendLast(CONNECTION_END);
    }

    private void sendLast(int marker) {
        sending.lock();
        try {
            out.writeInt(marker);
            out.flush();
            socket.setSoLinger(false, 0); // Restore the normal close, so that the marker is still delivered.
        } catch (IOException e) {
            close();
        } finally {
            sending.unlock();
        }
    }

    /** Returns whether one of the two nodes has closed this connection because it was idle. */
    boolean isReleased() {
        return isReleased;
    }

    /**
     * Handles a client that is not a node: a status request, which may remain unanswered, or an exit notice. The caller
     * closes the connection.
     */
    void receive(StatusRequest.StatusProvider answers, Consumer<String> lastWords) throws IOException {
        if (in.readInt() == ExitNotice.MAGIC) {
            lastWords.accept(ExitNotice.read(in));
            return;
        }
        UUID clusterId = StatusRequest.readRequest(in);
        var status = answers.statusFor(host(), clusterId);
        if (status.isPresent()) {
            // Turn off the immediate close (SO_LINGER 0) that TLS sockets use, so that the response is still delivered
            // after this side closes the socket.
            socket.setSoLinger(false, 0);
            out.write(StatusRequest.encodeResponse(status.get()));
            out.flush();
        }
    }

    /** Returns the TLS session; empty without TLS. */
    Optional<SSLSession> session() {
        return socket instanceof SSLSocket tlsSocket ? Optional.of(tlsSocket.getSession()) : Optional.empty();
    }

    /** Returns whether the two connections differ in the certificate of either side. */
    boolean hasDifferentCertificates(NodeConnection other) {
        return !session()
                .map(NodeConnection::certificates)
                .equals(other.session().map(NodeConnection::certificates));
    }

    private static List<Certificate> certificates(SSLSession session) {
        try {
            return Stream.of(session.getPeerCertificates(), session.getLocalCertificates())
                    .filter(Objects::nonNull)
                    .map(chain -> chain[0])
                    .toList();
        } catch (SSLPeerUnverifiedException e) {
            return List.of();
        }
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    /** Closes the connection immediately, even if other threads read from it or write to it. */
    void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // already closed
        }
    }

    @Override
    public String toString() {
        return socket.getLocalSocketAddress() + (isDialled ? " to " : " from ") + socket.getRemoteSocketAddress();
    }
}
