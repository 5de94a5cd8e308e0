package io.arewealive.core.base.thread;

/** A daemon thread that belongs to a node, which also writes its log lines. */
final class NodeThread extends Thread {

    private final Threads owner;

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
}
