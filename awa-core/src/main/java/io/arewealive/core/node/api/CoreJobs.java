package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.failover.jobs.JobController;
import io.arewealive.core.failover.jobs.JobOperations;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.Jobs;
import java.time.Duration;

/** Implements the job operations of the public API. */
record CoreJobs(RecordChanges changes, JobController local, SnapshotHolder snapshots) implements Jobs {
    @Override
    public CommandId newCommandId() {
        return changes.commands().newCommandId();
    }

    @Override
    public Outcome change(CommandId commandId, JobOperation operation, String name, Duration timeout) {
        return changes.apply(
                commandId,
                timeout,
                records -> local.isRecorded(name, records, snapshots.latest().status()),
                (records, status, now) -> JobOperations.of(records, status, now)
                        .change(operation, name, changes.commands().author()));
    }
}
