package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.settings.ServiceSettings;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.testkit.Keytool;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server whose certificate is signed by a private certificate authority. It also sends an unrelated certificate. */
@EnabledOnOs(OS.LINUX)
class CertificatesIT {

    private static final char[] PASSWORD = "changeit".toCharArray();

    @TempDir
    static Path directory;

    private static KeyStore keys;

    @BeforeAll
    static void createKeys() throws Exception {
        createKey("authority", "3650", "-ext", "bc:c");
        createKey("server", "365", "-ext", "san=ip:127.0.0.1", "-signer", "authority");
        createKey("elsewhere", "365", "-ext", "san=dns:elsewhere.test", "-signer", "authority");
        createKey("spare", "3", "-ext", "bc:c");
        keys = KeyStore.getInstance(directory.resolve("keys.p12").toFile(), PASSWORD);
    }

    private static void createKey(String alias, String days, String... more) throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(List.of("-validity", days));
        options.addAll(List.of(more));
        Keytool.makeKey(
                directory.resolve("keys.p12"), new String(PASSWORD), alias, alias, options.toArray(String[]::new));
    }

    @Test
    void trustsServerByItsCertificateAuthority() throws Exception {
        assertEquals(Finding.RUNNING, probe("server", "authority", Instant.now()));
    }

    @Test
    void trustsServerByItsOwnCertificateForAnyHostName() throws Exception {
        assertEquals(Finding.RUNNING, probe("elsewhere", "elsewhere", Instant.now()));
        assertThrows(SSLException.class, () -> probe("elsewhere", "authority", Instant.now()));
    }

    @Test
    void verifiesTheHostOfTheUrlAtAnotherAddress() throws Exception {
        Map<String, String> address = Map.of("address", "127.0.0.1");

        assertEquals(Finding.RUNNING, probe("elsewhere", "authority", Instant.now(), "elsewhere.test", address));
        assertThrows(SSLException.class, () -> probe("server", "authority", Instant.now(), "elsewhere.test", address));
    }

    @Test
    void rejectsServerWithUntrustedCertificate() {
        assertThrows(SSLException.class, () -> probe("server", "spare", Instant.now()));
    }

    /** The certificate of the server expires in a year, the unrelated one in three days. */
    @Test
    void reportsExpiryOfNeededCertificates() throws Exception {
        Instant late = Instant.now().plus(Duration.ofDays(355));

        assertEquals(
                StateCode.CERTIFICATE_ENDS, probe("server", "authority", late).code());
    }

    @Test
    void ignoresCrossSignedCopyOfTrustedIssuer() throws Exception {
        Certificate[] chain = {keys.getCertificate("server"), crossSigned("authority", "spare", 5)};
        Duration least = Duration.ofDays(14);

        assertEquals(
                Finding.RUNNING,
                new CertificateExpiry(least, Optional.of(pem("authority")))
                        .check(Instant.now(), chain)
                        .finding());
        for (Optional<Path> other : List.of(Optional.of(pem("spare")), Optional.<Path>empty())) {
            assertEquals(
                    Finding.of(
                            StateCode.CERTIFICATE_ENDS,
                            "the certificate of its issuer is valid until "
                                    + ((X509Certificate) chain[1]).getNotAfter().toInstant()),
                    new CertificateExpiry(least, other)
                            .check(Instant.now(), chain)
                            .finding());
        }
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, 0, RUNNING", "TLSv1.2, 355, CERTIFICATE_ENDS", "TLSv1.3, 366, WRONG_ANSWER"})
    void checksAServerThatRequiresClientCertificates(String protocol, int days, StateCode expected) throws Exception {
        try (var server = listen(context("server"), protocol)) {
            server.setNeedClientAuth(true);
            FutureTask<Integer> handshake = accept(server);

            Observation finding = checkCertificate(server, days);

            assertEquals(expected, finding.code());
            assertTrue(finding.serves());
            assertThrows(ExecutionException.class, handshake::get);
        }
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2", "TLSv1.3"})
    void serverWhoseKeyDoesNotMatchItsCertificateFails(String protocol) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        var mismatched = new FixedKeyManager(
                (PrivateKey) keys.getKey("spare", PASSWORD), List.of((X509Certificate) keys.getCertificate("server")));
        context.init(new KeyManager[] {mismatched}, null, null);
        try (var server = listen(context, protocol)) {
            FutureTask<Integer> handshake = accept(server);

            assertThrows(SSLException.class, () -> checkCertificate(server, 0));
            assertThrows(ExecutionException.class, handshake::get);
        }
    }

    private static SSLServerSocket listen(SSLContext context, String protocol) throws Exception {
        var server = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
        server.setEnabledProtocols(new String[] {protocol});
        return server;
    }

    private static FutureTask<Integer> accept(SSLServerSocket server) {
        var handshake = new FutureTask<>(() -> {
            try (Socket client = server.accept()) {
                return client.getInputStream().read();
            }
        });
        new Thread(handshake).start();
        return handshake;
    }

    private static Observation checkCertificate(SSLServerSocket server, int daysLater) throws Exception {
        return ((ObservingProbe) new ServiceSettings(
                                "web",
                                Map.of("probe", "certificate", "host", "127.0.0.1", "port", "" + server.getLocalPort()))
                        .probe(ServiceSettings.probeProviders()))
                .observe(Instant.now().plus(Duration.ofDays(daysLater)), Duration.ofSeconds(30));
    }

    private static Certificate crossSigned(String alias, String signer, int days) throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool") + " -keystore keys.p12 -storepass changeit";
        Process signing = new ProcessBuilder(
                        "sh",
                        "-c",
                        "%1$s -certreq -alias %2$s | %1$s -gencert -alias %3$s -ext bc:c -validity "
                                        .formatted(keytool, alias, signer)
                                + days)
                .directory(directory.toFile())
                .start();
        return CertificateFactory.getInstance("X.509").generateCertificate(signing.getInputStream());
    }

    private static Finding probe(String alias, String trusted, Instant now) throws Exception {
        return probe(alias, trusted, now, "127.0.0.1", Map.of());
    }

    private static Finding probe(String alias, String trusted, Instant now, String host, Map<String, String> more)
            throws Exception {
        Path pem = pem(trusted);
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context(alias)));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try {
            String url = "https://" + host + ":" + server.getAddress().getPort() + "/";
            Map<String, String> settings = new HashMap<>(more);
            settings.putAll(Map.of("probe", "http", "url", url, "trust", pem.toString()));
            return new ServiceSettings("web", settings)
                    .probe(ServiceSettings.probeProviders())
                    .look(now, Duration.ofSeconds(30));
        } finally {
            server.stop(0);
        }
    }

    private static Path pem(String alias) throws Exception {
        return Files.writeString(
                directory.resolve(alias + ".pem"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate(alias).getEncoded())
                        + "\n-----END CERTIFICATE-----\n",
                US_ASCII);
    }

    private static SSLContext context(String alias) throws Exception {
        List<X509Certificate> chain = new ArrayList<>();
        for (Certificate each : keys.getCertificateChain(alias)) {
            chain.add((X509Certificate) each);
        }
        chain.add((X509Certificate) keys.getCertificate("spare"));
        SSLContext context = SSLContext.getInstance("TLS");
        var keyManager = new FixedKeyManager((PrivateKey) keys.getKey(alias, PASSWORD), chain);
        context.init(new KeyManager[] {keyManager}, null, null);
        return context;
    }

    /** Presents a given certificate chain, even with unrelated certificates. */
    private static final class FixedKeyManager extends X509ExtendedKeyManager {

        private final PrivateKey key;
        private final List<X509Certificate> chain;

        FixedKeyManager(PrivateKey key, List<X509Certificate> chain) {
            this.key = key;
            this.chain = chain;
        }

        @Override
        public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
            return "server";
        }

        @Override
        public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
            return "server";
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return chain.toArray(X509Certificate[]::new);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return key;
        }

        @Override
        public String[] getServerAliases(String type, Principal[] issuers) {
            return new String[] {"server"};
        }

        @Override
        public String[] getClientAliases(String type, Principal[] issuers) {
            return new String[0];
        }

        @Override
        public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
            return "";
        }
    }
}
