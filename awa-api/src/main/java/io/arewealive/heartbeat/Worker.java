package io.arewealive.heartbeat;

import java.util.List;

/** Handles changes of services and instances; see {@link Monitoring#addChangeHandler}. */
@FunctionalInterface
public interface Worker {

    /**
     * Handles a batch of changes, oldest first. No worker of the same name runs at the same time on any node. The
     * thread is interrupted when another node becomes responsible.
     *
     * @param changes 1 to 100 changes. They are delivered again if this call fails, or if the node ends before the
     *     delivery is recorded; use {@link ServiceChange#number} to recognize duplicates
     * @throws Exception if the call failed; the status shows the message, and the same changes are delivered again
     */
    void work(List<ServiceChange> changes) throws Exception;
}
