package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Raises the alerts that no end of a run reports: for runs that are overdue, hang, or were skipped by a recovery. Every node watches all
 * jobs; the record of the job lets only one of them publish each event.
 */
final class JobWatch {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long BUSY_INTERVAL_NANOS = Duration.ofSeconds(11).toNanos();

    /** After a pause or a restart, a run is overdue for a moment. */
    private static final long HOLD_NANOS = Duration.ofSeconds(3).toNanos();

    /** Thousands of overdue jobs must not keep the cluster so busy with their alerts that they stay overdue. */
    private static final int MAX_PENDING_ALERTS = 100;

    /** Since when each alert has been seen and not published. */
    private Map<String, Long> pendingSinceNanos = Map.of();

    private OptionalLong lastNanos = OptionalLong.empty();
    private boolean isPostponed;

    /** @param isBusy whether runs are being begun or ended, which a look at all jobs would delay */
    List<JobDecision> decide(JobSnapshot snapshot, boolean isBusy, long nowNanos, Instant wall) {
        long interval = isBusy && pendingSinceNanos.isEmpty() ? BUSY_INTERVAL_NANOS : INTERVAL_NANOS;
        if (lastNanos.isPresent() && nowNanos - lastNanos.getAsLong() < interval) {
            isPostponed = isBusy;
            return List.of();
        }
        lastNanos = OptionalLong.of(nowNanos);
        isPostponed = false;
        Map<String, Long> pending = new HashMap<>();
        List<JobDecision> writes = new ArrayList<>();
        var queues = new QueueProgress(snapshot, wall);
        for (var jobs = snapshot.entries().values().iterator();
                jobs.hasNext() && pending.size() < MAX_PENDING_ALERTS; ) {
            JobEntry entry = jobs.next().get();
            if (!snapshot.quorum() || !snapshot.complete() || entry.job().isEmpty()) {
                continue;
            }
            var health = new JobHealth(snapshot, entry, queues, wall);
            JobStatus status = health.status();
            String alert = alert(health, status);
            if (!alert.equals(entry.job().get().alert())) {
                String key = entry.name() + " " + entry.jobRevision() + " " + alert;
                long since = pendingSinceNanos.getOrDefault(key, nowNanos);
                pending.put(key, since);
                if (nowNanos - since >= HOLD_NANOS) {
                    writes.add(new JobDecision.StoreJob(
                            0, entry, entry.job().get().withAlert(alert), event(health, status, alert)));
                }
            }
        }
        pendingSinceNanos = pending;
        return writes;
    }

    /** An alert lasts until the next change of the run, so that nodes with different observations do not raise and clear it in turn. */
    private static String alert(JobHealth health, JobStatus status) {
        String published = health.entry().jobOrDefault().alert();
        if (isRepeated(health, status)) {
            return published;
        }
        String current = Long.toString(health.entry().runRevision());
        boolean isOpen = switch (status.state()) {
            case OVERDUE, HANGING -> true;
            case PAUSED, UNREGISTERED -> false;
            default ->
                published.equals(current)
                        || (status.state() == JobState.LOST
                                && health.skippedDue().isPresent());
        };
        return isOpen ? current : "";
    }

    /** A run that has hung and is tried again has not recovered yet. */
    private static boolean isRepeated(JobHealth health, JobStatus status) {
        return status.state() == JobState.RETRYING
                || (status.state() == JobState.RUNNING
                        && health.entry()
                                .run()
                                .filter(run -> run.attempt().number() > 1)
                                .isPresent());
    }

    /** After a failure, the next successful run reports the recovery. */
    private static Optional<ClusterEventDraft> event(JobHealth health, JobStatus job, String alert) {
        return alert.isEmpty()
                ? Optional.of(job.state())
                        .filter(state -> state.isHealthy() && state != JobState.UNREGISTERED)
                        .filter(state -> health.unresolvedFailure().isEmpty())
                        .map(state -> JobEvents.recovered(job.name(), state))
                : job.problem().map(text -> JobEvents.problem(job.name(), job.state(), text));
    }

    /** Without a pending alert or a postponed look, the regular evaluations of the rules are sufficient. */
    long deadlineNanos() {
        if (!pendingSinceNanos.isEmpty()) {
            return lastNanos.orElseThrow() + INTERVAL_NANOS;
        }
        return isPostponed ? lastNanos.orElseThrow() + BUSY_INTERVAL_NANOS : Long.MAX_VALUE;
    }
}
