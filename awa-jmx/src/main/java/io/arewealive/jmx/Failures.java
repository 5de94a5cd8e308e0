package io.arewealive.jmx;

import io.arewealive.internal.show.FailureText;
import io.arewealive.jmx.RemoteAwaException.Reason;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.rmi.ConnectIOException;
import java.util.Optional;
import javax.management.InstanceNotFoundException;
import javax.management.RuntimeMBeanException;
import javax.net.ssl.SSLHandshakeException;

/** Translates the exceptions of remote JMX calls into the exceptions that the client API throws. */
final class Failures {

    private Failures() {}

    static RuntimeException of(String server, String what, Throwable failure) {
        if (failure instanceof RemoteAwaException known) {
            return known;
        }
        if (failure instanceof SecurityException) {
            return new RemoteAwaException(
                    Reason.NOT_ALLOWED, server + " refused to " + what + ": " + failure.getMessage(), failure);
        }
        if (failure instanceof InstanceNotFoundException) {
            return new RemoteAwaException(
                    Reason.NO_NODE,
                    server + " does not provide the MBean for this (" + what + "): its node has stopped, or it runs"
                            + " an older version of AWA. If the version is older, restart the server, or use the awa"
                            + " command of the server's installation",
                    failure);
        }
        Optional<RemoteAwaException> tls = tlsFailure(server, failure);
        if (tls.isPresent()) {
            return tls.get();
        }
        if (failure instanceof IOException) {
            return isConnectFailure(failure)
                    ? new RemoteAwaException(Reason.NOT_REACHABLE, server + notReachable(failure), failure)
                    : new RemoteAwaException(
                            Reason.NO_ANSWER,
                            "the connection to " + server + " was lost (" + what + "): " + rootMessage(failure),
                            failure);
        }
        if (failure instanceof RuntimeMBeanException wrapped) {
            var original = wrapped.getTargetException();
            return original instanceof IllegalArgumentException
                    ? new IllegalArgumentException(original.getMessage(), original)
                    : new IllegalStateException(server + ": " + original.getMessage(), original);
        }
        return new IllegalStateException(server + " could not " + what + ": " + failure, failure);
    }

    /**
     * Returns the exception to throw if {@code failure} was caused by TLS, and empty otherwise. TLS fails if only one
     * side uses it, or if the server's certificate is not trusted. In both cases, no request has been sent.
     */
    private static Optional<RemoteAwaException> tlsFailure(String server, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLHandshakeException && cause.getCause() instanceof EOFException) {
                return Optional.of(new RemoteAwaException(
                        Reason.NOT_REACHABLE,
                        server + " closed the connection during the TLS handshake: it does not use TLS, or it is"
                                + " shutting down",
                        failure));
            }
            if (cause instanceof SSLHandshakeException) {
                return Optional.of(new RemoteAwaException(
                        Reason.NOT_ALLOWED, server + " is not trusted by TLS: " + rootMessage(failure), failure));
            }
            if (cause instanceof ConnectIOException
                    && String.valueOf(cause.getMessage()).contains("non-JRMP")) {
                return Optional.of(new RemoteAwaException(
                        Reason.NOT_ALLOWED,
                        server
                                + " does not accept JMX without TLS; configure the trusted certificates (for commands:"
                                + " awa.jmx.client.trust), or specify its JMX port",
                        failure));
            }
        }
        return Optional.empty();
    }

    private static boolean isConnectFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof UnknownHostException
                    || cause instanceof javax.naming.NamingException) {
                return true;
            }
        }
        return false;
    }

    private static String notReachable(Throwable failure) {
        return rootCause(failure) instanceof EOFException
                ? " closed the connection immediately: the port is not a JMX port, or the server is shutting down;"
                        + " specify the port of awa.jmx.port, not the cluster port"
                : " is not reachable: " + rootMessage(failure);
    }

    private static Throwable rootCause(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    private static String rootMessage(Throwable failure) {
        Throwable root = rootCause(failure);
        return FailureText.of(root);
    }
}
