package io.arewealive.failover;

import java.time.Duration;

/**
 * Callbacks that run when this node gains or loses a leadership. Each call runs on a thread of its own. Calls overlap only if one
 * exceeds its {@link #timeout} and ignores its interruption.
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
 */
public interface Driver {

    /**
     * Called when this node has become the leader.
     *
     * <p>If the call throws, it is retried twice, each time after a pause; after that another node takes over, if there is one. The thread
     * is interrupted when the call exceeds {@link #timeout} and when this node loses the leadership.
     *
     * @throws Exception if the call failed; the status shows the message
     */
    void start(Takeover takeover) throws Exception;

    /**
     * Called when this node has lost the leadership, and when the driver is added while this node is not the leader. It follows every
     * {@link #start} that began, also one that failed or was interrupted.
     *
     * <p>After a handover, no other node becomes the leader before this call has returned or {@link #timeout} has passed. After a loss,
     * only a tenth of {@code awa.lease} remains. If the call throws, it is retried after a pause until it succeeds or this node becomes the
     * leader again; the next leader does not wait for that.
     *
     * @param takeover the leadership that this node held; its token is 0 if this node has not been the leader since the driver was added
     * @throws Exception if the call failed; the status shows the message
     */
    void stop(Takeover takeover) throws Exception;

    /**
     * Returns whether this driver only reports the leader to another system and does nothing that the leader depends on.
     *
     * <p>The node then does not wait for {@link #stop}, and does not hand the leadership over when a call fails: the call is retried until
     * it succeeds or the leadership changes again. The default is false.
     */
    default boolean isNotification() {
        return onlyTells();
    }

    /** @deprecated Use {@link #isNotification()}. */
    @Deprecated
    default boolean onlyTells() {
        return false;
    }

    /** Returns the time limit for each call; 1 s to 1 h. */
    default Duration timeout() {
        return Duration.ofSeconds(10);
    }
}
