package io.arewealive.core.failover.jobs.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Tracks which jobs the rules must evaluate, so that the cost of a run does not depend on the number of other jobs. */
final class Agenda {

    private static final Duration MAX_WAIT = Duration.ofDays(1);

    /** The backward step of the cluster time that is tolerated, because the cluster time is only an estimate. */
    private static final Duration CLOCK_JITTER = Duration.ofMillis(100);

    /**
     * The number of job records that must change at once to count as a burst. During a burst, the evaluation of other
     * nodes' runs is delayed, so that this node's own runs start first.
     */
    private static final int BURST = 16;

    private static final long BURST_DELAY_NANOS = Duration.ofMillis(400).toNanos();

    private final Timers<Long> monotonic = new Timers<>();
    private final Timers<Instant> wallClock = new Timers<>();
    private Set<String> changed = new LinkedHashSet<>();
    private Optional<JobSnapshot> last = Optional.empty();
    private Instant lastWall = Instant.MIN;
    private boolean areAllDue;
    private OptionalLong burstNanos = OptionalLong.empty();

    /** Requests the evaluation of a job whose state on this node has changed. */
    void add(String job) {
        changed.add(job);
    }

    void addAll() {
        areAllDue = true;
    }

    void addAt(String job, long nanos) {
        if (nanos != Long.MAX_VALUE) {
            monotonic.set(job, nanos);
        }
    }

    void addAt(String job, Instant time) {
        wallClock.set(job, time);
    }

    /** Cancels a job's timers. The evaluation of the job sets the timers that it still needs again. */
    void cancel(String job) {
        monotonic.cancel(job);
        wallClock.cancel(job);
    }

    /**
     * Returns the jobs to evaluate now: those that have changed or whose timer has expired. Returns all jobs after a
     * change in the cluster, or if the clock was set back.
     *
     * @param local the jobs of this node
     */
    Set<String> take(JobSnapshot snapshot, Map<String, ScheduledJob> local, long nowNanos, Instant wall) {
        Set<String> due = changed;
        changed = new LinkedHashSet<>();
        monotonic.addDue(nowNanos, due);
        wallClock.addDue(wall, due);
        List<String> written = last.map(before -> snapshot.entries().differences(before.entries()))
                .orElse(List.of());
        if (written.size() >= BURST) {
            burstNanos = OptionalLong.of(nowNanos);
        }
        // Count the record changes that follow shortly after a burst as part of the burst. If the number of concurrent
        // runs is limited, most changes of a burst arrive only a few at a time.
        boolean isBurst = burstNanos.isPresent() && nowNanos - burstNanos.getAsLong() < BURST_DELAY_NANOS;
        for (String name : written) {
            ScheduledJob job = local.get(name);
            if (!isBurst || (job != null && (job.claim.isPresent() || job.localRun.isPresent()))) {
                due.add(name);
            } else {
                addAt(name, nowNanos + BURST_DELAY_NANOS);
            }
        }
        if (areAllDue
                || last.filter(snapshot::hasSameCluster).isEmpty()
                || wall.plus(CLOCK_JITTER).isBefore(lastWall)) {
            due.addAll(local.keySet());
            due.addAll(snapshot.entries().keySet());
        }
        last = Optional.of(snapshot);
        lastWall = wall;
        areAllDue = true;
        return due;
    }

    /**
     * Confirms that the jobs returned by {@link #take} were evaluated. If this call is missed, for example after an
     * {@code OutOfMemoryError}, the next {@code take} returns all jobs.
     */
    void evaluated() {
        areAllDue = false;
    }

    long deadlineNanos(long nowNanos, Instant wall) {
        long due = wallClock
                .first()
                .map(time -> nowNanos
                        + (time.isAfter(wall.plus(MAX_WAIT)) ? MAX_WAIT : Duration.between(wall, time)).toNanos())
                .orElse(Long.MAX_VALUE);
        return Math.min(due, monotonic.first().orElse(Long.MAX_VALUE));
    }
}
