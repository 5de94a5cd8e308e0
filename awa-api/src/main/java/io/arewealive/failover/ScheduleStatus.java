package io.arewealive.failover;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.Optional;

/**
 * The last run of a scheduled job.
 *
 * @param name the name of the job
 * @param schedule a short description of its schedule
 * @param due when the run was due
 * @param node the name of the node that ran it
 * @param outcome whether the run is in progress, has succeeded or has failed
 * @param began when the run started, by that node's clock
 * @param ended when the run ended, by that node's clock
 * @param message what went wrong
 * @param next see {@link JobStatus#next}
 */
public record ScheduleStatus(
        String name,
        String schedule,
        Instant due,
        String node,
        RunState outcome,
        Instant began,
        Optional<Instant> ended,
        Optional<String> message,
        Optional<Instant> next) {

    /** Returns a copy with this time for the next scheduled run. */
    public ScheduleStatus withNext(Optional<Instant> time) {
        return new ScheduleStatus(name, schedule, due, node, outcome, began, ended, message, time);
    }

    /** Returns whether the run needs no attention: it is in progress or has succeeded. */
    public boolean isHealthy() {
        return outcome == RunState.RUNNING || outcome == RunState.DONE;
    }

    /** Returns a copy whose outcome is {@link RunState#UNKNOWN}. */
    public ScheduleStatus lost() {
        return new ScheduleStatus(name, schedule, due, node, RunState.UNKNOWN, began, ended, message, next);
    }

    /** The state of a run. */
    public enum RunState {
        /** In progress. */
        RUNNING,
        /** Completed successfully. */
        DONE,
        /** The job threw an exception or was interrupted. */
        FAILED,
        /** The node exited or was lost before it reported the outcome. */
        UNKNOWN
    }

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<ScheduleStatus> COLUMNS = new Columns<>(
            "Schedule",
            "The last run of a scheduled job. Each scheduled run executes once in the cluster.",
            java.util.List.of(
                    Column.text("name", "Name of the job.", ScheduleStatus::name),
                    Column.text("schedule", "Schedule of the job.", ScheduleStatus::schedule),
                    Column.time("due", "Scheduled time of the run.", ScheduleStatus::due),
                    Column.text("node", "Name of the node that ran the job.", ScheduleStatus::node),
                    Column.word(
                            "outcome",
                            "Outcome of the run: running, done, failed or unknown.",
                            ScheduleStatus::outcome),
                    Column.time(
                            "began",
                            "When the run started, by the clock of the node that ran it.",
                            ScheduleStatus::began),
                    Column.maybeTime(
                            "ended",
                            "When the run finished, by the clock of the node that ran it.",
                            ScheduleStatus::ended),
                    Column.maybeText("message", "What went wrong.", ScheduleStatus::message),
                    Column.maybeTime(
                            "next",
                            "When the next run is scheduled. This time is in the past while no node can"
                                    + " run the job.",
                            ScheduleStatus::next)),
            row -> new ScheduleStatus(
                    row.text("name"),
                    row.text("schedule"),
                    row.time("due"),
                    row.text("node"),
                    row.word("outcome", RunState.class),
                    row.time("began"),
                    row.maybeTime("ended"),
                    row.maybeText("message"),
                    row.maybeTime("next")));
}
