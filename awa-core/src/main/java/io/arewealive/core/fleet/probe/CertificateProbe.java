package io.arewealive.core.fleet.probe;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.part.PartSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Checks how long the certificate of a TLS server remains valid. Does not verify who signed it. */
final class CertificateProbe implements ObservingProbe {

    private static final int HTTPS = 443;
    private static final Duration DEFAULT_MIN_VALIDITY = Duration.ofDays(14);

    private final String host;
    private final int port;
    private final Duration minValidity;

    private CertificateProbe(PartSettings settings) {
        host = settings.require("host");
        port = settings.find("port").map(Integer::parseInt).orElse(HTTPS);
        minValidity = settings.find("certificate").map(Units::duration).orElse(DEFAULT_MIN_VALIDITY);
    }

    /** Provides the {@code certificate} probe type. */
    public static final class Provider implements ProbeProvider {
        @Override
        public String kind() {
            return "certificate";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new CertificateProbe(settings);
        }
    }

    @Override
    public boolean examinesOwnHost() {
        return ServiceHosts.isLoopback(host);
    }

    @Override
    public Observation observe(Instant now, Duration timeout) throws IOException, GeneralSecurityException {
        int millis = Math.toIntExact(timeout.toMillis());
        SSLContext context = SSLContext.getInstance("TLS");
        var received = new TrustAllManager();
        context.init(null, new TrustManager[] {received}, new SecureRandom());
        try (var plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), millis);
            plain.setSoTimeout(millis);
            try (var socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true)) {
                socket.startHandshake();
            } catch (SSLException | SocketException e) {
                if (!received.wasClientCertificateRequested()) {
                    throw e;
                }
            }
        }
        return new CertificateExpiry(minValidity, Optional.empty()).check(now, received.chain);
    }

    /**
     * Accepts every certificate. This is safe, because the probe sends no data after the handshake and uses only the
     * certificates.
     */
    private static final class TrustAllManager extends X509ExtendedTrustManager {
        private X509Certificate[] chain = {};
        private @Nullable SSLSession session;

        /**
         * Returns true if the server asked for a client certificate. The method tests whether the server has sent its
         * supported signature algorithms, because a server sends them only when it asks for a client certificate.
         */
        boolean wasClientCertificateRequested() {
            return session instanceof ExtendedSSLSession begun
                    && begun.getPeerSupportedSignatureAlgorithms().length > 0;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, javax.net.ssl.SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
            this.chain = chain;
            session = ((SSLSocket) socket).getHandshakeSession();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, javax.net.ssl.SSLEngine engine) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
