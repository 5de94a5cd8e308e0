package io.arewealive.jmx;

/**
 * A subscription to an event stream of a server. Delivers each event once, in the order of the event numbers. After a
 * lost connection it continues with the next event, on the same server or another one.
 */
public interface EventFollower extends AutoCloseable {

    /**
     * Returns the number of the last delivered event. Pass it to {@link RemoteAwa#follow} to continue from there later.
     */
    long number();

    /** Cancels the subscription. A listener call in progress is not interrupted. Idempotent. */
    @Override
    void close();
}
