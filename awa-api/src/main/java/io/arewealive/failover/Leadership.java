package io.arewealive.failover;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * This node's candidacy in a leader election. A leadership has a name, and at most one node in the cluster holds it at a time.
 *
 * <pre>{@code
 * Leadership leadership = awa.leadership("import");
 * leadership.whileLeader(token -> {
 *     while (true) {
 *         importMessage(inbox.take(), token); // take() throws when the thread is interrupted
 *     }
 * });
 * }</pre>
 *
 * <p>Two nodes never consider themselves the leader at the same time (split brain), unless an operator revokes the lease or a clock stands
 * still. {@link #isLeader} measures the lease on this node's own clock, starting when the renewal was requested, and returns false before
 * another node can acquire the leadership.
 *
 * <p>However, a process that is suspended just before an action, for example by a long garbage collection, may still perform that action
 * when it resumes. If that would do harm, pass the {@linkplain #token fencing token} to the resource, and let the resource reject any token
 * lower than the highest it has seen. The "Guarantees" page of the manual lists all exceptions.
 *
 * <p>Implementations are thread-safe.
 */
public interface Leadership extends AutoCloseable {

    /**
     * The default of {@link #setStopTimeout} for a leadership that has only hooks. The wait for tasks and listeners has
     * no default limit.
     */
    Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(10);

    /** Returns the name of the leadership. */
    String name();

    /**
     * Returns whether this node is the leader now. The call is cheap; repeat it before each step that only the leader
     * may execute.
     */
    default boolean isLeader() {
        return token().isPresent();
    }

    /**
     * Returns the fencing token, or empty if this node is not the leader. The token is greater than every previous
     * leader's token.
     */
    OptionalLong token();

    /**
     * Waits until this node is the leader.
     *
     * @return false if this node did not become the leader within the timeout, or if this candidacy is closed
     * @throws InterruptedException if the thread was interrupted while waiting
     */
    boolean awaitLeadership(Duration timeout) throws InterruptedException;

    /** Adds a listener. It is notified of the current state and then of every change. */
    void addListener(LeadershipListener listener);

    /** Removes a listener. A notification that is already being delivered may still reach it. */
    void removeListener(LeadershipListener listener);

    /**
     * Runs a task whenever this node is the leader. The task has its own thread, which is interrupted when the
     * leadership is lost.
     *
     * <p>A task that returns normally runs again the next time this node becomes the leader. A task has failed if it
     * throws, or if it returns with its interrupt status set, while this node is still the leader. Another candidate
     * then takes over, if there is one.
     *
     * <p>The task must not close the node, because {@code close} would wait for the task. Close the node from another
     * thread instead.
     */
    void whileLeader(LeaderTask task);

    /**
     * Limits how long the next leader waits for this node's tasks and listeners to return after {@link #resign},
     * {@link #close} or a missed lease renewal. A task that takes longer can run at the same time as its successor. By
     * default, this node renews its lease until they have returned or the node is closed.
     *
     * <p>If you set a stop timeout, {@link io.arewealive.Awa#close} also waits up to that long for the tasks and
     * listeners.
     *
     * <p>The timeout does not apply to a handover that AWA initiates, for example to balance a group. Such a handover
     * waits indefinitely.
     *
     * @param time up to 24 h
     * @throws IllegalArgumentException if the time is out of range
     */
    void setStopTimeout(Duration time);

    /** Hands the leadership over, if this node is the leader and there is another candidate. Returns immediately. */
    void resign();

    /**
     * Withdraws this node's candidacy: notifies listeners, interrupts running tasks and lets another node take over.
     * Returns immediately. Idempotent.
     */
    @Override
    void close();
}
