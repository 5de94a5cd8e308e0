package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.event.EventType;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobState;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.SubjectKind;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the job events that are not alerts. They reuse existing event types, because nodes and clients with older AWA
 * versions reject unknown types.
 */
public final class JobEvents {
    private JobEvents() {}

    /** A finished run in the form in which it is stored, and the event to publish with it. */
    public record End(ScheduledRun run, Optional<ClusterEventDraft> event) {

        /** Returns a copy whose run is trimmed to fit the remaining record space. The event keeps the full message. */
        End within(RecordSpace space) {
            return new End(space.fit(run), event);
        }
    }

    /**
     * Returns the run record for a finished run, and the event to publish, if any.
     *
     * <p>A failed attempt that will be retried produces an event, but does not mark the job as failing. A failed
     * attempt that hung, or that will not be retried, marks the job as failing and produces no event. A job that is
     * already marked as failing produces no event either. A
     * {@linkplain ScheduledRun#isWithdrawn withdrawn} run neither sets nor clears the mark.
     */
    static End ofEnd(JobEntry entry, ScheduledRun run) {
        Optional<Instant> before = entry.run().flatMap(ScheduledRun::failingSince);
        if (run.state() == RunState.DONE) {
            return new End(run.withFailingSince(Optional.empty()), Optional.empty());
        }
        if (run.isWithdrawn() && run.jobState() != JobState.RETRYING) {
            return new End(run.withFailingSince(before), Optional.empty());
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

    /** Returns the event for an operator's request. */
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
