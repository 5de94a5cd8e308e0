package io.arewealive.core.consensus.raft;

import java.util.UUID;

/**
 * The epoch of a cluster's log. A new epoch begins when a surviving node is recovered without a quorum. Logs of
 * different epochs are never compared or merged, so the voters of the previous epoch cannot outvote the survivor.
 *
 * @param number starts at 1; a higher number takes precedence
 * @param origin distinguishes epochs with the same number, which two survivors began without knowing of each other
 */
public record Epoch(long number, UUID origin) {

    /** The first epoch of every cluster. */
    public static final Epoch FIRST = new Epoch(1, new UUID(0, 0));

    /** Checks the number. */
    public Epoch {
        if (number < 1) {
            throw new IllegalArgumentException("an epoch must be at least 1, found " + number);
        }
    }

    /** Returns the next epoch. */
    public Epoch next(UUID newOrigin) {
        return new Epoch(number + 1, newOrigin);
    }

    /** Returns whether this epoch supersedes the other one. */
    public boolean isAfter(Epoch other) {
        return number > other.number;
    }

    /** Returns true if both epochs have the same number but different origins, and therefore different logs. */
    public boolean isRivalOf(Epoch other) {
        return number == other.number && !origin.equals(other.origin);
    }
}
