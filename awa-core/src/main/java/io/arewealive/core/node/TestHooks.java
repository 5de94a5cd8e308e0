package io.arewealive.core.node;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.failover.NodeFailover;
import io.arewealive.core.network.JGroupsChannel;
import io.arewealive.core.runtime.NodeLoop;
import io.arewealive.node.NodeId;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Lets the JUnit extension inject faults into one node, which receives this object through {@code AwaBuilder.resource}.
 * Not part of the public API. Thread-safe.
 */
public final class TestHooks {

    private final Predicate<NodeId> isReachable;
    private volatile Predicate<Thread> isOwnThread = thread -> false;
    private volatile Runnable crash = () -> {};
    private volatile Consumer<Runnable> evaluation = Runnable::run;

    /**
     * Creates the hooks for one node.
     *
     * @param isReachable tests whether messages from a sender are delivered; called for each message
     */
    public TestHooks(Predicate<NodeId> isReachable) {
        this.isReachable = isReachable;
    }

    /**
     * Stops the state machine and closes the connections, without a graceful leave. The node must still be closed
     * afterwards.
     */
    public void crash() {
        crash.run();
    }

    /** See {@link NodeFailover#evaluateAfter}. */
    public void evaluateAfter(Runnable action) {
        evaluation.accept(action);
    }

    /** Returns whether a thread belongs to the node. */
    public boolean owns(Thread thread) {
        return isOwnThread.test(thread);
    }

    void attach(Threads threads, JGroupsChannel channel) {
        isOwnThread = threads::owns;
        channel.acceptOnly(isReachable);
    }

    void attach(NodeLoop loop, Consumer<Throwable> loopFailed, NodeFailover failover) {
        evaluation = failover::evaluateAfter;
        crash = () -> {
            loop.close();
            loopFailed.accept(new IllegalStateException("a test has killed this node"));
            failover.abandon();
        };
    }
}
