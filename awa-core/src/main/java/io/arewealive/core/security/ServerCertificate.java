package io.arewealive.core.security;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.security.KeyFile.Entry;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * Provides a server certificate for clients that verify the host name, such as RMI clients. The certificate contains
 * this server's names and addresses, and is signed with the cluster's key.
 *
 * <p>The certificate is created at the first call, and again when the cluster's key or the names have changed.
 * Thread-safe.
 */
final class ServerCertificate {

    private static final AsyncLogger LOG = AsyncLogger.of(ServerCertificate.class);

    /**
     * The maximum number of host names and addresses in the certificate; further names are ignored. Each local address
     * on which a client connects is added to the certificate. In practice, the limit is reached only if clients connect
     * on many different loopback addresses, because a machine has few other addresses.
     */
    private static final int MAX_NAMES = 64;

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*");
    private static final Pattern NAME =
            Pattern.compile("[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*");

    private final KeyMaker maker;
    private final Set<String> names = new LinkedHashSet<>();
    private Optional<Made> made = Optional.empty();

    /**
     * The result of the latest attempt to create a certificate.
     *
     * @param context empty if the attempt failed; a failed attempt is not repeated until the signer or the names change
     */
    private record Made(Entry signer, Set<String> names, Optional<SSLContext> context) {}

    ServerCertificate(KeyMaker maker) {
        this.maker = maker;
    }

    /**
     * Returns the TLS context that presents the server certificate. Returns empty if the cluster's key cannot sign
     * certificates, as with keys from earlier versions, or if this Java installation has no keytool.
     *
     * @param signer the key that the cluster presents now
     * @param hosts the names and addresses that clients may use for this server
     */
    synchronized Optional<SSLContext> context(KeyFile keys, Entry signer, Collection<String> hosts) {
        if (!signer.canSign()) {
            return Optional.empty();
        }
        for (String host : hosts) {
            if (names.size() < MAX_NAMES) {
                toKeytoolName(host).ifPresent(names::add);
            }
        }
        if (made.filter(last -> last.signer().equals(signer) && last.names().equals(names))
                .isEmpty()) {
            made = Optional.of(new Made(signer, Set.copyOf(names), make(keys, signer)));
        }
        return made.get().context();
    }

    private Optional<SSLContext> make(KeyFile keys, Entry signer) {
        try {
            KeyFile both = maker.sign(keys, signer, names);
            Entry own = both.entry(KeyMaker.SERVER);
            return Optional.of(new SingleKey(both.privateKey(own), own.certificate(), signer.certificate()).context());
        } catch (InitException | GeneralSecurityException e) {
            LOG.warn(
                    "no certificate for this server could be created, so the cluster certificate is presented, which RMI clients reject if they verify"
                            + " host names: {}",
                    e.getMessage());
            return Optional.empty();
        }
    }

    private static Optional<String> toKeytoolName(String host) {
        if (ADDRESS.matcher(host).matches()) {
            return Optional.of("IP:" + host);
        }
        return NAME.matcher(host).matches() ? Optional.of("DNS:" + host) : Optional.empty();
    }
}
