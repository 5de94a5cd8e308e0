package io.arewealive.core.failover.jobs.rules;

import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines from the records whether a late job is merely waiting in a {@link RunQueue} that is making progress. Not
 * thread-safe.
 */
public final class QueueProgress {

    /** How long runs without a time limit may block the queue before the queue counts as stalled. */
    private static final Duration MAX_STANDSTILL = Duration.ofMinutes(10);

    private final JobSnapshot snapshot;
    private final Instant now;
    private @Nullable Map<NodeId, Load> loads;

    /**
     * The load of one node.
     *
     * @param runs the number of runs that are in progress or have just finished
     */
    private record Load(int runs, boolean advances) {
        Load plus(Load other) {
            return new Load(runs + other.runs, advances || other.advances);
        }
    }

    /**
     * Creates an instance. It reads all jobs only when it is first asked about a job with a limit on concurrent runs.
     */
    public QueueProgress(JobSnapshot snapshot, Instant now) {
        this.snapshot = snapshot;
        this.now = now;
    }

    /** Returns true if an online node that has the job is at its limit on concurrent runs. */
    boolean isQueued(JobEntry entry) {
        return fullNodes(entry).findAny().isPresent();
    }

    /** Returns true if a node that has the job is at its limit, but is still starting and finishing runs. */
    boolean advances(JobEntry entry) {
        return fullNodes(entry).anyMatch(Load::advances);
    }

    private Stream<Load> fullNodes(JobEntry entry) {
        StoredJob job = entry.jobOrDefault();
        OptionalLong limit = job.definition().maxRunning();
        return job.nodes().stream()
                .filter(node -> limit.isPresent() && snapshot.isOnline(node))
                .flatMap(node -> Stream.ofNullable(loads().get(node)))
                .filter(load -> load.runs() >= limit.getAsLong());
    }

    private Map<NodeId, Load> loads() {
        if (loads == null) {
            Map<NodeId, Load> all = new HashMap<>();
            for (Supplier<JobEntry> stored : snapshot.entries().values()) {
                JobEntry entry = stored.get();
                snapshot.observedRun(entry).ifPresent(run -> all.merge(run.node(), loadOf(entry, run), Load::plus));
            }
            loads = all;
        }
        return loads;
    }

    private Load loadOf(JobEntry entry, ScheduledRun run) {
        if (run.state() != RunState.RUNNING) {
            boolean hasJustEnded =
                    run.ended().filter(now.minus(JobHealth.TOLERANCE)::isBefore).isPresent();
            return new Load(hasJustEnded ? 1 : 0, hasJustEnded);
        }
        long allowedMillis = entry.jobOrDefault().definition().timeLimitMillis().orElse(MAX_STANDSTILL.toMillis());
        return new Load(1, run.began().isAfter(now.minusMillis(allowedMillis).minus(JobHealth.TOLERANCE)));
    }
}
