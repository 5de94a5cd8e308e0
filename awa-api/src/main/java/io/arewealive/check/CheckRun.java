package io.arewealive.check;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;

/**
 * The progress of a check run.
 *
 * @param id the id of the run
 * @param waiting the names of the nodes that have not responded yet
 * @param results the results so far, in order of arrival
 */
public record CheckRun(String id, List<String> waiting, List<CheckResult> results) {

    /**
     * The columns of this record except the results.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<CheckRun> COLUMNS = new Columns<>(
            "CheckRun",
            "The progress of a check run.",
            List.of(
                    Column.text("id", "Id of the run.", CheckRun::id),
                    Column.texts("waiting", "Names of the nodes that have not responded yet.", CheckRun::waiting)),
            row -> new CheckRun(row.text("id"), row.texts("waiting"), List.of()));

    /** Copies the lists. */
    public CheckRun {
        waiting = List.copyOf(waiting);
        results = List.copyOf(results);
    }

    /** Returns whether the run is complete, so that no further results will arrive. */
    public boolean isComplete() {
        return waiting.isEmpty();
    }
}
