package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.step.Now;

/**
 * The result of a ping: the latency and clock offset of a peer, the time at which the ping was sent, and the peer's
 * wall-clock time in the reply.
 */
public record RoundTrip(double latencyMillis, double clockOffsetMillis, long sentNanos, long wallMillis) {
    /** A larger clock offset is reported as a problem. */
    public static final double MAX_CLOCK_OFFSET_MILLIS = 1_000;

    private static final long MAX_DRIFT_MILLIS = 250;

    /** Returns an upper bound on the peer's wall clock at the given time. */
    public long latestMillisAt(Now now) {
        return wallMillis + (now.nanos() - sentNanos) / 1_000_000;
    }

    /** Returns the measured offset, corrected if the clock of this node has been set since. */
    public double clockOffsetAt(Now now) {
        double current = latestMillisAt(now) - latencyMillis / 2 - now.wallMillis();
        return Math.abs(current - clockOffsetMillis) > MAX_DRIFT_MILLIS + latencyMillis ? current : clockOffsetMillis;
    }
}
