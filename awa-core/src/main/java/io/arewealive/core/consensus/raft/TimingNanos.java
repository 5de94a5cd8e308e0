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

    /** Returns from when a voter answers an idle pull if it is awake anyway, which it is with each heartbeat. */
    long idleWaitMin() {
        return pullWait * 6 / 5;
    }

    /** Returns when an idle pull is answered at the latest. */
    long idleWaitMax() {
        return 2 * pullWait;
    }

    /** Returns how long an idle pull may remain without a reply. Enough of {@code electionMax} remains to ask another node. */
    long idleTimeout() {
        return idleWaitMax() + probeTimeout();
    }

    /** Returns how long a pull that is answered at once may remain without a reply. */
    long probeTimeout() {
        return 2 * heartbeat;
    }

    /** Returns how often an observer repeats its position for the leader. */
    long positionInterval() {
        return pullTimeout() + electionMin;
    }

    /** Returns the same, on average, for an observer that pulls from a preferred node. There are many of them. */
    long longPositionInterval() {
        return 60 * electionMax;
    }

    /** Returns a random interval of that length, so that the reports of the observers spread out. */
    long longPositionInterval(RandomGenerator random) {
        return between(longPositionInterval() / 2, longPositionInterval() * 3 / 2, random);
    }

    /** Returns after how long such an observer first reports to a new leader. */
    long firstPositionDelay(RandomGenerator random) {
        return between(0, 5 * electionMax, random);
    }

    private static long between(long min, long max, RandomGenerator random) {
        return min == max ? min : random.nextLong(min, max + 1);
    }
}
