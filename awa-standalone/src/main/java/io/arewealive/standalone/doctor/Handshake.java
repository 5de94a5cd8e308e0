package io.arewealive.standalone.doctor;

import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.settings.AwaConfig;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLSocket;

/** Tests the TLS handshake with a peer: whether both nodes trust each other's certificates. */
record Handshake(Optional<AwaConfig> config) {

    private static final String SUBJECT = "peer";
    private static final int TIMEOUT_MILLIS = 3_000;

    /**
     * The handshake is retried because a busy server closes a connection whose handshake takes too long. The next
     * handshake is faster.
     */
    private static final int MAX_ATTEMPTS = 3;

    /** Tests the handshake with a peer, and returns the finding; empty if this node has no keys. */
    Optional<Finding> with(String where, InetAddress address, int port) {
        return config.map(AwaConfig::security)
                .filter(security -> security.keystore().isPresent())
                .map(security -> test(
                        where,
                        new InetSocketAddress(address, port),
                        security.keystore().get(),
                        security.password().orElse("")));
    }

    private static Finding test(String where, InetSocketAddress address, Path keys, String password) {
        Exception last = new IOException("not tried");
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            try {
                return testOnce(where, address, keys, password);
            } catch (IOException e) {
                last = e;
                if (!isConnectionClosed(e)) {
                    break;
                }
            }
        }
        return failed(where, address.getAddress().getHostAddress(), last);
    }

    /**
     * Returns the finding for a failed handshake. The finding does not blame the keys after a timeout or a closed
     * connection, because neither side may have seen the other side's certificate.
     */
    static Finding failed(String where, String address, Exception failure) {
        if (failure instanceof SocketTimeoutException || isConnectionClosed(failure)) {
            String what = isConnectionClosed(failure)
                    ? " closes the connection before the TLS handshake is complete"
                    : " accepts the connection but does not respond to the TLS handshake";
            return Finding.fail(
                    SUBJECT,
                    where + what + " (" + failure.getMessage() + "); this does not indicate a problem with its keys",
                    "check whether the server on that host is busy or hung. Large packets may also be getting lost"
                            + " (MTU); test this with: ping -c 3 -M do -s 1400 " + address);
        }
        return Finding.fail(
                SUBJECT,
                where + " does not present a certificate of this cluster (" + failure.getMessage() + ")",
                "compare the cluster.p12 files of both nodes, and check that an AWA server with keys listens there");
    }

    private static boolean isConnectionClosed(Exception failure) {
        return failure instanceof SocketException
                || failure instanceof EOFException
                || failure.getCause() instanceof EOFException
                || failure.getCause() instanceof SocketException;
    }

    private static Finding testOnce(String where, InetSocketAddress address, Path keys, String password)
            throws IOException {
        try (SSLSocket socket =
                ClusterKeys.open(keys, password, InstantSource.system()).client()) {
            socket.connect(address, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.startHandshake();
            return Finding.ok(
                    SUBJECT,
                    where + " presents a certificate of this cluster ("
                            + socket.getSession().getProtocol() + ", "
                            + socket.getSession().getCipherSuite() + ")");
        }
    }
}
