package io.arewealive.kv;

/** Receives the changes of watched keys. Each change is delivered once, in order, on the listener's own thread. */
@FunctionalInterface
public interface KvListener {

    /** Called when a watched key was written or removed. */
    void changed(KvChange change);

    /**
     * Called when this listener has missed changes, because it was too slow or this node caught up from a snapshot.
     * Read the keys again; the next calls deliver the changes after {@code resumed}.
     *
     * <p>The default throws an exception, which the node reports in its log and status; the watch continues. A listener
     * that keeps a copy of the values must override this method.
     *
     * @param after the revision up to which all changes were delivered
     * @param resumed the revision after which the delivery continues
     */
    default void lost(long after, long resumed) {
        throw new IllegalStateException("a key-value listener missed the changes after revision " + after + " up to "
                + resumed + "; override KvListener.lost to read the keys again");
    }
}
