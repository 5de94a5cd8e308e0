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

/**
 * Opens a URL at a specific IP address, instead of the first address of the URL's host. The request and the TLS
 * handshake still use the host name from the URL.
 */
final class HttpRoute {

    private HttpRoute() {}

    /**
     * Opens a connection for the URL to the given address. Without TLS, the address is treated as an HTTP proxy, so the
     * request uses the absolute form, which all servers must accept (RFC 9112, section 3.2.2).
     */
    static HttpURLConnection open(URL url, InetAddress host, @Nullable SSLSocketFactory tls) throws IOException {
        // Drop the host name from the address, or the connection would resolve the name again.
        InetAddress withoutName = InetAddress.getByName(host.getHostAddress());
        var address = new InetSocketAddress(withoutName, url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
        if (tls == null) {
            return (HttpURLConnection) url.openConnection(new Proxy(Proxy.Type.HTTP, address));
        }
        var connection = (HttpsURLConnection) url.openConnection(Proxy.NO_PROXY);
        connection.setSSLSocketFactory(new Redirecting(tls, address));
        return connection;
    }

    /**
     * A socket factory that connects to a fixed address. It works because {@code HttpsURLConnection} first asks for a
     * plain socket, then connects it, and then asks for a TLS socket on top of it.
     */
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
