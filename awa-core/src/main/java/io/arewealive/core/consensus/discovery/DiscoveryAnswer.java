package io.arewealive.core.consensus.discovery;

import io.arewealive.status.Problem;
import java.util.List;

/** The outcome of a request to the discovery table. */
public sealed interface DiscoveryAnswer {
    /**
     * The database has answered.
     *
     * @param applied whether all changes were made; otherwise none was
     * @param rows the rows of the cluster, read afterwards
     */
    record Listed(boolean applied, List<DiscoveryRow> rows) implements DiscoveryAnswer {
        /** Copies the list. */
        public Listed {
            rows = List.copyOf(rows);
        }
    }

    /** The outcome is unknown: the changes may have been made, or may still be made later. */
    record Failed(String reason) implements DiscoveryAnswer {}

    /** The request failed because the table is not safe to use in its current state. Otherwise like {@link Failed}. */
    record Unsafe(Problem problem) implements DiscoveryAnswer {}
}
