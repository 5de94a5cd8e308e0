package io.arewealive.core.alerts.rules;

import java.time.Instant;
import java.util.Optional;

/** A snapshot of the numbered entries, either alert transitions or events, that are delivered to one receiver. */
public interface Backlog {

    /** Returns the position of a receiver that is fully up to date. */
    Position end();

    /** Returns the position of a new receiver. */
    Position initial();

    /** Returns true if a receiver at this position has undelivered entries, or if its position needs to be updated. */
    boolean isPending(Position from);

    /**
     * Returns the next notice for a receiver at this position; empty if the receiver wants none of the later entries.
     *
     * @param allowance how many messages may be sent now; at least 1
     * @param waitsSince when this node first found entries pending for the receiver
     */
    Optional<Delivery.Step> next(Position from, long allowance, Instant waitsSince, Instant now);
}
