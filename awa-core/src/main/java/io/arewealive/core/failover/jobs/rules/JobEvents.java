package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.event.EventType;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobState;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.SubjectKind;
import io.arewealive.show.Words;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The events of jobs that are no alerts. They have no type of their own, because nodes and clients of earlier versions reject unknown types. */
public final class JobEvents {
    private JobEvents() {}

    /** A run that has ended, as it is to be stored, and its event. */
    public record End(ScheduledRun run, Optional<ClusterEventDraft> event) {

        /** The event keeps the whole message. */
        End within(RecordSpace space) {
            return new End(space.fit(run), event);
        }
    }

    /** Describes the end of a run. An attempt that is repeated is an event; it counts as a failure of the job only if it has hung. */
    static End ofEnd(JobEntry entry, ScheduledRun run) {
        Optional<Instant> before = entry.run().flatMap(ScheduledRun::failingSince);
        if (run.state() == RunState.DONE) {
            return new End(run.withFailingSince(Optional.empty()), Optional.empty());
        }
        boolean hasHung =
                run.ended().filter(end -> JobHealth.hangs(entry, run, end)).isPresent();
        if (before.isPresent() || hasHung || run.jobState() != JobState.RETRYING) {
            return new End(run.withFailingSince(before.or(() -> Optional.of(run.began()))), Optional.empty());
        }
        return new End(run, run.problem().map(text -> retrying(entry.name(), text)));
    }

    private static ClusterEventDraft retrying(String job, String text) {
        return new ClusterEventDraft(
                EventType.DEGRADED,
                Severity.INFO,
                SubjectKind.JOB.of(job),
                "job " + job + ": " + text,
                Map.of("job", job, "state", Words.of(JobState.RETRYING), "problem", text));
    }

    /** Returns the event for the request of an operator. */
    public static ClusterEventDraft requested(String job, JobOperation operation, String author) {
        String action = switch (operation) {
            case RUN_NOW -> "requested a run of";
            case PAUSE -> "paused";
            case RESUME -> "resumed";
            case FORGET -> "deleted";
        };
        return new ClusterEventDraft(
                EventType.ACTION,
                Severity.INFO,
                SubjectKind.JOB.of(job),
                author + " " + action + " the job " + job,
                Map.of("job", job, "action", Words.of(operation), "author", author));
    }
}
