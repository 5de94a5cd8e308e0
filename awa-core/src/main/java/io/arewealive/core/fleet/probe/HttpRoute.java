package io.arewealive.core.fleet.probe;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URL;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Requests a URL from another address than the first one of its host. The request and the TLS handshake still name the host of the URL. */
final class HttpRoute {

    private HttpRoute() {}

    /** Without TLS, the request has the form of one to a proxy, which servers must accept, too (RFC 9112, section 3.2.2). */
    static HttpURLConnection open(URL url, InetAddress host, @Nullable SSLSocketFactory tls) throws IOException {
        InetAddress withoutName =
                InetAddress.getByName(host.getHostAddress()); // the connection would resolve a name again
        var address = new InetSocketAddress(withoutName, url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
        if (tls == null) {
            return (HttpURLConnection) url.openConnection(new Proxy(Proxy.Type.HTTP, address));
        }
        var connection = (HttpsURLConnection) url.openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(new Redirecting(tls, address));
        return connection;
    }

    /** The connection asks for a plain socket, connects it, and then asks for TLS on top of it. */
    private static final class Redirecting extends SSLSocketFactory {
        private final SSLSocketFactory tls;
        private final InetSocketAddress address;

        Redirecting(SSLSocketFactory tls, InetSocketAddress address) {
            this.tls = tls;
            this.address = address;
        }

        @Override
        public Socket createSocket() {
            return new Socket() {
                @Override
                public void connect(SocketAddress ofUrl, int timeout) throws IOException {
                    super.connect(address, timeout);
                }
            };
        }

        @Override
        public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
            return tls.createSocket(plain, host, port, autoClose);
        }

        @Override
        public Socket createSocket(String host, int port) throws IOException {
            throw unsupported();
        }

        @Override
        public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
            throw unsupported();
        }

        @Override
        public Socket createSocket(InetAddress host, int port) throws IOException {
            throw unsupported();
        }

        @Override
        public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
            throw unsupported();
        }

        private IOException unsupported() {
            return new IOException("no TLS connection to " + address + " could be set up");
        }

        @Override
        public String[] getDefaultCipherSuites() {
            return tls.getDefaultCipherSuites();
        }

        @Override
        public String[] getSupportedCipherSuites() {
            return tls.getSupportedCipherSuites();
        }
    }
}
