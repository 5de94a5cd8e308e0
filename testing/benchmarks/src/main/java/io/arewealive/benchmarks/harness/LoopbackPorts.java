package io.arewealive.benchmarks.harness;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds free ports on loopback. They are below the ephemeral ports, which the system could assign to an outgoing connection before the
 * server binds.
 */
public final class LoopbackPorts {

    private static final int FIRST_PORT = 20_000;
    private static final int PORT_COUNT = 12_000;
    private static final int MAX_ATTEMPTS = 100;
    private static final AtomicInteger NEXT =
            new AtomicInteger((int) (ProcessHandle.current().pid() * MAX_ATTEMPTS % PORT_COUNT));

    private LoopbackPorts() {}

    public static int free() throws IOException {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            int port = FIRST_PORT + Math.floorMod(NEXT.getAndIncrement(), PORT_COUNT);
            if (isFree(port)) {
                return port;
            }
        }
        throw new IOException("no free port among " + MAX_ATTEMPTS + " from " + FIRST_PORT);
    }

    /** Returns a free port for which the port at this distance is free as well. */
    public static int freePair(int offset) throws IOException {
        for (int i = 0; i < MAX_ATTEMPTS; i++) {
            int port = free();
            if (isFree(port + offset)) {
                return port;
            }
        }
        throw new IOException("no two free ports " + offset + " apart");
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
