package io.arewealive.core.alerts.rules;

import java.time.Instant;
import java.util.Optional;

/** The numbered entries from which one receiver is informed, as they are now. */
public interface Backlog {

    /** Returns the position of a receiver that lacks nothing. */
    Position end();

    /** Returns the position of a new receiver. */
    Position initial();

    /** Returns whether a receiver at this position lacks something, or should have another position. */
    boolean isPending(Position from);

    /**
     * Returns what a receiver at this position gets next; empty if it has asked for none of the later entries.
     *
     * @param allowance how many messages may be sent now; at least 1
     * @param waitsSince since when this node has found it pending
     */
    Optional<Delivery.Step> next(Position from, long allowance, Instant waitsSince, Instant now);
}
