package io.arewealive.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A SOCKS 5 proxy that refuses each request and records its destination.
 *
 * <p>A JVM that uses it for all addresses outside of this machine sends nothing to them, and its connection attempts are recorded.
 */
final class RefusingProxy {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final byte[] NO_AUTHENTICATION = {5, 0};
    private static final byte[] NOT_ALLOWED = {5, 2, 0, 1, 0, 0, 0, 0, 0, 0};
    private static final int IPV4 = 1;
    private static final int IPV6 = 4;

    private final ServerSocket listener;
    private final Queue<String> destinations = new ConcurrentLinkedQueue<>();

    RefusingProxy() {
        try {
            listener = new ServerSocket(0, 50, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var thread = new Thread(this::serve, "refusing-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Returns the destinations requested since the last call, as {@code host:port}. */
    List<String> takeDestinations() {
        List<String> taken = new ArrayList<>();
        for (String next = destinations.poll(); next != null; next = destinations.poll()) {
            taken.add(next);
        }
        return taken;
    }

    private void serve() {
        while (true) {
            try (Socket client = listener.accept()) {
                client.setSoTimeout(TIMEOUT_MILLIS);
                refuse(client);
            } catch (IOException e) {
                // The client has gone: a killed process, or a port scan by another test.
            }
        }
    }

    private void refuse(Socket client) throws IOException {
        var in = new DataInputStream(client.getInputStream());
        in.readByte(); // version
        in.skipNBytes(in.readUnsignedByte()); // authentication methods
        client.getOutputStream().write(NO_AUTHENTICATION);
        in.skipNBytes(3); // version, command, reserved
        String host = switch (in.readByte()) {
            case IPV4 -> InetAddress.getByAddress(in.readNBytes(4)).getHostAddress();
            case IPV6 -> "[" + InetAddress.getByAddress(in.readNBytes(16)).getHostAddress() + "]";
            default -> new String(in.readNBytes(in.readUnsignedByte()), US_ASCII);
        };
        destinations.add(host + ":" + in.readUnsignedShort());
        client.getOutputStream().write(NOT_ALLOWED);
    }
}
