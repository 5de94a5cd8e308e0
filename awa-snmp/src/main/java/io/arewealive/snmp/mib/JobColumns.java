package io.arewealive.snmp.mib;

import io.arewealive.failover.JobStatus;
import io.arewealive.internal.show.Column;
import io.arewealive.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/** Defines {@code awaJobTable}. */
final class JobColumns {
    private JobColumns() {}

    /** A job status, and the time at which it was observed. */
    record ObservedJob(JobStatus job, Instant time) {}

    static Table<ObservedJob> table() {
        return new Table<>(
                11,
                "awaJob",
                JobStatus.COLUMNS.description(),
                "The scheduled jobs, as observed by the reporting node. Unknown values have no instance.",
                "Number of the job: 31 bits of the CRC-32 of its name, identical on all agents and stable for that"
                        + " name.",
                List.of(
                        Leaf.of(2, "awaJobName", column("name")),
                        Leaf.of(3, "awaJobState", Description.JOB_STATE.words(), column("state")),
                        Leaf.of(4, "awaJobSchedule", column("schedule")),
                        Leaf.of(5, "awaJobNodes", column("nodes")),
                        Leaf.of(6, "awaJobNext", column("next")),
                        Leaf.of(7, "awaJobLastSuccess", column("lastSuccess")),
                        Leaf.of(
                                8,
                                "awaJobLastSuccessAge",
                                Syntax.GAUGE,
                                Column.maybeNumber(
                                        "age",
                                        "seconds",
                                        "Time since the last successful run ended.",
                                        JobColumns::age)),
                        Leaf.of(9, "awaJobProblem", column("problem"))),
                View::jobs);
    }

    static Rows<ObservedJob> rows(ClusterStatus status) {
        return Rows.named(
                status.jobs().stream()
                        .map(job -> new ObservedJob(job, status.takenAt()))
                        .toList(),
                row -> row.job().name());
    }

    private static OptionalLong age(ObservedJob row) {
        return row.job().lastSuccess().stream()
                .mapToLong(end -> Math.max(0, Duration.between(end, row.time()).toSeconds()))
                .findAny();
    }

    private static Column<ObservedJob> column(String name) {
        return JobStatus.COLUMNS.column(name).within(ObservedJob::job);
    }
}
