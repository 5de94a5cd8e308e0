package io.arewealive.core.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Date;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Trusts exactly the given certificates while they are valid, regardless of their issuers and of the host. */
final class PinnedCertificates extends X509ExtendedTrustManager {

    private final Set<X509Certificate> trusted;
    private final InstantSource clock;

    PinnedCertificates(Set<X509Certificate> trusted, InstantSource clock) {
        this.trusted = trusted;
        this.clock = clock;
    }

    /** Returns true if the certificate is one of the pinned certificates, regardless of its validity period. */
    boolean contains(X509Certificate certificate) {
        return trusted.contains(certificate);
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        if (chain.length == 0) {
            throw new CertificateException("it did not present a certificate");
        }
        check(chain[0]);
    }

    void check(X509Certificate certificate) throws CertificateException {
        if (!contains(certificate)) {
            boolean hasSameAuthority = KeyFile.authorityOf(certificate)
                    .filter(issuer -> trusted.stream()
                            .map(X509Certificate::getIssuerX500Principal)
                            .anyMatch(issuer::equals))
                    .isPresent();
            throw new CertificateException("its certificate is not trusted by this cluster"
                    + (hasSameAuthority ? "; having the same certificate authority is not enough" : ""));
        }
        try {
            certificate.checkValidity(Date.from(clock.instant()));
        } catch (CertificateException e) {
            throw new CertificateException("its certificate is not valid now: " + e.getMessage(), e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    /** Returns no issuers, so that unauthenticated peers do not learn which certificates are trusted. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
