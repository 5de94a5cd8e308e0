package io.arewealive.benchmarks.peers;

import java.io.IOException;
import java.util.Collection;
import java.util.function.BooleanSupplier;

/** The output by which a peer reports its membership view and its leader activity. The process exits when stdin is closed. */
final class PeerProtocol {

    private static final int INTERVAL_MILLIS = 50;

    private PeerProtocol() {}

    static synchronized void printView(Collection<String> names) {
        System.out.println("VIEW " + String.join(" ", names));
        System.out.flush();
    }

    static synchronized void printReady() {
        System.out.println("READY");
        System.out.flush();
    }

    /** A call that may block or fail. */
    interface BlockingCall {
        void run() throws Exception;
    }

    /** Starts a thread that reports activity whenever {@code awaitLeadership} has returned, for as long as {@code isLeader} holds. */
    static void reportWhileLeader(BlockingCall awaitLeadership, BooleanSupplier isLeader) {
        var thread = new Thread(
                () -> {
                    try {
                        while (true) {
                            awaitLeadership.run();
                            while (isLeader.getAsBoolean()) {
                                System.out.println("ACTS " + System.nanoTime());
                                Thread.sleep(INTERVAL_MILLIS);
                            }
                        }
                    } catch (Exception e) {
                        e.printStackTrace();
                        System.exit(1);
                    }
                },
                "acting");
        thread.start();
    }

    static void awaitEndOfInput() throws IOException {
        while (System.in.read() >= 0) {
            // input is ignored
        }
        System.exit(0);
    }
}
