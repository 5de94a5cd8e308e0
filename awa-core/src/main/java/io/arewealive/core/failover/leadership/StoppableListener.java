package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.failover.LeadershipListener;
import java.util.Optional;

/** A listener that needs time to stop. All of them are notified by {@link #leadershipChanging} before {@link #changed} waits for any. */
public interface StoppableListener extends LeadershipListener {

    /**
     * Called when this node gains or loses the leadership; returns immediately. {@link #changed} follows, and after a loss returns only
     * when all work is stopped that must not run on two nodes.
     *
     * @param token the fencing token; 0 after a loss
     * @param holder the record of the leadership; empty after a loss
     */
    void leadershipChanging(long token, Optional<LeaderRecord> holder);

    /** Returns whether this listener does work for which the cluster needs a leader, as opposed to only reporting the leader. */
    default boolean isWork() {
        return true;
    }

    /** Returns the name of the hook that this listener serves; empty if it serves none. */
    default Optional<String> hook() {
        return Optional.empty();
    }
}
