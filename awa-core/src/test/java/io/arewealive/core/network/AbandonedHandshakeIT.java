package io.arewealive.core.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.network.transport.HandshakeErrors;
import io.arewealive.core.node.TestKeys;
import io.arewealive.core.security.ClusterKeys;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A busy node reads the first message of a peer only after that peer has given up. */
class AbandonedHandshakeIT {
    private static final int PATIENCE_MILLIS = 60_000;

    @Test
    void isNotReportedAsProblemOfKeys(@TempDir Path directory) throws IOException {
        TestKeys files = TestKeys.make(directory);
        ClusterKeys keys = ClusterKeys.open(files.file(), files.password(), InstantSource.system());
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            byte[] sent = giveUp(keys, listener);

            // The replay keeps its connection open, so that the replies of the server cause no reset.
            try (var replay = new Socket(listener.getInetAddress(), listener.getLocalPort());
                    SSLSocket server = keys.server(listener.accept(), InputStream.nullInputStream())) {
                replay.getOutputStream().write(sent);
                server.setSoTimeout(PATIENCE_MILLIS);

                SSLException failure = assertThrows(SSLException.class, server::startHandshake);

                assertEquals(Optional.empty(), HandshakeErrors.reason(failure));
            }
        }
    }

    /** Returns all that a node sends which gets no reply. */
    private static byte[] giveUp(ClusterKeys keys, ServerSocket listener) throws IOException {
        try (SSLSocket client = keys.client()) {
            client.connect(listener.getLocalSocketAddress());
            client.setSoTimeout(1);
            assertThrows(SocketTimeoutException.class, client::startHandshake);
        }
        try (Socket accepted = listener.accept()) {
            accepted.setSoTimeout(PATIENCE_MILLIS);
            return accepted.getInputStream().readAllBytes();
        }
    }
}
