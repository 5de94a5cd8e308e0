package io.arewealive.core.security;

import io.arewealive.core.base.files.SmallFile;
import io.arewealive.core.security.InitException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Creates TLS contexts for clients that present no key, such as JMX clients. */
public final class ClientTls {

    private static final int MAX_BYTES = 1 << 20;
    private static final byte DER_SEQUENCE = 0x30;

    private ClientTls() {}

    /**
     * Creates a TLS context that trusts the certificates in a PEM file. If a server presents one of these certificates,
     * its host name is not checked. If a server presents a certificate that is signed by one of them, the certificate
     * must name the server's host.
     *
     * @throws InitException if the file cannot be read or contains no certificate
     */
    public static SSLContext trustingSigned(Path pem, InstantSource clock) {
        Set<X509Certificate> trusted = certificates(pem);
        return trustingSigned(trusted, new PinnedCertificates(trusted, clock));
    }

    /**
     * Like {@link #trustingSigned(Path, InstantSource)}, but also trusts the certificate authorities in Java's default
     * truststore.
     */
    public static SSLContext alsoTrusting(Path pem, InstantSource clock) {
        Set<X509Certificate> own = certificates(pem);
        Set<X509Certificate> all = new HashSet<>(trusted(Optional.empty()));
        all.addAll(own);
        return trustingSigned(all, new PinnedCertificates(own, clock));
    }

    static SSLContext trustingSigned(Set<X509Certificate> trusted, PinnedCertificates pinned) {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            var trust = new SignedCertificates(trusted, pinned);
            context.init(new KeyManager[0], new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new InitException(
                    Reason.REFUSED, "this Java installation does not support the trusted certificates: " + e, e);
        }
    }

    /**
     * Returns the certificates in a PEM file or, if no file is given, the certificates in Java's default truststore.
     *
     * @throws InitException if the certificates cannot be read
     */
    public static Set<X509Certificate> trusted(Optional<Path> pem) {
        if (pem.isPresent()) {
            return certificates(pem.get());
        }
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return Set.copyOf(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
        } catch (GeneralSecurityException e) {
            throw new InitException(
                    Reason.REFUSED, "the trusted certificates of this Java installation cannot be read: " + e, e);
        }
    }

    private static Set<X509Certificate> certificates(Path pem) {
        try {
            byte[] bytes = SmallFile.read(pem, MAX_BYTES)
                    .orElseThrow(() -> new InitException(
                            Reason.BAD_INPUT, pem + " is larger than 1 MiB and therefore not a certificate file"));
            Set<X509Certificate> found =
                    CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(plain(bytes)))
                            .stream()
                            .map(X509Certificate.class::cast)
                            .collect(Collectors.toUnmodifiableSet());
            if (found.isEmpty()) {
                throw new InitException(Reason.BAD_INPUT, pem + " contains no certificate; it must be in PEM format");
            }
            return found;
        } catch (IOException | CertificateException e) {
            throw new InitException(Reason.BAD_INPUT, pem + " cannot be read as certificates in PEM: " + e, e);
        }
    }

    /** Returns a PEM file in the encoding that the JDK reads. A binary certificate is returned unchanged. */
    private static byte[] plain(byte[] bytes) {
        boolean isBinary = bytes.length > 0 && bytes[0] == DER_SEQUENCE;
        return isBinary ? bytes : SmallFile.decode(bytes).getBytes(StandardCharsets.UTF_8);
    }
}
