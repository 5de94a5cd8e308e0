package io.arewealive.failover;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of a scheduled job. A job is listed from its first registration until an operator
 * {@linkplain Jobs#forget deletes} it.
 *
 * @param name the name of the job
 * @param schedule a short description of its schedule
 * @param state its state
 * @param nodes the names of the nodes that have registered the job; incomplete if there are more than 20
 * @param next when the next run is due; in the past while no node can run it; empty if there is none, or if it is
 *     unknown
 * @param lastSuccess when the last successful run ended
 * @param problem what went wrong
 */
public record JobStatus(
        String name,
        String schedule,
        JobState state,
        List<String> nodes,
        Optional<Instant> next,
        Optional<Instant> lastSuccess,
        Optional<String> problem) {
    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<JobStatus> COLUMNS = new Columns<>(
            "Job",
            "A scheduled job.",
            List.of(
                    Column.text("name", "Name of the job.", JobStatus::name),
                    Column.text("schedule", "Schedule of the job.", JobStatus::schedule),
                    Column.word(
                            "state",
                            "State of the job: waiting, running, retrying, paused, unregistered, failed, lost, overdue,"
                                    + " hanging or unknown.",
                            JobStatus::state),
                    Column.texts("nodes", "Names of the nodes on which the job is registered.", JobStatus::nodes),
                    Column.maybeTime("next", "When the next run is scheduled.", JobStatus::next),
                    Column.maybeTime("lastSuccess", "When the last successful run finished.", JobStatus::lastSuccess),
                    Column.maybeText("problem", "Description of the job's problem.", JobStatus::problem)),
            row -> new JobStatus(
                    row.text("name"),
                    row.text("schedule"),
                    row.word("state", JobState.class),
                    row.texts("nodes"),
                    row.maybeTime("next"),
                    row.maybeTime("lastSuccess"),
                    row.maybeText("problem")));

    /** Copies the list. */
    public JobStatus {
        nodes = List.copyOf(nodes);
    }
}
