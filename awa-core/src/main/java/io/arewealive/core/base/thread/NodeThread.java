package io.arewealive.core.base.thread;

import java.util.concurrent.atomic.AtomicInteger;

/** A daemon thread that belongs to a node. Its log lines are written by that node's logger thread. */
final class NodeThread extends Thread {

    private final Threads owner;
    private volatile boolean isShuttingDown;
    private final AtomicInteger interruptions = new AtomicInteger();

    NodeThread(Threads owner, String name, Runnable work) {
        this(owner, name, work, true);
    }

    NodeThread(Threads owner, String name, Runnable work, boolean inheritsThreadLocals) {
        super(null, work, name, 0, inheritsThreadLocals);
        this.owner = owner;
        setDaemon(true);
    }

    Threads owner() {
        return owner;
    }

    @Override
    public void interrupt() {
        if (currentThread() != this) {
            interruptions.incrementAndGet();
        }
        super.interrupt();
    }

    int interruptions() {
        return interruptions.get();
    }

    void markAsShuttingDown() {
        isShuttingDown = true;
    }

    boolean isShuttingDown() {
        return isShuttingDown;
    }
}
