package io.arewealive.core.failover.jobs;

import io.arewealive.core.failover.jobs.rules.JobEntry;
import io.arewealive.core.failover.jobs.rules.JobEvents;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.failover.JobOperation;
import io.arewealive.internal.NextRun;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the record changes for an operator's request to run, pause, resume or forget a job. */
public record JobOperations(JobSnapshot snapshot, Instant now) {
    /** Returns the operations on these records. */
    public static JobOperations of(RecordSnapshot records, ClusterStatus status, Instant now) {
        return new JobOperations(JobEntries.snapshot(records, status, status.quorum()), now);
    }

    /**
     * Returns the change for an operation.
     *
     * @throws RejectedException if the operation is not possible
     */
    public Change change(JobOperation operation, String name, String author) {
        JobEntry entry = snapshot.entry(name);
        if (!snapshot.entries().containsKey(name)) {
            throw new RejectedException("there is no job \"" + name + "\"; list all with ", Remedies.listJobs());
        }
        if (!entry.isReadable() && operation != JobOperation.FORGET) {
            throw new RejectedException(
                    "a record of the job " + name + " cannot be read; for the remedy see ", Remedies.status());
        }
        List<KvWrite> writes = switch (operation) {
            case RUN_NOW -> request(entry);
            case PAUSE -> JobCommands.store(entry, entry.jobOrDefault().withPause(true));
            case RESUME -> JobCommands.store(entry, entry.jobOrDefault().withPause(false));
            case FORGET -> forget(entry);
        };
        return new Change(writes, List.of(JobEvents.requested(entry.name(), operation, author)));
    }

    private List<KvWrite> request(JobEntry entry) {
        if (snapshot.nodesOf(entry).isEmpty()) {
            throw new RejectedException(
                    "no instance has registered the job " + entry.name() + "; start an instance that registers it");
        }
        Optional<Instant> done = Stream.concat(
                        entry.run().map(ScheduledRun::due).stream(), Stream.of(snapshot.skippedUntil()))
                .max(Instant::compareTo);
        return JobCommands.store(entry, entry.jobOrDefault().withRequest(Optional.of(NextRun.requestedDue(done, now))));
    }

    private List<KvWrite> forget(JobEntry entry) {
        if (entry.lease().isPresent() || entry.jobOrDefault().nodes().stream().anyMatch(snapshot::isOnline)) {
            throw new RejectedException(
                    "an instance still has or runs the job " + entry.name() + "; remove it from the application first");
        }
        return List.of(
                delete(JobRecords.JOBS, entry.name(), entry.jobRevision()),
                delete(JobRecords.RUNS, entry.name(), entry.runRevision()));
    }

    private static KvWrite delete(RecordType<?> type, String name, long revision) {
        return revision == 0 ? new KvWrite.RequireRevision(type.key(name), 0) : type.deleteAt(revision, name);
    }
}
