package io.arewealive.core.failover.jobs.rules;

import io.arewealive.internal.DueTimes;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The job record, as stored in the cluster. The last run is in a separate record, which older AWA versions overwrite.
 *
 * @param since the time from which due times count; present until the job has run on this schedule
 * @param nodes the nodes that have registered the job; the definition comes from the last node in the list
 * @param requested the due time of a run that an operator has requested
 * @param alert the alert that nodes with older AWA versions have announced. This version preserves the field only so
 *     that those nodes do not announce the alert again
 */
public record StoredJob(
        JobDefinition definition,
        Optional<Instant> since,
        List<NodeId> nodes,
        boolean isPaused,
        Optional<Instant> requested,
        String alert) {
    /** Copies the list. */
    public StoredJob {
        nodes = List.copyOf(nodes);
    }

    /** Returns a job that no node has registered. */
    public static StoredJob of(JobDefinition definition) {
        return new StoredJob(definition, Optional.empty(), List.of(), false, Optional.empty(), "");
    }

    StoredJob withDefinition(JobDefinition other, Optional<Instant> otherSince) {
        return new StoredJob(other, otherSince, nodes, isPaused, requested, alert);
    }

    StoredJob withNodes(List<NodeId> others) {
        return new StoredJob(definition, since, others, isPaused, requested, alert);
    }

    public StoredJob withPause(boolean paused) {
        return new StoredJob(definition, since, nodes, paused, requested, alert);
    }

    public StoredJob withRequest(Optional<Instant> due) {
        return new StoredJob(definition, since, nodes, isPaused, due, alert);
    }

    /**
     * Returns a copy without the due times that the given run has covered. Clears {@code since} if the run used the
     * current schedule. Clears {@code requested} unless it is later than the run's due time.
     *
     * <p>If these fields were kept and the run record were deleted later, the job would run again for these due times.
     */
    public StoredJob after(ScheduledRun run) {
        boolean isSameSchedule = DueTimes.isSame(run.schedule(), definition.schedule());
        return withDefinition(definition, isSameSchedule ? Optional.empty() : since)
                .withRequest(requested.filter(time -> time.isAfter(run.due())));
    }
}
