package io.arewealive.http.page;

import io.arewealive.failover.JobStatus;
import io.arewealive.failover.RunStatus;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.show.Words;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table of jobs, each with its last run, and the table of the recent runs of all jobs. */
record JobTables(ClusterStatus status) {

    /** Returns the tables that have rows. */
    List<Element> render() {
        List<Element> tables = new ArrayList<>();
        Map<String, ScheduleStatus> lastRuns = new HashMap<>();
        status.schedules().forEach(run -> lastRuns.put(run.name(), run));
        List<Cards.Row> jobs = status.jobs().stream()
                .map(job -> job(job, Optional.ofNullable(lastRuns.get(job.name()))))
                .toList();
        if (!jobs.isEmpty()) {
            tables.add(Cards.table("jobs", "Jobs", List.of("Name", "State", "Last run", "Next run"), jobs));
        }
        List<Cards.Row> runs = status.sections().of(Section.RUNS).stream()
                .sorted(Comparator.comparing(RunStatus::began).reversed())
                .map(JobTables::run)
                .toList();
        if (!runs.isEmpty()) {
            tables.add(Cards.tableInOrder(
                    "last-runs", "Last runs", List.of("Job", "Ran on", "Outcome", "Began"), runs, "earlier"));
        }
        return tables;
    }

    private static Cards.Row job(JobStatus job, Optional<ScheduleStatus> lastRun) {
        Tone tone = switch (job.state()) {
            case WAITING, RUNNING -> Tone.GOOD;
            case RETRYING, PAUSED, UNREGISTERED -> Tone.IDLE;
            case FAILED, LOST, OVERDUE, HANGING, UNKNOWN -> Tone.WARN;
        };
        return new Cards.Row(
                tone,
                List.of(
                        Cards.name(job.name(), job.schedule()),
                        Cards.cell(tone.mark(Words.of(job.state()))),
                        lastRun.map(run -> lastRun(job, run)).orElseGet(() -> Cards.cell("–")),
                        Cards.time(job.next())));
    }

    private static Element lastRun(JobStatus job, ScheduleStatus run) {
        Element cell = Cards.cell(mark(run.outcome()))
                .text(" on " + run.node())
                .add(new Element("small").add(Times.withDistance(run.began())));
        run.message().ifPresent(message -> cell.add(Cards.soft(message)));
        if (run.outcome() != RunState.DONE) {
            job.lastSuccess()
                    .ifPresent(time -> cell.add(Cards.soft("last success ").add(Times.withDistance(time))));
        }
        return cell;
    }

    private static Cards.Row run(RunStatus run) {
        Element outcome = Cards.cell(mark(run.outcome()));
        run.durationMillis()
                .ifPresent(millis -> outcome.add(Cards.soft("after " + Times.length(Duration.ofMillis(millis)))));
        return new Cards.Row(
                tone(run.outcome()),
                List.of(
                        Cards.name(run.job(), run.attempt() == 1 ? "" : "attempt " + run.attempt()),
                        Cards.cell(run.node()),
                        outcome,
                        Cards.time(Optional.of(run.began()))));
    }

    private static Element mark(RunState outcome) {
        return tone(outcome).mark(Words.of(outcome));
    }

    private static Tone tone(RunState outcome) {
        return switch (outcome) {
            case RUNNING, DONE -> Tone.GOOD;
            case FAILED, UNKNOWN -> Tone.WARN;
        };
    }
}
