package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.failover.ScheduleStatus.RunState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Records the outcome "unknown" for runs whose process has exited or whose lease has expired. This node records the
 * outcome even for jobs that it has not registered.
 *
 * <p>After a process exit, the same write also releases the run's lease, so that the next run need not wait for the
 * lease to expire.
 *
 * <p>Nodes with older AWA versions depend on the recorded outcome too. Without an outcome, they would keep waiting for
 * the run as long as the node that started the run is online.
 */
final class AbandonedRuns {

    private static final int MAX_ENDED_PROCESSES = 256;
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final long incarnation;
    private final Set<String> endedProcesses = BoundedMap.set(MAX_ENDED_PROCESSES);
    private final Agenda agenda;
    private final WriteLimit limit;
    private final Map<String, Retry> retries = new HashMap<>();

    /** When to retry the write that replaces this revision of the run record. */
    private record Retry(long revision, long nanos) {}

    AbandonedRuns(long incarnation, Agenda agenda, WriteLimit limit) {
        this.limit = limit;
        this.incarnation = incarnation;
        this.agenda = agenda;
    }

    void processEnded(String exitProofDigest) {
        endedProcesses.add(exitProofDigest);
        agenda.addAll();
    }

    /**
     * Returns the write that marks the job's run as lost, if such a write is due now. Called only for jobs that this
     * process is not running.
     */
    Optional<JobDecision> decide(JobEntry entry, JobSnapshot snapshot, long nowNanos) {
        Retry before = retries.remove(entry.name());
        ScheduledRun run = entry.run().orElse(null);
        if (run == null || run.state() != RunState.RUNNING || !snapshot.complete()) {
            return Optional.empty();
        }
        Optional<RunLease> lease = entry.lease().filter(each -> each.isOf(run));
        boolean isOwn = run.node().equals(snapshot.self()) && (run.start() <= incarnation || lease.isEmpty());
        boolean hasExpired = run.isLeased() && entry.lease().isEmpty();
        boolean hasEnded = lease.flatMap(RunLease::holder)
                .filter(holder -> endedProcesses.contains(holder.exitProofDigest()))
                .isPresent();
        if (!isOwn && !hasExpired && !hasEnded) {
            return Optional.empty();
        }
        if (before != null && before.revision() == entry.runRevision() && nowNanos - before.nanos() < 0) {
            await(entry, before);
            return Optional.empty();
        }
        if (!limit.admits(entry.name(), snapshot.self())) {
            return Optional.empty();
        }
        await(entry, new Retry(entry.runRevision(), nowNanos + RETRY_NANOS));
        return Optional.of(new JobDecision.EndRun(
                limit.add(entry.name(), nowNanos, outcome -> {}),
                entry,
                JobEvents.ofEnd(entry, run.lost()),
                lease.map(RunLease::number).orElse(0L)));
    }

    private void await(JobEntry entry, Retry retry) {
        retries.put(entry.name(), retry);
        agenda.addAt(entry.name(), retry.nanos());
    }
}
