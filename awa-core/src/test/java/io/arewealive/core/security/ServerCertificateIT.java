package io.arewealive.core.security;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.testkit.Keytool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** TLS handshakes with clients that compare the certificate of a server with the host that they have connected to. */
@EnabledOnOs(OS.LINUX)
class ServerCertificateIT {

    private static final String PASSWORD = "a-password-of-a-test";
    private static final List<String> NAMES = List.of("db-1.example.com", "localhost", "127.0.0.1", "::1", "no name!");

    @TempDir
    private Path home;

    private Path file;

    @BeforeEach
    void makeKeys() throws IOException {
        file = home.resolve("cluster.p12");
        Files.write(file, KeyMaker.ofThisJava().make(home, "orders", PASSWORD).bytes());
    }

    @Test
    void clientAcceptsTheNamesOfTheServerAndNoOthers() throws Exception {
        ClusterKeys keys = open();
        SSLContext client = trustingOnly(certificate());
        for (String name : List.of("db-1.example.com", "localhost", "127.0.0.1", "0:0:0:0:0:0:0:1")) {
            assertDoesNotThrow(() -> call(keys, client, name), name);
        }
        for (String name : List.of("db-2.example.com", "127.0.0.2")) {
            assertThrows(SSLException.class, () -> call(keys, client, name), name);
        }
    }

    @Test
    void commandsAcceptTheCertificateByTheKeysOfTheCluster() throws Exception {
        ClusterKeys keys = open();
        assertDoesNotThrow(() -> call(keys, open().clientContext(), "localhost"));
    }

    @Test
    void presentsTheClusterKeyItselfIfItCannotSign() throws Exception {
        Files.delete(file);
        Keytool.makeKey(file, PASSWORD, "key-1", "AWA cluster orders", "-ext", "KU=digitalSignature");
        ClusterKeys keys = open();
        assertDoesNotThrow(() -> call(keys, open().clientContext(), "localhost"));
        assertThrows(SSLException.class, () -> call(keys, trustingOnly(certificate()), "localhost"));
    }

    @Test
    void serverCertificateIsNoKeyOfTheCluster() throws Exception {
        ClusterKeys keys = open();
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> answered = answer(server, keys);
            try (SSLSocket client = keys.client()) {
                client.connect(server.getLocalSocketAddress());
                assertThrows(SSLException.class, client::startHandshake);
            }
            answered.handle((unused, failure) -> failure).get(1, TimeUnit.MINUTES);
        }
    }

    private ClusterKeys open() {
        return ClusterKeys.open(file, PASSWORD, InstantSource.system());
    }

    private X509Certificate certificate() {
        return KeyFile.read(file, PASSWORD).entry("key-1").certificate();
    }

    private static CompletableFuture<Void> answer(ServerSocket server, ClusterKeys keys) {
        return CompletableFuture.runAsync(() -> {
            try (Socket accepted = server.accept();
                    SSLSocket secured = keys.serverWithoutClientKey(accepted, NAMES)) {
                secured.startHandshake();
                secured.getOutputStream().write(1);
            } catch (IOException e) {
                // The client reports the failure.
            }
        });
    }

    /** Connects and compares the host name, as RMI does since January 2026. */
    private static void call(ClusterKeys keys, SSLContext trust, String name) throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> answered = answer(server, keys);
            try (var plain = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
                    var client = (SSLSocket)
                            trust.getSocketFactory().createSocket(plain, name, server.getLocalPort(), true)) {
                var parameters = client.getSSLParameters();
                parameters.setEndpointIdentificationAlgorithm("HTTPS");
                client.setSSLParameters(parameters);
                client.startHandshake();
                client.getInputStream().read();
            } finally {
                answered.get(1, TimeUnit.MINUTES);
            }
        }
    }

    private static SSLContext trustingOnly(X509Certificate certificate) throws Exception {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("awa", certificate);
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }
}
