package io.arewealive.status;

/** Receives the changes of the cluster's nodes; see {@link io.arewealive.Awa#addPeerListener}. */
@FunctionalInterface
public interface PeerListener {

    /** Handles a change. Called on the listener's own thread, for one event at a time. */
    void onEvent(PeerEvent event);
}
