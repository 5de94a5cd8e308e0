package io.arewealive.core.runtime;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.consensus.step.NodeSnapshot;
import java.time.Duration;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Lets the first calls of an application wait, within their timeouts, until its node has joined the cluster. Later,
 * calls without a quorum fail at once. Thread-safe.
 */
public final class StartupWait {

    /**
     * The maximum time for which calls wait after startup. This time is enough for a cluster to form again after all
     * its instances were lost. If a node needs longer, the node has a problem, and its callers should learn about that.
     */
    private static final Duration LIMIT = Duration.ofSeconds(30);

    /**
     * The maximum time after startup for which {@link #awaitFirstJoin} waits. It is longer than {@link #LIMIT}, because
     * that method is called for work that runs only once, at startup. If the wait is too short, that work is never
     * done. The limit also covers the longer discovery timeout of nodes with a long lease.
     */
    private static final Duration JOIN_LIMIT = Duration.ofSeconds(45);

    /** A normal join takes less time than this. Only a longer wait is worth a log line. */
    private static final Duration USUAL_JOIN = Duration.ofSeconds(3);

    private static final int MAX_EARLY_IDS = 1_000;
    private static final Duration MIN_LEFT = Duration.ofMillis(1);

    private final CountDownLatch ended = new CountDownLatch(1);
    private final CountDownLatch joinWaitEnded = new CountDownLatch(1);
    private final Set<CommandId> earlyIds = Collections.synchronizedSet(BoundedMap.set(MAX_EARLY_IDS));
    private final LongSupplier nanos;
    private final long limitNanos;
    private final long joinLimitNanos;
    private volatile boolean hasJoined;

    /** Creates the wait for a node that is starting. The limits count from now. */
    public StartupWait(LongSupplier nanos) {
        this.nanos = nanos;
        this.limitNanos = nanos.getAsLong() + LIMIT.toNanos();
        this.joinLimitNanos = nanos.getAsLong() + JOIN_LIMIT.toNanos();
    }

    /** Returns an instance with which no call waits. */
    public static StartupWait none() {
        var none = new StartupWait(() -> 0);
        none.end();
        return none;
    }

    /**
     * Releases the waiting calls once a snapshot shows that the node has joined or was refused. Called with every
     * snapshot of the node.
     */
    public void published(NodeSnapshot snapshot) {
        if (snapshot.joined() && snapshot.status().quorum()) {
            hasJoined = true;
        }
        if (hasJoined || snapshot.refusal().isPresent()) {
            end();
        }
    }

    void end() {
        ended.countDown();
        endJoinWait();
    }

    /** Makes {@link #awaitFirstJoin} return. Calls in {@link #await} continue to wait within their timeouts. */
    public void endJoinWait() {
        joinWaitEnded.countDown();
    }

    /** Remembers a command id that was created during startup, before the commit index was known. */
    void addEarlyId(CommandId id) {
        if (isStarting()) {
            earlyIds.add(id);
        }
    }

    /**
     * Returns true if the caller may retry a command with a new id. All of these conditions must hold:
     *
     * <ul>
     *   <li>The id was created before this node knew the commit index.
     *   <li>This is the first use of the id.
     *   <li>The startup limit has not passed.
     * </ul>
     *
     * <p>The retry is needed because such an id contains the log index 0, which makes the command look very old. A
     * long-running cluster mistakes the command for a late retry whose outcome the cluster has forgotten.
     */
    public boolean takeEarlyId(CommandId id) {
        return id.logIndex().orElse(1) == 0 && earlyIds.remove(id) && nanos.getAsLong() - limitNanos < 0;
    }

    /** Returns true while calls still wait for the node to join. */
    public boolean isStarting() {
        return ended.getCount() > 0 && nanos.getAsLong() - limitNanos < 0;
    }

    /**
     * Waits for the first join, until the join limit has passed or the thread is interrupted.
     *
     * @param onDelay called if the wait takes longer than usual
     */
    public void awaitFirstJoin(Runnable onDelay) {
        if (joinLimitNanos - nanos.getAsLong() > USUAL_JOIN.toNanos()
                && timesOut(joinWaitEnded, USUAL_JOIN.toNanos())) {
            onDelay.run();
        }
        timesOut(joinWaitEnded, joinLimitNanos - nanos.getAsLong());
    }

    /** Returns whether the join limit has passed, and the node has still never joined. */
    public boolean isJoinOverdue() {
        return !hasJoined && nanos.getAsLong() - joinLimitNanos >= 0;
    }

    /**
     * Waits until the node has joined, the timeout or the startup limit has passed, or the thread is interrupted.
     * Returns the remaining timeout, but at least a millisecond.
     */
    public Duration await(Duration timeout) {
        if (!isStarting()) {
            return timeout;
        }
        long fromNanos = nanos.getAsLong();
        timesOut(ended, Math.min(TimeUnit.NANOSECONDS.convert(timeout), limitNanos - fromNanos));
        Duration left = timeout.minusNanos(nanos.getAsLong() - fromNanos);
        return left.compareTo(MIN_LEFT) < 0 ? MIN_LEFT : left;
    }

    private static boolean timesOut(CountDownLatch latch, long timeoutNanos) {
        try {
            return !latch.await(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
