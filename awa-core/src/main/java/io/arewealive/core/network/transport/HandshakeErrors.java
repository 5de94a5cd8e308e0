package io.arewealive.core.network.transport;

import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.network.setup.JGroupsVersions;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;

/** Reports why a handshake between two nodes failed, if an operator can fix the cause. */
public final class HandshakeErrors {

    /** The peer uses TLS, but this node has no keys. */
    static final String NO_KEYS =
            RefusalCause.NO_KEYS.describe("it speaks TLS, and this node has no keys (awa.security.keystore)");

    /** The TLS alert with which a node without keys responds; see {@link InboundHandshake}. */
    private static final String NO_KEYS_ALERT = "handshake_failure";

    /**
     * Parts of the JDK's error messages for the TLS alerts that abort a handshake. The "Insufficient buffer" message
     * appears if the peer sent its alert before it had the session key.
     */
    private static final List<String> CLOSING_ALERTS =
            List.of("close_notify", "user_canceled", "Insufficient buffer remaining for AEAD");

    private final BiConsumer<String, String> listener;

    HandshakeErrors(BiConsumer<String, String> errorListener) {
        this.listener = errorListener;
    }

    /** Reports a failed handshake with this address, if the failure has a cause that an operator can fix. */
    void failed(String address, Exception failure) {
        reason(failure).ifPresent(reason -> listener.accept(address, reason));
    }

    /** Reports a connection that was rejected because of a limit. */
    void rejected(String address, String why) {
        listener.accept(address, RefusalCause.BUSY.describe(why));
    }

    /** Returns whether a handshake failed because the peer uses TLS and this node does not. */
    static boolean isCausedByMissingKeys(Exception failure) {
        return failure instanceof NoKeysException;
    }

    /**
     * Returns a message with the cause of a handshake failure. Returns empty for a connection that was simply closed or
     * timed out, which port scans and busy nodes cause routinely.
     */
    public static Optional<String> reason(Exception failure) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof CertificateException) {
                return Optional.of(RefusalCause.KEYS.describe(String.valueOf(each.getMessage())));
            }
            if (each instanceof NoKeysException) {
                return Optional.of(NO_KEYS);
            }
            if (each instanceof StatusRequest.OtherVersionException
                    || each instanceof JGroupsVersions.OtherVersionException
                    || each instanceof PeerUsers.OtherUserException) {
                return Optional.of(String.valueOf(each.getMessage()));
            }
            if (isAbandoned(each)) {
                return Optional.empty();
            }
        }
        return failure instanceof SSLException
                ? Optional.of(describeTlsFailure(String.valueOf(failure.getMessage())))
                : Optional.empty();
    }

    /** Returns true if the peer closed the connection or timed out, which says nothing about its keys. */
    private static boolean isAbandoned(Throwable failure) {
        return failure instanceof EOFException
                || failure instanceof SocketException
                || failure instanceof SocketTimeoutException
                || failure instanceof SSLPeerUnverifiedException // the peer has not presented a certificate yet
                || CLOSING_ALERTS.stream().anyMatch(String.valueOf(failure.getMessage())::contains);
    }

    /** The peer began a TLS handshake, but this node has no keys. */
    static final class NoKeysException extends IOException {
        private static final long serialVersionUID = 1;

        NoKeysException() {
            super(NO_KEYS);
        }
    }

    private static String describeTlsFailure(String message) {
        if (message.contains(NO_KEYS_ALERT)) {
            return RefusalCause.KEYS.describe("it has no keys itself (awa.security.keystore)");
        }
        if (message.contains("Received fatal alert")) {
            return RefusalCause.KEYS.describe("it does not accept the key of this node (" + message + ")");
        }
        return RefusalCause.KEYS.describe("it does not speak TLS with the keys of this cluster (" + message + ")");
    }
}
