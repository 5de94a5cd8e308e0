package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.network.Outsider;
import io.arewealive.core.security.ClusterKeys;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connects with a key of the cluster, and again after that key has become invalid. TLS would resume the previous session. */
@Tag("A20")
class SessionsIT {

    @TempDir
    private Path directory;

    private Instant now = Instant.now();
    private TestKeys files;
    private ServerSocket listener;
    private long connectedAt;

    @BeforeEach
    void prepare() throws Exception {
        files = TestKeys.make(directory);
        listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        listener.close();
    }

    @Test
    void rejectsSessionAfterCertificateIsRemoved() throws Exception {
        SSLContext old = files.context();
        ClusterKeys keys = open();
        SSLSession existing = connect(old, keys);
        assertTrue(isResumed(connect(old, keys)), "the test requires that TLS resumes sessions");
        for (int stage = 1; stage <= 2; stage++) {
            files.renew(stage);
            assertTrue(keys.refresh().isPresent());
            assertTrue(keys.stillTrusts(existing), "stage " + stage);
            assertFalse(isResumed(connect(old, keys)), "each peer presents its certificate again");
            assertTrue(isResumed(connect(old, keys)));
        }

        files.renew(3);
        String changed = keys.refresh().orElseThrow();

        assertTrue(changed.contains("key-2 is presented; trusted keys: key-2 until"), changed);
        assertThrows(IOException.class, () -> connect(old, keys));
        assertFalse(keys.stillTrusts(existing));
        connect(files.context(), keys);
        assertTrue(keys.refresh().isEmpty(), "nothing has changed since");
    }

    @Test
    void rejectsSessionAfterCertificateExpires() throws Exception {
        SSLContext brief = files.trustAnother("brief", "-3d", 30);
        ClusterKeys keys = open();
        SSLSession existing = connect(brief, keys);

        now = now.plus(Duration.ofDays(40));
        var refused = assertThrows(IOException.class, () -> connect(brief, keys));

        assertTrue(refused.toString().contains("check: its certificate is not valid now"), refused::toString);
        assertTrue(keys.stillTrusts(existing), "existing connections continue");
    }

    @Test
    void prefersCipherSuiteWithLowestCost() throws Exception {
        ClusterKeys keys = open();

        assertEquals(
                "TLS_CHACHA20_POLY1305_SHA256", connect(files.context(), keys).getCipherSuite());
        try (SSLSocket client = keys.client()) {
            assertEquals("TLS_CHACHA20_POLY1305_SHA256", client.getEnabledCipherSuites()[0]);
        }
    }

    @Test
    void acceptsClientWithOtherCipherSuite() throws Exception {
        ClusterKeys keys = open();
        CompletableFuture<SSLSession> served = CompletableFuture.supplyAsync(() -> serve(keys));

        try (SSLSocket client = (SSLSocket)
                files.context().getSocketFactory().createSocket(listener.getInetAddress(), listener.getLocalPort())) {
            client.setEnabledCipherSuites(new String[] {"TLS_AES_128_GCM_SHA256"});
            assertEquals(1, client.getInputStream().read());
        }

        assertEquals("TLS_AES_128_GCM_SHA256", served.join().getCipherSuite());
    }

    /** Performs the handshake as a node does, sends one byte and disconnects. Returns the session of the server side. */
    private SSLSession connect(SSLContext client, ClusterKeys keys) throws IOException {
        long before = System.currentTimeMillis();
        awaiting().until(() -> System.currentTimeMillis() > before);
        connectedAt = System.currentTimeMillis();
        CompletableFuture<SSLSession> served = CompletableFuture.supplyAsync(() -> serve(keys));
        try (var outsider = Outsider.tls("127.0.0.1", listener.getLocalPort(), client)) {
            outsider.readResponse(5_000);
        } catch (IOException e) {
            // the server side reports the reason
        }
        try {
            return served.join();
        } catch (CompletionException e) {
            throw new IOException(e.getCause());
        }
    }

    private SSLSession serve(ClusterKeys keys) {
        try (SSLSocket socket = keys.server(listener.accept(), InputStream.nullInputStream())) {
            socket.startHandshake();
            check(socket, keys);
            socket.getOutputStream().write(1);
            return socket.getSession();
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private static void check(SSLSocket socket, ClusterKeys keys) throws SSLException {
        try {
            keys.check(socket.getSession());
        } catch (SSLException e) {
            throw new SSLException("check: " + e.getMessage(), e);
        }
    }

    /** A resumed session was created before its connection. */
    private boolean isResumed(SSLSession session) {
        return session.getCreationTime() < connectedAt;
    }

    private ClusterKeys open() throws IOException {
        return ClusterKeys.open(files.file(), files.password(), () -> now);
    }
}
