package io.arewealive.core.consensus.discovery;

import java.util.Optional;

/**
 * A conditional change of the discovery table.
 *
 * @param expectedRevision the revision that the row must have; {@link #ABSENT} if it must not exist
 * @param next the new row; empty to delete it
 */
public record RowChange(String key, long expectedRevision, Optional<DiscoveryRow> next) {
    /** The revision of a row that does not exist. */
    public static final long ABSENT = 0;

    /** Inserts or replaces a row. */
    public static RowChange put(long expectedRevision, DiscoveryRow next) {
        return new RowChange(next.key(), expectedRevision, Optional.of(next));
    }

    /** Deletes a row unless it has changed. */
    public static RowChange delete(DiscoveryRow row) {
        return new RowChange(row.key(), row.revision(), Optional.empty());
    }
}
