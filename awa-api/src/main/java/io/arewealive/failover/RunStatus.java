package io.arewealive.failover;

import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One attempt to run a job.
 *
 * @param job the name of the job
 * @param due when the run was due
 * @param attempt the number of the attempt, from 1
 * @param node the name of the node that ran it
 * @param outcome whether it is in progress, has succeeded or has failed
 * @param began when it started
 * @param durationMillis how long it took; empty while it runs, or if its outcome is unknown
 * @param message what went wrong; shortened for all but the last run
 */
public record RunStatus(
        String job,
        Instant due,
        int attempt,
        String node,
        RunState outcome,
        Instant began,
        OptionalLong durationMillis,
        Optional<String> message) {
    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<RunStatus> COLUMNS = new Columns<>(
            "Run",
            "One attempt to run a job.",
            List.of(
                    Column.text("job", "Name of the job.", RunStatus::job),
                    Column.time("due", "Scheduled time of the run.", RunStatus::due),
                    Column.integer("attempt", "attempts", "Number of the attempt, starting at 1.", RunStatus::attempt),
                    Column.text("node", "Name of the node that ran the job.", RunStatus::node),
                    Column.word("outcome", "Outcome of the run: running, done, failed or unknown.", RunStatus::outcome),
                    Column.time("began", "When the run started.", RunStatus::began),
                    Column.maybeNumber(
                            "durationMillis", "milliseconds", "How long the run took.", RunStatus::durationMillis),
                    Column.maybeText("message", "What went wrong.", RunStatus::message)),
            row -> new RunStatus(
                    row.text("job"),
                    row.time("due"),
                    row.integer("attempt"),
                    row.text("node"),
                    row.word("outcome", RunState.class),
                    row.time("began"),
                    row.maybeNumber("durationMillis"),
                    row.maybeText("message")));
}
