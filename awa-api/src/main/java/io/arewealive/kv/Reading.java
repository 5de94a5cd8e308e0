package io.arewealive.kv;

import io.arewealive.internal.show.FailureText;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of a read: {@link Found}, {@link NoQuorum} or {@link NoLeader}. Call {@link #orElseThrow} to get the
 * value.
 *
 * @param <T> the type of the value
 */
public sealed interface Reading<T> {

    /**
     * Returns the value if the read succeeded, and throws otherwise.
     *
     * @throws ReadException if the read failed; a missing key is not a failure
     */
    default T orElseThrow() {
        if (this instanceof NoQuorum<T> failure) {
            throw new ReadException(FailureText.withCause("no quorum", ", nothing was read", failure.message()));
        }
        if (this instanceof NoLeader<T> failure) {
            throw new ReadException(FailureText.withCause("no leader", " yet, try again", failure.message()));
        }
        return ((Found<T>) this).value();
    }

    /**
     * A successful read.
     *
     * @param value the value
     * @param revision the revision of the store at which it was read
     * @param consistency {@link Consistency#LOCAL} marks a value that no quorum has confirmed
     * @param age how long ago this node was last known to be up to date, zero for a linearizable read; empty if it has
     *     not been up to date since startup
     */
    record Found<T>(T value, long revision, Consistency consistency, Optional<Duration> age) implements Reading<T> {}

    /**
     * A linearizable read failed because there is no quorum.
     *
     * @param message what is missing
     */
    record NoQuorum<T>(String message) implements Reading<T> {}

    /**
     * A linearizable read found no leader within the timeout, or this node is overloaded, closed or has failed.
     *
     * @param message the cause, and whether to try again or to use another node
     */
    record NoLeader<T>(String message) implements Reading<T> {}
}
