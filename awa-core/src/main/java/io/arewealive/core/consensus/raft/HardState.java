package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Optional;

/**
 * The state that a voter must store durably.
 *
 * @param term the highest term it has seen
 * @param vote the candidate it voted for in that term
 */
public record HardState(long term, Optional<NodeId> vote) {

    /** The state before the first term. */
    public static final HardState INITIAL = new HardState(0, Optional.empty());
}
