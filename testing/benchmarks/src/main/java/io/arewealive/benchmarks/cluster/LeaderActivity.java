package io.arewealive.benchmarks.cluster;

/** The output by which a candidate shows that it is the leader. */
final class LeaderActivity {

    private static final int INTERVAL_MILLIS = 50;

    private LeaderActivity() {}

    /** Prints {@code ACTS} with the current time, then pauses. */
    static void report() throws InterruptedException {
        System.out.println("ACTS " + System.nanoTime());
        Thread.sleep(INTERVAL_MILLIS);
    }
}
