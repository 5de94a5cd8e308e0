package io.arewealive.testkit;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;

/**
 * Allocates ports for the servers of tests. Each JVM has a range of its own and occupies the first port of it, so that concurrent tests get
 * different ports. All ranges are below the ephemeral ports, so that no outgoing connection takes the port of a stopped server.
 */
public final class Ports {

    private static final int MIN_PORT = 20_000;
    private static final int MAX_PORT = 32_000;
    private static final int RANGE_SIZE = 1_000;
    private static final ServerSocket FIRST = claim();

    private static int last = FIRST.getLocalPort();

    private Ports() {}

    /** Returns a port, for TCP or UDP, that is not in use and that no other caller gets. */
    public static synchronized int free() {
        for (int i = 1; i < RANGE_SIZE; i++) {
            last = last % RANGE_SIZE == RANGE_SIZE - 1 ? FIRST.getLocalPort() + 1 : last + 1;
            try (var tcp = new ServerSocket(last, 1, InetAddress.getLoopbackAddress());
                    var udp = new DatagramSocket(last, InetAddress.getLoopbackAddress())) {
                return tcp.isBound() && udp.isBound() ? last : 0;
            } catch (IOException e) {
                // The port is in use; try the next one.
            }
        }
        throw new AssertionError("no free port from " + FIRST.getLocalPort() + " on");
    }

    /** Returns several free ports. */
    public static List<Integer> free(int count) {
        return Stream.generate(Ports::free).limit(count).toList();
    }

    /** Returns the number of the range of this JVM, which no other JVM has at the same time. */
    public static int range() {
        return (FIRST.getLocalPort() - MIN_PORT) / RANGE_SIZE;
    }

    private static ServerSocket claim() {
        for (int port = MIN_PORT; port < MAX_PORT; port += RANGE_SIZE) {
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (IOException e) {
                // Another JVM uses this range.
            }
        }
        throw new AssertionError("no free range of ports between " + MIN_PORT + " and " + MAX_PORT);
    }
}
