package io.arewealive.core.consensus.raft;

import java.util.random.RandomGenerator;

/** The timing of the replicated log in nanoseconds. */
record TimingNanos(long heartbeat, long electionMin, long electionMax, long jitterMin, long jitterMax, long pullWait) {

    /** No deadline. */
    static final long NEVER = Long.MAX_VALUE;

    static TimingNanos of(RaftTiming timing) {
        return new TimingNanos(
                timing.heartbeat().toNanos(),
                timing.electionMin().toNanos(),
                timing.electionMax().toNanos(),
                timing.jitterMin().toNanos(),
                timing.jitterMax().toNanos(),
                timing.pullWait().toNanos());
    }

    long election(RandomGenerator random) {
        return between(electionMin, electionMax, random);
    }

    long jitter(RandomGenerator random) {
        return between(jitterMin, jitterMax, random);
    }

    /** Returns how long a pull may remain without a reply. */
    long pullTimeout() {
        return pullWait + probeTimeout();
    }

    /**
     * Returns the minimum time for which a voter holds a long poll in
     * {@linkplain RaftMessage.Pull.Mode#IDLE idle mode}. After this time, the voter answers the poll the next time its
     * loop runs, which happens with each heartbeat.
     */
    long idleWaitMin() {
        return pullWait * 6 / 5;
    }

    /** Returns the maximum time that an idle pull waits before it is answered. */
    long idleWaitMax() {
        return 2 * pullWait;
    }

    /**
     * Returns how long this node waits for the reply to a long poll in
     * {@linkplain RaftMessage.Pull.Mode#IDLE idle mode}. The timeout is short enough that this node can still ask
     * another node within {@code electionMax}.
     */
    long idleTimeout() {
        return idleWaitMax() + probeTimeout();
    }

    /** Returns the reply timeout of a pull that asks for an immediate reply. */
    long probeTimeout() {
        return 2 * heartbeat;
    }

    /** Returns the interval at which an observer reports its log position to the leader. */
    long positionInterval() {
        return pullTimeout() + electionMin;
    }

    /**
     * Returns the average interval of position reports from an observer that pulls from a preferred node. It is long
     * because there are many such observers.
     */
    long longPositionInterval() {
        return 60 * electionMax;
    }

    /**
     * Returns a random interval around {@link #longPositionInterval()}, so that the observers' reports are spread out.
     */
    long longPositionInterval(RandomGenerator random) {
        return between(longPositionInterval() / 2, longPositionInterval() * 3 / 2, random);
    }

    /**
     * Returns a random delay for the first position report to a new leader, from an observer that pulls from a
     * preferred node.
     */
    long firstPositionDelay(RandomGenerator random) {
        return between(0, 5 * electionMax, random);
    }

    private static long between(long min, long max, RandomGenerator random) {
        return min == max ? min : random.nextLong(min, max + 1);
    }
}
