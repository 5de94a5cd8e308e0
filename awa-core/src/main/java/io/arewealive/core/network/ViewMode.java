package io.arewealive.core.network;

/** Whether the view of a channel is suspended, as in a cluster of more than twenty nodes. All protocols of the channel share it. Thread-safe. */
final class ViewMode {
    private volatile boolean isSuspended;

    boolean isSuspended() {
        return isSuspended;
    }

    /** Suspends or resumes the view, and returns whether that is a change. */
    synchronized boolean setSuspended(boolean suspended) {
        boolean changes = isSuspended != suspended;
        isSuspended = suspended;
        return changes;
    }
}
