package io.arewealive.core.failover.jobs;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.core.failover.jobs.rules.JobEntry;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.failover.jobs.rules.RunLease;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.core.failover.jobs.rules.StoredJob;
import io.arewealive.core.records.RawRecords;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.internal.DueTimes;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Fitness;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An index of the replicated job records by job name. */
public final class JobEntries {

    private final Sources sources;
    private final PersistentMap<Supplier<JobEntry>> byName;

    private JobEntries() {
        sources = new Sources(
                PersistentMap.empty(),
                PersistentMap.empty(),
                RawRecords.none(JobRecords.RUNS),
                RawRecords.none(JobRecords.RUN_LEASES));
        byName = PersistentMap.empty();
    }

    private JobEntries(RecordSnapshot records, JobEntries before) {
        var now = new Sources(
                records.all(JobRecords.JOBS),
                records.all(JobRecords.TIMES),
                records.raw(JobRecords.RUNS),
                records.raw(JobRecords.RUN_LEASES));
        sources = now;
        byName = before.byName.with(
                now.changedSince(before.sources),
                name -> now.has(name) ? Optional.of(new LazyEntry(name, now)) : Optional.empty());
    }

    /** Returns the jobs in these records. */
    public static PersistentMap<Supplier<JobEntry>> of(RecordSnapshot records) {
        return records.updated(JobEntries.class, before -> new JobEntries(records, before.orElseGet(JobEntries::new)))
                .byName;
    }

    /**
     * Returns the snapshot that the job rules evaluate.
     *
     * @param quorum whether this node is up to date and records can be written
     */
    public static JobSnapshot snapshot(RecordSnapshot records, ClusterStatus status, boolean quorum) {
        Map<NodeId, JobSnapshot.Member> nodes = new HashMap<>();
        for (NodeStatus node : status.nodes()) {
            NodeState state = node.id().equals(status.viewerId()) ? NodeState.ONLINE : node.state();
            nodes.put(
                    node.id(),
                    new JobSnapshot.Member(node.name(), state, node.info().fitness() == Fitness.AVOIDED));
        }
        return new JobSnapshot(
                status.viewerId(),
                status.viewer(),
                records.isComplete(),
                quorum,
                of(records),
                nodes,
                LastRecovery.in(records).orElse(Instant.MIN));
    }

    private record Sources(
            PersistentMap<StoredRecord<StoredJob>> jobs,
            PersistentMap<StoredRecord<Optional<DueTimes>>> times,
            RawRecords<ScheduledRun> runs,
            RawRecords<RunLease.Holder> leases) {

        Set<String> changedSince(Sources before) {
            Set<String> names = new LinkedHashSet<>(runs.changedSince(before.runs));
            names.addAll(jobs.differences(before.jobs));
            names.addAll(leases.changedSince(before.leases));
            return names;
        }

        boolean has(String name) {
            return jobs.containsKey(name) || runs.has(name) || leases.has(name);
        }

        JobEntry read(String name) {
            StoredRecord<StoredJob> job = jobs.get(name);
            StoredRecord<ScheduledRun> run = runs.read(name).orElse(null);
            Optional<ScheduledRun> last = run == null ? Optional.empty() : run.record();
            return new JobEntry(
                    name,
                    job == null ? Optional.empty() : job.record(),
                    job == null ? 0 : job.revision(),
                    last,
                    run == null ? 0 : run.revision(),
                    leases.read(name).map(lease -> new RunLease(lease.lease(), lease.record())),
                    Optional.ofNullable(times.get(name))
                            .flatMap(StoredRecord::record)
                            .orElseGet(() -> last.map(ScheduledRun::schedule).flatMap(DueTimes::parse)));
        }
    }

    /**
     * Parses a job's records on first use, which avoids needless parsing. For example, a short run on another node may
     * overwrite the records before this node needs them. The overwritten version is then never parsed.
     */
    private static final class LazyEntry implements Supplier<JobEntry> {

        private final String name;
        private @Nullable Sources sources;
        private @Nullable JobEntry entry;

        LazyEntry(String name, Sources sources) {
            this.name = name;
            this.sources = sources;
        }

        @Override
        public synchronized JobEntry get() {
            if (sources != null) {
                entry = sources.read(name);
                sources = null;
            }
            return Objects.requireNonNull(entry);
        }
    }
}
