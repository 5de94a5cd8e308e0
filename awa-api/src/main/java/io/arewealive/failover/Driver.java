package io.arewealive.failover;

import java.time.Duration;

/**
 * The methods of a {@link Hook}: callbacks that run when this node gains or loses a leadership. "Driver" is another name for a hook.
 *
 * <pre>{@code
 * awa.failover().addHook("proxy", "master", new Hook() {
 *     public void start(Takeover takeover) throws Exception {
 *         proxy.sendTo(takeover.node());
 *     }
 *
 *     public void stop(Takeover takeover) {}
 * });
 * }</pre>
 *
 * <p>Each call runs on its own thread. Calls overlap only if a call exceeds its {@link #timeout} and ignores the interrupt.
 */
public interface Driver {

    /**
     * Called when this node has become the leader.
     *
     * <p>If the call throws, it is retried twice, each time after a delay. If it still fails, another node takes over,
     * if there is one. The thread is interrupted when the call exceeds {@link #timeout} or this node loses the
     * leadership.
     *
     * @throws Exception if the call failed; the status shows the message
     */
    void start(Takeover takeover) throws Exception;

    /**
     * Called when this node has lost the leadership, and when the hook is added on a node that is not the leader. Every
     * {@link #start} is followed by a {@code stop}, even if the start failed or was interrupted.
     *
     * <p>In a planned handover, no other node becomes the leader until this call has returned or {@link #timeout} has
     * elapsed. After an unplanned loss of the leadership, this call has only a tenth of {@code awa.lease}.
     *
     * <p>If the call throws, it is retried after a delay until it succeeds or this node becomes the leader again. The
     * next leader does not wait for these retries.
     *
     * @param takeover the leadership that this node held; its token is 0 if this node has not been the leader since the
     *     driver was added
     * @throws Exception if the call failed; the status shows the message
     */
    void stop(Takeover takeover) throws Exception;

    /**
     * Returns whether this driver only reports the leader to another system and does nothing that the leader depends
     * on.
     *
     * <p>The node then does not wait for {@link #stop}, and does not hand the leadership over when a call fails: the
     * call is retried until it succeeds or the leadership changes again. The default is false.
     */
    default boolean isNotification() {
        return false;
    }

    /** Returns the time limit for each call; 1 s to 1 h. */
    default Duration timeout() {
        return Duration.ofSeconds(10);
    }
}
