package io.arewealive.core.network.transport;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.security.ClusterKeys;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLException;

/**
 * Requests the cluster status from a node without being a node itself. Each request uses its own connection.
 * Thread-safe.
 */
public final class StatusClient {

    private final Optional<ClusterKeys> keys;
    private final PeerUsers users;
    private final Duration timeout;

    /**
     * Creates a client.
     *
     * @param keys the keys of the cluster, if it has any
     * @param users the users who may see the cluster id and answer
     * @param patience the connect timeout, and the timeout for each read of the response
     */
    public StatusClient(Optional<ClusterKeys> keys, PeerUsers users, Duration patience) {
        this.users = users;
        this.keys = keys;
        this.timeout = patience;
    }

    /**
     * Returns the encoded status from the node at this address. If the host name resolves to several addresses, they
     * are tried in turn.
     *
     * @param clusterId the expected cluster; nodes of other clusters do not respond
     * @throws IOException if no node responds; the message states the reason for the operator
     */
    public Bytes ask(String host, int port, UUID clusterId) throws IOException {
        IOException last = new UnknownHostException(host);
        try {
            for (InetAddress each : InetAddress.getAllByName(host)) {
                try {
                    return ask(new InetSocketAddress(each, port), clusterId);
                } catch (IOException e) {
                    last = e;
                }
            }
        } catch (UnknownHostException e) {
            last = e;
        }
        throw new IOException(describe(last), last);
    }

    private Bytes ask(InetSocketAddress place, UUID clusterId) throws IOException {
        try (Socket socket = keys.isPresent() ? keys.get().client() : new Socket()) {
            int millis = (int) timeout.toMillis();
            socket.connect(place, millis);
            users.check(socket, true);
            socket.setSoTimeout(millis);
            socket.setTcpNoDelay(true);
            socket.getOutputStream().write(StatusRequest.encodeRequest(clusterId));
            return StatusRequest.readResponse(new DataInputStream(new BufferedInputStream(socket.getInputStream())));
        }
    }

    private String describe(IOException failure) {
        if (failure instanceof UnknownHostException) {
            return "its host name does not resolve";
        }
        if (failure instanceof ConnectException) {
            return "connection refused: nothing listens there";
        }
        if (failure instanceof SocketTimeoutException) {
            return "no answer within " + timeout.toMillis() + " ms";
        }
        if (failure instanceof StatusRequest.InvalidResponseException other && other.isTls()) {
            return "it requires TLS: set awa.security.keystore to the cluster's keys";
        }
        return HandshakeErrors.reason(failure)
                .map(this::withSetting)
                .orElseGet(() -> describeClosedConnection(failure));
    }

    private String withSetting(String reason) {
        return RefusalCause.of(reason) == RefusalCause.KEYS
                ? reason + "; awa.security.keystore sets the keys that are used on this side"
                : reason;
    }

    private static String describeClosedConnection(IOException failure) {
        if (failure instanceof SSLException) {
            return "it closed the connection during the TLS handshake: it may have no keys (awa.security.keystore there)";
        }
        return failure instanceof EOFException || failure instanceof SocketException
                ? "it closed the connection: it has not joined a cluster, or belongs to another one; its own status shows which"
                : String.valueOf(failure.getMessage());
    }
}
