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
 * Enforces the {@link ConnectionLimits}. A new connection is never refused: it replaces the one that has gone longest without a response,
 * among those of the address with the most connections. So slow clients displace only themselves. Thread-safe.
 */
final class OpenConnections {

    private final ConnectionLimits limits;

    /** When the current request of each connection began, the oldest first. */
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

    /** Grants the time for another request. */
    synchronized void responded(Socket socket) {
        if (sinceNanos.remove(socket) != null) {
            sinceNanos.put(socket, System.nanoTime());
        }
    }

    /**
     * Closes the connections whose time is up.
     *
     * @return the milliseconds until that of the next one is up; 0 if no connection is open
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

    /** Closes the TCP socket, not the TLS socket above it, so this never waits for the client. It releases a thread that reads or writes. */
    synchronized void close(Socket socket) {
        sinceNanos.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // The descriptor is released nevertheless.
        }
    }

    synchronized void closeAll() {
        List.copyOf(sinceNanos.keySet()).forEach(this::close);
    }
}
