package io.arewealive.core.network.peers;

/** Whether the view of a channel is suspended, as in a cluster of more than twenty nodes. All protocols of the channel share it. Thread-safe. */
public final class ViewMode {
    private volatile boolean isSuspended;

    public boolean isSuspended() {
        return isSuspended;
    }

    /** Suspends or resumes the view, and returns whether that is a change. */
    public synchronized boolean setSuspended(boolean suspended) {
        boolean changes = isSuspended != suspended;
        isSuspended = suspended;
        return changes;
    }
}
