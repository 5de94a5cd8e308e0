package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.event.EventType;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobState;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.show.Words;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The events of jobs. They have no type of their own, because nodes and clients of earlier versions reject unknown types. */
public final class JobEvents {
    private JobEvents() {}

    /** Returns the subject of the events and problems of a job. */
    public static String subject(String job) {
        return "schedule " + job;
    }

    /** A run that has ended, as it is to be stored, and its event. */
    public record End(ScheduledRun run, Optional<ClusterEventDraft> event) {

        /** The event keeps the whole message. */
        End within(RecordSpace space) {
            return new End(space.fit(run), event);
        }
    }

    /** Describes the end of a run. A job that keeps failing has one alert an hour, and a success is an event only after an alert. */
    static End ofEnd(JobEntry entry, ScheduledRun run) {
        Optional<Instant> alerted = entry.run().flatMap(ScheduledRun::alerted);
        if (run.state() == RunState.DONE) {
            return new End(
                    run.withAlert(Optional.empty()), alerted.map(time -> recovered(entry.name(), JobState.WAITING)));
        }
        if (alerted.filter(time -> Duration.between(time, run.began()).toHours() == 0)
                .isPresent()) {
            return new End(run.withAlert(alerted), Optional.empty());
        }
        return new End(
                run.withAlert(run.jobState().isHealthy() ? alerted : Optional.of(run.began())),
                run.problem().map(text -> problem(entry.name(), run.jobState(), text)));
    }

    static ClusterEventDraft problem(String job, JobState state, String text) {
        return new ClusterEventDraft(
                EventType.DEGRADED,
                state.isHealthy() ? Severity.INFO : Severity.WARNING,
                subject(job),
                "job " + job + ": " + text,
                Map.of("job", job, "state", Words.of(state), "problem", text));
    }

    static ClusterEventDraft recovered(String job, JobState state) {
        return new ClusterEventDraft(
                EventType.DEGRADED,
                Severity.INFO,
                subject(job),
                "job " + job + " no longer has a problem, and is " + Words.of(state),
                Map.of("job", job, "state", Words.of(state), "over", "true"));
    }

    /** Returns the events for the request of an operator. No run will end the alert of a deleted job, so the deletion does. */
    public static List<ClusterEventDraft> ofOperation(JobEntry entry, JobOperation operation, String author) {
        ClusterEventDraft event = requested(entry.name(), operation, author);
        return operation == JobOperation.FORGET
                        && entry.run().flatMap(ScheduledRun::alerted).isPresent()
                ? List.of(recovered(entry.name(), JobState.UNREGISTERED), event)
                : List.of(event);
    }

    private static ClusterEventDraft requested(String job, JobOperation operation, String author) {
        String action = switch (operation) {
            case RUN_NOW -> "requested a run of";
            case PAUSE -> "paused";
            case RESUME -> "resumed";
            case FORGET -> "deleted";
        };
        return new ClusterEventDraft(
                EventType.ACTION,
                Severity.INFO,
                subject(job),
                author + " " + action + " the job " + job,
                Map.of("job", job, "action", Words.of(operation), "author", author));
    }
}
