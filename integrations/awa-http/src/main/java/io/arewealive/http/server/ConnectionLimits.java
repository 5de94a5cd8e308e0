package io.arewealive.http.server;

import java.time.Duration;

/**
 * What clients may use of the web server.
 *
 * @param connections the number of open connections; each has a thread
 * @param requestTime the time for one request: waiting for it, the TLS handshake, reading it, and writing the response
 */
record ConnectionLimits(int connections, Duration requestTime) {

    static final ConnectionLimits STANDARD = new ConnectionLimits(64, Duration.ofSeconds(10));

    /** The connections that the operating system holds until they are accepted. */
    static final int BACKLOG = 512;

    /** The length of the request line and of each header. Browsers send the cookies of all ports of a host. */
    static final int LINE_LENGTH = 8_192;

    static final int HEADERS = 64;
}
