package io.arewealive.core.fleet.probe;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.security.ClientTls;
import io.arewealive.heartbeat.StateCode;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the expiry dates of a server's certificate and of its issuer's certificate.
 *
 * <p>The rest of the chain is ignored, because it may contain unused certificates such as an old cross-signed root. The
 * issuer's certificate is also ignored if the trust store has a copy that is valid for long enough.
 *
 * @param least the minimum remaining validity of both certificates
 * @param trust the trusted certificates in PEM format; if empty, the default trust store of the Java installation is
 *     used
 */
record CertificateExpiry(Duration least, Optional<Path> trust) {

    Observation check(Instant now, Certificate... chain) {
        List<X509Certificate> sent = Arrays.stream(chain)
                .filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast)
                .toList();
        if (sent.isEmpty()) {
            return Observation.HEALTHY;
        }
        X509Certificate own = sent.get(0);
        Instant limit = now.plus(least);
        Optional<Instant> issuer =
                endOfIssuer(own, sent.subList(1, sent.size())).filter(end -> end.isBefore(limit));
        if (issuer.isPresent() && isTrustedIssuerValidUntil(own, limit)) {
            issuer = Optional.empty();
        }
        return Stream.concat(Stream.of(end(own)), issuer.stream())
                .min(Comparator.naturalOrder())
                .filter(end -> end.isBefore(limit))
                .map(end -> Observation.of(
                        end(own).isBefore(now) ? StateCode.WRONG_ANSWER : StateCode.CERTIFICATE_ENDS,
                        "the certificate" + (end.equals(end(own)) ? "" : " of its issuer") + " is valid until " + end,
                        Presence.SERVING,
                        JustifiedRepair.ACTION))
                .orElse(Observation.HEALTHY);
    }

    private boolean isTrustedIssuerValidUntil(X509Certificate own, Instant limit) {
        return endOfIssuer(own, ClientTls.trusted(trust))
                .filter(end -> !end.isBefore(limit))
                .isPresent();
    }

    private static Optional<Instant> endOfIssuer(X509Certificate own, Collection<X509Certificate> candidates) {
        return candidates.stream()
                .filter(each -> each.getSubjectX500Principal().equals(own.getIssuerX500Principal()))
                .filter(each -> hasSigned(each, own))
                .map(CertificateExpiry::end)
                .max(Comparator.naturalOrder());
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate own) {
        try {
            own.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
