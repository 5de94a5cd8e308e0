package io.arewealive.core.failover.schedule;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.failover.ScheduleStatus.RunState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Records an unknown outcome for runs whose process has ended or whose lease has expired, whether or not this node has their jobs.
 * The next run then need not wait for the lease. Nodes of earlier versions would wait for as long as the node of the run is online.
 */
final class AbandonedRuns {

    private static final int MAX_ENDED_PROCESSES = 256;
    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final long incarnation;
    private final Set<String> endedProcesses = BoundedMap.set(MAX_ENDED_PROCESSES);
    /** When to repeat each write, by the revision that it replaces. */
    private final Map<Long, Long> retryNanos = new HashMap<>();

    AbandonedRuns(long incarnation) {
        this.incarnation = incarnation;
    }

    void processEnded(String exitProofDigest) {
        endedProcesses.add(exitProofDigest);
    }

    /**
     * Returns the writes to send now.
     *
     * @param hasLocalRun whether this process has a run of the job with this name
     */
    List<JobDecision> decide(JobSnapshot snapshot, Predicate<String> hasLocalRun, long nowNanos) {
        retryNanos.values().removeIf(nanos -> nowNanos - nanos >= 0);
        List<JobDecision> writes = new ArrayList<>();
        snapshot.entries()
                .forEach((name, entry) -> entry.run().ifPresent(run -> {
                    if (run.state() != RunState.RUNNING || !snapshot.complete() || hasLocalRun.test(name)) {
                        return;
                    }
                    Optional<RunLease> lease = entry.lease().filter(each -> each.isOf(run));
                    boolean isOwn =
                            run.node().equals(snapshot.self()) && (run.start() <= incarnation || lease.isEmpty());
                    boolean hasExpired = run.isLeased() && entry.lease().isEmpty();
                    boolean hasEnded = lease.flatMap(RunLease::holder)
                            .filter(holder -> endedProcesses.contains(holder.exitProofDigest()))
                            .isPresent();
                    if ((isOwn || hasExpired || hasEnded)
                            && retryNanos.putIfAbsent(entry.runRevision(), nowNanos + RETRY_NANOS) == null) {
                        writes.add(new JobDecision.EndRun(
                                0,
                                entry,
                                run.lost(),
                                lease.map(RunLease::number).orElse(0L)));
                    }
                }));
        return writes;
    }

    long deadlineNanos() {
        return retryNanos.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
    }
}
