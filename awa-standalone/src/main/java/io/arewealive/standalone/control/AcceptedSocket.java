package io.arewealive.standalone.control;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The server side of a connection to the JMX port.
 *
 * <p>A connection that is idle between two calls is closed after a minute; the JDK would wait for two hours.
 *
 * <p>If the client is on this machine, the socket gives RMI a fake remote address, so that RMI treats the client as
 * remote. The RMI registry allows every local client to replace the registered object. With its real address, a local
 * client could register an object that collects passwords.
 */
final class AcceptedSocket extends Socket {

    private static final int MAX_IDLE_MILLIS = 60_000;

    /** An address reserved for documentation (RFC 5737), which no machine has. */
    private static final String REMOTE_ADDRESS = "192.0.2.1";

    private final AtomicBoolean closed = new AtomicBoolean();
    private final Runnable whenClosed;

    AcceptedSocket(Runnable whenClosed) {
        this.whenClosed = whenClosed;
    }

    @Override
    public InetAddress getInetAddress() {
        InetAddress peer = peer();
        try {
            boolean here =
                    peer != null && (peer.isLoopbackAddress() || NetworkInterface.getByInetAddress(peer) != null);
            return here ? InetAddress.getByName(REMOTE_ADDRESS) : peer;
        } catch (IOException e) {
            throw new IllegalStateException("cannot determine the addresses of this machine", e);
        }
    }

    /** Describes a client for the log, given the address that RMI reports for it. */
    static String describeClient(String rmiHost) {
        return rmiHost.equals(REMOTE_ADDRESS) ? "this machine" : rmiHost;
    }

    /** Returns the real address of the client. */
    InetAddress peer() {
        return super.getInetAddress();
    }

    @Override
    public synchronized void setSoTimeout(int millis) throws SocketException {
        super.setSoTimeout(millis == 0 ? MAX_IDLE_MILLIS : Math.min(millis, MAX_IDLE_MILLIS));
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            whenClosed.run();
        }
        super.close();
    }
}
