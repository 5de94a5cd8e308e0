package io.arewealive.spi;

import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** TLS with the keys of the cluster, for clients that have no key and authenticate in another way. Thread-safe. */
@FunctionalInterface
public interface ServerTls {

    /**
     * Adds TLS to an accepted connection; the handshake takes place when it is first read. The certificate is signed by
     * the key of the cluster, and contains the names and addresses of this machine. The first call creates it, which
     * takes about a second.
     *
     * @param hosts further names and addresses by which clients know this server
     */
    Socket secure(Socket accepted, List<String> hosts) throws IOException;
}
