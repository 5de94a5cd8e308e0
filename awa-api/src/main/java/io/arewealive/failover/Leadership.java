package io.arewealive.failover;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * This node's candidacy for a leadership, which at most one node of the cluster holds. Thread-safe.
 *
 * <p>Two nodes never consider themselves the leader at the same time, unless an operator revokes the lease or a clock stands still:
 * {@link #isLeader} measures the lease on this node's own clock, from the moment its renewal was requested, and returns false before
 * another node can acquire the leadership. However, a process that is suspended just before an action may still execute that action when it
 * resumes. Where this would do harm, pass the {@link #token} to the resource and let it reject tokens lower than the highest it has seen.
 * The page "Guarantees" of the manual lists all exceptions.
 */
public interface Leadership extends AutoCloseable {

    /** The default of {@link #setStopTimeout}. */
    Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(10);

    /** Returns the name of the leadership. */
    String name();

    /** Returns whether this node is the leader now. The call is cheap; repeat it before each step that only the leader may execute. */
    default boolean isLeader() {
        return token().isPresent();
    }

    /** Returns the fencing token if this node is the leader now. It is greater than that of every previous leader. */
    OptionalLong token();

    /**
     * Waits until this node is the leader.
     *
     * @return false if that did not happen within the timeout, or if this candidacy is closed
     * @throws InterruptedException if the thread was interrupted while waiting
     */
    default boolean awaitLeadership(Duration timeout) throws InterruptedException {
        return Polling.until(this::isLeader, Boolean::booleanValue, timeout);
    }

    /** Adds a listener. It is notified of the current state and then of every change. */
    void addListener(LeadershipListener listener);

    /** Removes a listener. A notification that is already being delivered may still reach it. */
    void removeListener(LeadershipListener listener);

    /**
     * Runs a task whenever this node is the leader, on a thread of its own that is interrupted when the leadership is lost.
     *
     * <p>A task that returns is run again the next time this node becomes the leader. If the task throws, or returns with its interrupt status set
     * while this node is still the leader, another node takes over, if there
     * is one. The task must not close the node, because {@code close} would wait for the task; use another thread for that.
     */
    void whileLeader(LeaderTask task);

    /**
     * Sets how long the next leader waits for the tasks and listeners of this node after {@link #resign} or {@link #close}. Once this was called,
     * {@link io.arewealive.Awa#close} waits as long for them. A move that AWA chooses, as for a balancing group, waits without a limit.
     *
     * @param time up to 24 h
     * @throws IllegalArgumentException if the time is out of range
     */
    default void setStopTimeout(Duration time) {
        if (time.isNegative() || time.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "a leadership's stop timeout of " + time.toSeconds() + " s must lie between 0 and 24 h");
        }
    }

    /** Hands the leadership over to another candidate, if this node is the leader and there is one. Returns immediately. */
    void resign();

    /**
     * Withdraws this node's candidacy: notifies listeners, interrupts running tasks and lets another node take over. Returns immediately.
     * Idempotent.
     */
    @Override
    void close();
}
