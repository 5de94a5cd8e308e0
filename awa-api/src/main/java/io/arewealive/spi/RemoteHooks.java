package io.arewealive.spi;

import io.arewealive.failover.DriverStatus;
import io.arewealive.failover.Failover;
import java.time.Duration;

/**
 * Lets a management interface serve hooks that run in another process. The {@link Failover} object of a node that the builder starts
 * implements this interface. Implementations are thread-safe.
 */
public interface RemoteHooks {

    /**
     * Reports to a remote hook whether this node is the leader, and for how long that is guaranteed. The hook calls this method repeatedly.
     *
     * <p>If this process exits or hangs, other nodes wait until its lease has expired, and then for the time that the hook may take to
     * stop. If this node is already the leader when the first remote hook calls, it gives up the leadership and acquires it again, so that
     * this rule applies.
     *
     * @param status the status of the hook: its name, leadership, state and token
     * @param stop how long the hook may take to stop; 1 s to 1 h
     * @param wait how long to wait for a leader change
     * @throws IllegalArgumentException if this node has a local hook with this name, if it already has 64 remote hooks, or if the
     *     leadership belongs to a package
     */
    Attendance pollRemoteHook(DriverStatus status, Duration stop, Duration wait) throws InterruptedException;

    /** Unregisters a remote hook that has stopped everything it had started. */
    void removeRemoteHook(String name);
}
