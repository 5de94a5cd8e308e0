package io.arewealive.http.server;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Enforces the {@link ConnectionLimits}. Thread-safe.
 *
 * <p>A new connection is never refused. At the connection limit, this class closes an existing connection instead. It
 * selects the client address with the most connections, and closes that client's connection that has gone longest
 * without a response. Slow clients therefore evict only their own connections.
 */
final class OpenConnections {

    private final ConnectionLimits limits;

    /** The start time of each connection's current request, oldest first. */
    private final Map<Socket, Long> sinceNanos = new LinkedHashMap<>();

    OpenConnections(ConnectionLimits limits) {
        this.limits = limits;
    }

    synchronized void add(Socket socket) {
        if (sinceNanos.size() >= limits.connections()) {
            close(slowestOfBusiestAddress());
        }
        sinceNanos.put(socket, System.nanoTime());
    }

    private Socket slowestOfBusiestAddress() {
        Map<InetAddress, Integer> counts = new HashMap<>();
        sinceNanos.keySet().forEach(socket -> counts.merge(socket.getInetAddress(), 1, Integer::sum));
        Integer most = Collections.max(counts.values());
        return sinceNanos.keySet().stream()
                .filter(socket -> most.equals(counts.get(socket.getInetAddress())))
                .findFirst()
                .orElseThrow();
    }

    /** Restarts the request time limit of a connection after a response. */
    synchronized void responded(Socket socket) {
        if (sinceNanos.remove(socket) != null) {
            sinceNanos.put(socket, System.nanoTime());
        }
    }

    /**
     * Closes the connections that have exceeded the request time limit.
     *
     * @return the milliseconds until the next connection expires; 0 if no connection is open
     */
    synchronized int closeExpired() {
        while (!sinceNanos.isEmpty()) {
            Map.Entry<Socket, Long> oldest = sinceNanos.entrySet().iterator().next();
            long leftMillis = limits.requestTime()
                    .minusNanos(System.nanoTime() - oldest.getValue())
                    .toMillis();
            if (leftMillis > 0) {
                return (int) leftMillis;
            }
            close(oldest.getKey());
        }
        return 0;
    }

    /**
     * Closes a connection, which unblocks a thread that is reading or writing. Closes the TCP socket rather than the
     * TLS socket on top of it, so this method never waits for the client.
     */
    synchronized void close(Socket socket) {
        sinceNanos.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // The file descriptor is released even if close fails.
        }
    }

    synchronized void closeAll() {
        List.copyOf(sinceNanos.keySet()).forEach(this::close);
    }
}
