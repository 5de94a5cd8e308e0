package io.arewealive.core.security;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.security.InitException.Reason;
import io.arewealive.node.Node;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.Serial;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Fetches the cluster's files from a running server. {@link JoinServer} describes the protocol. */
public final class JoinClient {

    private static final int TIMEOUT_MILLIS = 5_000;

    /**
     * The number of connection attempts. Retries are needed because the server's handshake timeout is short, and the
     * first handshake of a new JVM is slow.
     */
    private static final int ATTEMPTS = 3;

    private static final String NEW_TOKEN = "create a new one there with: awa join-token create";

    private final String host;
    private final int port;
    private final JoinToken token;

    /** Creates a client for the server that has created the token. */
    public JoinClient(String host, int port, JoinToken token) {
        this.host = host;
        this.port = port;
        this.token = token;
    }

    /** Returns the contents of the files by name. */
    Map<String, byte[]> fetch() {
        SSLContext context = context();
        for (int attempt = 1; ; attempt++) {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                return fetch(socket, context);
            } catch (IOException e) {
                if (attempt == ATTEMPTS) {
                    throw new InitException(
                            Reason.NOT_YET,
                            "the cluster's files cannot be fetched from " + address() + " (" + e
                                    + "); check that this is the address of the server that created the join token, that it runs, and that no"
                                    + " firewall blocks the port",
                            e);
                }
            }
        }
    }

    private Map<String, byte[]> fetch(Socket socket, SSLContext context) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(Integer.BYTES)
                        .putInt(JoinServer.MAGIC)
                        .array());
        requireYes(socket.getInputStream().read());
        try (var tls = (SSLSocket) context.getSocketFactory().createSocket(socket, host, port, true)) {
            tls.setEnabledProtocols(ClusterKeys.protocols());
            tls.startHandshake();
            tls.getOutputStream().write(token.secret().getBytes(US_ASCII));
            var in = new DataInputStream(tls.getInputStream());
            requireYes(in.read());
            return read(in);
        } catch (SSLException e) {
            if (e.getCause() instanceof OtherCertificateException) {
                throw new InitException(
                        Reason.NOT_PERMITTED,
                        address()
                                + " does not have the keys for which the join token was created, so the token was not sent; check the address."
                                + " If the keys were renewed, " + NEW_TOKEN,
                        e);
            }
            throw e;
        }
    }

    private void requireYes(int reply) throws IOException {
        if (reply == JoinServer.NO) {
            throw new InitException(
                    Reason.NOT_PERMITTED,
                    address()
                            + " does not accept the join token: it has expired, was revoked, or was created on another server; "
                            + NEW_TOKEN);
        }
        if (reply != JoinServer.YES) {
            throw new IOException(
                    "it does not support join tokens: it is not an AWA server, has no keys, or runs an earlier version");
        }
    }

    private static Map<String, byte[]> read(DataInputStream in) throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            String name = in.readUTF();
            int length = in.readInt();
            if (!ClusterFiles.isShared(name) || length < 0 || length > ClusterFiles.MAX_FILE_BYTES) {
                throw new IOException("it sent an unexpected file");
            }
            byte[] content = new byte[length];
            in.readFully(content);
            files.put(name, content);
        }
        return files;
    }

    String address() {
        return Node.address(host, port);
    }

    private SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLSv1.3");
            context.init(null, new TrustManager[] {new TokenCertificate(token.certificate())}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new InitException(Reason.REFUSED, "this Java installation does not support TLS 1.3: " + e, e);
        }
    }

    /** Trusts only the certificate whose digest is in the token. */
    private record TokenCertificate(String digest) implements X509TrustManager {

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            if (chain.length == 0 || !JoinToken.digest(chain[0]).equals(digest)) {
                throw new OtherCertificateException();
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new OtherCertificateException();
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    private static final class OtherCertificateException extends CertificateException {
        @Serial
        private static final long serialVersionUID = 1;
    }
}
