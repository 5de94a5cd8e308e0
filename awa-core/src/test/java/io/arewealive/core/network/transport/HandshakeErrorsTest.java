package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.EOFException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateException;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class HandshakeErrorsTest {

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(false, new SocketTimeoutException("Read timed out")),
                Arguments.of(false, new SSLPeerUnverifiedException("peer not authenticated")),
                Arguments.of(false, new SSLException("Socket closed", new SocketException("Socket closed"))),
                Arguments.of(false, new SSLException("Remote host terminated the handshake", new EOFException())),
                Arguments.of(true, new SSLException("Tag mismatch", new AEADBadTagException("Tag mismatch"))),
                Arguments.of(false, new SSLException("Received close_notify during handshake")),
                Arguments.of(false, new SSLHandshakeException("Received fatal alert: user_canceled")),
                Arguments.of(true, new SSLException("no", new CertificateException("none of this cluster's"))),
                Arguments.of(true, new SSLHandshakeException("Empty client certificate chain")));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void reportsKeysOnlyIfCertificatesWereRejected(boolean ofKeys, Exception failure) {
        assertEquals(
                ofKeys,
                HandshakeErrors.reason(failure)
                        .filter(why -> why.startsWith("keys:"))
                        .isPresent());
    }
}
