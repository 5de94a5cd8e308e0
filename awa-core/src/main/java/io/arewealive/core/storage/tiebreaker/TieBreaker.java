package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.consensus.step.TieBreakerRecord;
import java.util.Optional;
import java.util.UUID;

/**
 * Stores the tie-breaker record of a two-node cluster at a location outside the cluster, one record for each cluster.
 *
 * <p>All methods may block, and may throw any exception if the location is unreachable or does not respond; the outcome
 * of a write is then unknown. Called by one thread at a time.
 */
public interface TieBreaker extends AutoCloseable {

    /**
     * The result of reading a tie-breaker.
     *
     * @param record the current record; empty if there is none
     * @param mark a random number that was generated on first use of the location; two nodes that read the same mark
     *     use the same tie-breaker
     */
    record Reading(Optional<TieBreakerRecord> record, long mark) {}

    /**
     * Reads the record, and the random number that identifies this tie-breaker ({@link Reading#mark}). Creates that
     * number if the location has never been used.
     */
    Reading read(UUID clusterId) throws Exception;

    /**
     * Stores {@code next} if the current record has the preceding number (compare-and-set).
     *
     * @return false if the current record has another number; nothing has changed in that case
     */
    boolean write(UUID clusterId, TieBreakerRecord next) throws Exception;

    @Override
    void close();

    /**
     * Returns a random number that identifies a new tie-breaker; see {@link Reading#mark}. The number is greater than
     * 1, because {@code TieBreakerPlace} uses 0 for "not configured" and 1 for "unreachable".
     */
    static long newMark() {
        return UUID.randomUUID().getLeastSignificantBits() >>> 2 | 2;
    }
}
