package io.arewealive.internal;

import io.arewealive.failover.Driver;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a {@link Driver} is started and stopped. Every start that began is followed by a stop, whatever its
 * result, before the driver is started for another leadership and before the run ends.
 *
 * <p>Does no I/O: events and the time are the input, calls the output. One call is in progress at a time. Not
 * thread-safe.
 */
final class HookRules {
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration INITIAL_RETRY_DELAY = Duration.ofMillis(500);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);
    private static final int MAX_DOUBLINGS = 10;
    private static final long UNKNOWN = -1;

    enum Call {
        START,
        STOP
    }

    /** The fencing token of the node; 0 if it is not the leader. */
    private long leaderToken = UNKNOWN;

    /** The token of the last start, until a stop has returned; otherwise 0. */
    private long begunToken;

    /** The leadership for which the driver is not started again, because the node is giving it up. */
    private long resignedToken;

    private boolean isStarted;

    /** False at first, because an earlier process may have left something running. */
    private boolean isStopped;

    /** Whether a start has ended since the last stop began. */
    private boolean isStopOutdated;

    private int abandonedStarts;
    private int failures;
    private long failedNanos;
    private Call lastCall = Call.STOP;
    private boolean isClosed;

    /** Whether a stop has failed after {@link #close}. It is not repeated. */
    private boolean hasGivenUp;

    /**
     * Sets the fencing token of the node, or 0. Returns whether it has changed, so that a start in progress is
     * obsolete.
     */
    boolean setToken(long token) {
        if (isClosed || token == leaderToken) {
            return false;
        }
        leaderToken = token;
        failures = 0;
        return true;
    }

    long token() {
        return leaderToken;
    }

    /** Ends the leadership for good. */
    void close() {
        boolean unused = setToken(0);
        isClosed = true;
        failures = 0;
    }

    private Optional<Call> needed() {
        if (leaderToken > 0 && (begunToken == 0 || begunToken == leaderToken)) {
            return isStarted || leaderToken == resignedToken ? Optional.empty() : Optional.of(Call.START);
        }
        return leaderToken == UNKNOWN || ((isStopped || hasGivenUp) && !isStopOutdated)
                ? Optional.empty()
                : Optional.of(Call.STOP);
    }

    /** Returns the time until the next call; empty if none is needed. */
    Optional<Duration> delay(long nanos) {
        return needed().map(call -> failures == 0 || call != lastCall
                ? Duration.ZERO
                : Duration.ofNanos(Math.max(0, retryDelay().toNanos() - (nanos - failedNanos))));
    }

    /** Returns the call to make, when the {@link #delay} is zero. */
    Call begin() {
        Call call = needed().orElseThrow();
        failures = call == lastCall ? failures : 0;
        lastCall = call;
        isStarted = false;
        isStopped = false;
        isStopOutdated = false;
        if (call == Call.START) {
            begunToken = leaderToken;
        }
        return call;
    }

    /** Reports the end of the call, or that its time is over. */
    void returned(boolean isSuccess, long nanos) {
        failures = isSuccess ? 0 : failures + 1;
        failedNanos = nanos;
        if (lastCall == Call.START) {
            isStarted = isSuccess;
        } else {
            begunToken = 0;
            isStopped = isSuccess;
            hasGivenUp = isClosed && !isSuccess;
        }
    }

    /** Reports that the start continues, although its time is over. */
    void startAbandoned() {
        abandonedStarts++;
    }

    /** Reports that such a start has ended. It may have undone the stops in between. */
    void abandonedStartEnded() {
        abandonedStarts--;
        isStopOutdated = true;
    }

    /** Returns for how long the node should leave the leadership to others, if the start has failed too often. */
    Optional<Duration> resignation() {
        return lastCall == Call.START && begunToken == leaderToken && failures >= MAX_ATTEMPTS
                ? Optional.of(retryDelay())
                : Optional.empty();
    }

    /** Reports that the node is giving up its leadership. */
    void resigned() {
        resignedToken = leaderToken;
    }

    private Duration retryDelay() {
        Duration pause = INITIAL_RETRY_DELAY.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
        return pause.compareTo(MAX_RETRY_DELAY) < 0 ? pause : MAX_RETRY_DELAY;
    }

    /**
     * Returns whether the next leader should wait: the leadership is over, and no stop has returned since the last
     * start.
     */
    boolean isStopPending() {
        return leaderToken == 0 && begunToken != 0;
    }

    /** Returns whether no call will follow. */
    boolean isDone() {
        return isClosed && abandonedStarts == 0 && needed().isEmpty();
    }
}
