package io.arewealive.core.runtime;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The known commit index of the log, from which the ids of new commands are derived. Thread-safe. */
final class KnownCommitIndex {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final CountDownLatch known = new CountDownLatch(1);
    private volatile long index;

    /** Updates the index; 0 while it is unknown. */
    void reached(long newIndex) {
        index = newIndex;
        if (newIndex > 0) {
            known.countDown();
        }
    }

    /** Releases waiting callers, because no further updates follow. */
    void close() {
        known.countDown();
    }

    /**
     * Returns the known commit index. If this node has not yet received the index from the other nodes, waits for up to
     * two seconds, and returns 0 if the index does not arrive.
     *
     * <p>The wait is needed because a node that has just started knows at best an outdated index. With an outdated
     * index, the first attempt of a command would look like a late retry.
     */
    long index() {
        try {
            boolean isKnown = known.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return isKnown ? index : 0; // fall back to 0, because an index that is too low is safe
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 0;
        }
    }
}
