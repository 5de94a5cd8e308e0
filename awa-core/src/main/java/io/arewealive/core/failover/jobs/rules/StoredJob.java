package io.arewealive.core.failover.jobs.rules;

import io.arewealive.internal.DueTimes;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A job as stored in the cluster. Its runs have another record, which earlier versions overwrite.
 *
 * @param since from when its due times count; present until it has run by this schedule
 * @param nodes the nodes that have it; the definition is that of the last one
 * @param requested the due time of a run that an operator has requested
 * @param alert what nodes of earlier versions have announced; only kept, so that they do not repeat it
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

    /** Returns a job that no node has. */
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

    /** Returns the job without the times that this run settles. They would run again if the record of the run were deleted. */
    public StoredJob after(ScheduledRun run) {
        return withDefinition(definition, since.filter(time -> !DueTimes.isSame(run.schedule(), definition.schedule())))
                .withRequest(requested.filter(time -> time.isAfter(run.due())));
    }
}
