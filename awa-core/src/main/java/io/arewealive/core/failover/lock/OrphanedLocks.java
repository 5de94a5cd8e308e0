package io.arewealive.core.failover.lock;

import io.arewealive.core.failover.lock.LockRecords.LockHolder;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reports, on every node, the locks that cannot be closed because the holder's process is offline or has exited. There
 * is one problem for each holder.
 */
public final class OrphanedLocks {

    /**
     * The tolerance for a node's uptime, which is rounded to seconds and may be five seconds old in a large cluster.
     */
    private static final Duration UPTIME_ERROR = Duration.ofSeconds(7);

    private record Orphan(String name, LockHolder holder, long lease, String cause) {}

    private OrphanedLocks() {}

    /** Returns the problems; none while the records or the node table may be outdated. */
    public static List<Problem> of(RecordSnapshot records, ClusterStatus status, Wording wording) {
        if (!status.quorum() || !status.synced() || !records.hasAny(LockRecords.LOCKS)) {
            return List.of();
        }
        Map<NodeId, NodeStatus> nodes = new HashMap<>();
        status.nodes().forEach(node -> nodes.put(node.id(), node));
        Map<String, List<Orphan>> byHolder = new TreeMap<>();
        records.all(LockRecords.LOCKS).forEach((name, stored) -> {
            LockHolder holder = stored.record().orElse(null);
            if (holder != null && holder.isOpen()) {
                findLoss(nodes.get(holder.node()), holder.since(), status.takenAt())
                        .ifPresent(cause -> byHolder.computeIfAbsent(holder.name(), unused -> new ArrayList<>())
                                .add(new Orphan(name, holder, stored.lease(), cause)));
            }
        });
        return byHolder.values().stream().map(locks -> problem(locks, wording)).toList();
    }

    /**
     * Returns what has happened to the process that acquired a lock; empty if the process may still be running.
     *
     * @param node the holder's node; null if it is not in the node table
     * @param since when the holder acquired the lock, by its own clock
     */
    static Optional<String> findLoss(@Nullable NodeStatus node, Instant since, Instant now) {
        if (node == null) {
            return Optional.of("is no longer in the cluster");
        }
        return switch (node.state()) {
            case OFFLINE -> Optional.of("is offline");
            case LEFT -> Optional.of("has stopped");
            case ONLINE -> hasStartedAfter(node, since, now) ? Optional.of("has been restarted") : Optional.empty();
            case SUSPECT, UNKNOWN -> Optional.empty();
        };
    }

    private static boolean hasStartedAfter(NodeStatus node, Instant since, Instant now) {
        Duration age = Duration.between(since, now)
                .plusMillis(Math.round(node.clockOffsetMillis().orElse(0)));
        return node.uptimeSeconds().isPresent()
                && age.compareTo(UPTIME_ERROR.plusSeconds(node.uptimeSeconds().getAsLong())) > 0;
    }

    private static Problem problem(List<Orphan> locks, Wording wording) {
        Orphan first = locks.get(0);
        LockHolder holder = first.holder();
        return new Problem(
                ProblemCode.LOCK_ORPHANED,
                Severity.WARNING,
                "locks of " + holder.name(),
                first.name() + " has been locked since " + holder.since().truncatedTo(ChronoUnit.SECONDS) + ", but "
                        + holder.name() + " " + first.cause() + ", so work that needs it is skipped until it expires"
                        + (locks.size() == 1 ? "" : "; the same applies to " + (locks.size() - 1) + " more"),
                "if the work has stopped on that node, release the lock: "
                        + wording.name(Remedies.releaseLock(
                                first.name(), holder.token().orElse(first.lease()), first.lease())));
    }
}
