package io.arewealive.standalone.control;

import io.arewealive.core.security.ClusterKeys;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.server.RMIServerSocketFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Creates the server sockets of the JMX port. The sockets listen on one address, use TLS if the cluster has keys, and
 * accept a limited number of connections. Thread-safe.
 */
final class PortSockets implements RMIServerSocketFactory, AutoCloseable {

    /** The maximum number of connections; a JMX client uses two or three. */
    static final int MAX_CONNECTIONS = 128;

    private static final int BACKLOG = 50;

    private final InetAddress address;
    private final String host;
    private final Optional<ClusterKeys> keys;
    private final Set<AcceptedSocket> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * Creates a factory without any open socket.
     *
     * @param host the host that clients connect to; the TLS certificate covers this host in addition to the machine's
     *     own names and addresses
     */
    PortSockets(InetAddress address, String host, Optional<ClusterKeys> keys) {
        this.address = address;
        this.host = host;
        this.keys = keys;
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return new ServerSocket(port, BACKLOG, address) {
            @Override
            public Socket accept() throws IOException {
                while (true) {
                    AcceptedSocket accepted = next();
                    if (admits(accepted)) {
                        return secured(accepted);
                    }
                    accepted.close();
                }
            }

            private AcceptedSocket next() throws IOException {
                var holder = new AcceptedSocket[1];
                var accepted = new AcceptedSocket(() -> open.remove(holder[0]));
                holder[0] = accepted;
                implAccept(accepted);
                return accepted;
            }
        };
    }

    int connections() {
        return open.size();
    }

    @Override
    public void close() {
        closed = true;
        for (AcceptedSocket each : open) {
            try {
                each.close();
            } catch (IOException e) {
                // already closed
            }
        }
    }

    private boolean admits(AcceptedSocket accepted) throws IOException {
        if (closed || open.size() >= MAX_CONNECTIONS) {
            return false;
        }
        open.add(accepted);
        accepted.setSoTimeout(0);
        return true;
    }

    /**
     * Wraps a connection in TLS if the cluster has keys. The handshake takes place on the thread that first reads from
     * the connection, not on the accepting thread.
     */
    private Socket secured(AcceptedSocket accepted) throws IOException {
        if (keys.isEmpty()) {
            return accepted;
        }
        try {
            keys.get().refresh();
            return keys.get().serverWithoutClientKey(accepted, List.of(host));
        } catch (IOException | RuntimeException e) {
            accepted.close();
            throw e;
        }
    }
}
