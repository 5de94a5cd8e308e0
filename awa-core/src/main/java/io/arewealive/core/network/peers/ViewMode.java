package io.arewealive.core.network.peers;

/**
 * Holds whether the JGroups view of a channel is suspended, as it is in a cluster of more than twenty nodes. All
 * protocols of the channel share this object. Thread-safe.
 */
public final class ViewMode {
    private volatile boolean isSuspended;

    public boolean isSuspended() {
        return isSuspended;
    }

    /** Suspends or resumes the view. Returns true if the mode has changed. */
    public synchronized boolean setSuspended(boolean suspended) {
        boolean changes = isSuspended != suspended;
        isSuspended = suspended;
        return changes;
    }
}
