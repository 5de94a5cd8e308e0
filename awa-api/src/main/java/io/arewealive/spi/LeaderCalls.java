package io.arewealive.spi;

import io.arewealive.part.Registration;
import java.util.Optional;

/**
 * Lets a framework run a call on the leader, so that the next leader waits for the call as it does for a leader task.
 * The {@link io.arewealive.failover.Leadership} objects of a node that the builder starts implement this interface.
 * Implementations are thread-safe.
 */
public interface LeaderCalls {

    /**
     * Begins a call if this node is the leader. The call is not interrupted if the leadership is lost.
     *
     * @return a registration that must be closed when the call has returned; empty if this node is not the leader
     */
    Optional<Registration> beginCall();
}
