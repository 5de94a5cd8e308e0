package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.LeadershipListener;
import java.util.Optional;

/**
 * A listener that needs time to stop. All such listeners receive {@link #leadershipChanging} before {@link #changed}
 * waits for any of them.
 */
public interface StoppableListener extends LeadershipListener {

    /**
     * Called when this node gains or loses the leadership; must return immediately. {@link #changed} is called
     * afterwards. After a loss, {@code changed} must return only when all work that must not run on two nodes has
     * stopped.
     *
     * @param token the fencing token; 0 after a loss
     * @param holder the holder record of the leadership; empty after a loss
     */
    void leadershipChanging(long token, Optional<LeaderRecord> holder);

    /**
     * Returns whether this listener does work for which the cluster needs a leader, as opposed to only reporting the
     * leader.
     */
    default boolean isWork() {
        return true;
    }

    /** Returns the name of the hook that this listener serves; empty if it serves none. */
    default Optional<String> hook() {
        return Optional.empty();
    }
}
