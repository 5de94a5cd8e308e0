package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.step.Now;

/** Latency and clock offset of a node, when the request was sent that measured them, and the wall-clock time in the reply. */
public record RoundTrip(double latencyMillis, double clockOffsetMillis, long sentNanos, long wallMillis) {
    /** Greater offsets are a problem. */
    public static final double MAX_CLOCK_OFFSET_MILLIS = 1_000;

    private static final long MAX_DRIFT_MILLIS = 250;

    /** Returns what the clock of that node shows now at most. */
    public long latestMillisAt(Now now) {
        return wallMillis + (now.nanos() - sentNanos) / 1_000_000;
    }

    /** Returns the measured offset, corrected if the clock of this node has been set since. */
    public double clockOffsetAt(Now now) {
        double current = latestMillisAt(now) - latencyMillis / 2 - now.wallMillis();
        return Math.abs(current - clockOffsetMillis) > MAX_DRIFT_MILLIS + latencyMillis ? current : clockOffsetMillis;
    }
}
