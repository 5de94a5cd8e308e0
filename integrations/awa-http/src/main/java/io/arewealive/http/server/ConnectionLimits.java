package io.arewealive.http.server;

import java.time.Duration;

/**
 * The resource limits for clients of the web server.
 *
 * @param connections the maximum number of open connections; each connection has its own thread
 * @param requestTime the time limit for one request, which covers waiting for the request, the TLS handshake, reading
 *     the request, and writing the response
 */
record ConnectionLimits(int connections, Duration requestTime) {

    static final ConnectionLimits STANDARD = new ConnectionLimits(64, Duration.ofSeconds(10));

    /** The number of connections that the operating system queues until they are accepted. */
    static final int BACKLOG = 512;

    /**
     * The maximum length of the request line and of each header. The limit is generous because browsers send the
     * cookies of all ports of a host.
     */
    static final int LINE_LENGTH = 8_192;

    static final int HEADERS = 64;
}
