package io.arewealive.core.alerts.rules;

import io.arewealive.core.problems.Mutes;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.history.Span;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Reports, after the cluster has come back, that all nodes were down, or that it continues without some of its data. No
 * node could report that at the time. Not thread-safe.
 */
public final class OutageReport {

    /**
     * How long this node waits after its first quorum before it checks whether the whole cluster was down. The new
     * leader needs a moment to publish the period without a quorum, and this node needs a moment to learn the uptimes
     * of the other nodes.
     */
    private static final Duration DELAY = Duration.ofSeconds(3);

    private static final Duration END = Duration.ofSeconds(15);

    private final boolean hasCrashed;
    private final long startNanos;
    private OptionalLong quorumSinceNanos = OptionalLong.empty();
    private long epoch;
    private long epochSinceNanos;

    /**
     * Creates the report.
     *
     * @param hasCrashed whether the previous process of this node exited without a clean shutdown
     */
    public OutageReport(boolean hasCrashed, long startNanos) {
        this.hasCrashed = hasCrashed;
        this.startNanos = startNanos;
    }

    /**
     * Returns the outage problem, if there is one. The problem is returned only for a few seconds after this process
     * first has a quorum in an epoch.
     */
    public Optional<Problem> find(ClusterStatus status, List<Event> events, long nanos, Instant now) {
        if (!status.quorum() || !status.synced()) {
            return Optional.empty();
        }
        Optional<Problem> downtime = findDowntime(status, events, nanos, now);
        return findLoss(status, events, nanos, now)
                .or(() -> downtime)
                .map(problem -> Mutes.of(status).apply(problem));
    }

    /** Returns a problem if the current epoch has begun while this process was running, and may lack writes. */
    private Optional<Problem> findLoss(ClusterStatus status, List<Event> events, long nanos, Instant now) {
        if (epoch != status.epoch()) {
            epoch = status.epoch();
            epochSinceNanos = nanos;
        }
        if (nanos - epochSinceNanos > END.toNanos()) {
            return Optional.empty();
        }
        Instant started = now.minusNanos(nanos - startNanos);
        return events.stream()
                .filter(event -> event.type() == EventType.QUORUM
                        && event.severity() == Severity.CRITICAL
                        && Long.toString(epoch).equals(event.details().get("epoch"))
                        && event.time().isAfter(started))
                .findFirst()
                .map(event -> new Problem(
                        ProblemCode.CLUSTER_OUTAGE,
                        Severity.CRITICAL,
                        Mutes.CLUSTER,
                        "the cluster has formed again without its previous voters, as epoch " + epoch
                                + "; recent writes may be lost, and runs that were due until then are skipped",
                        "check the stored data and which jobs are paused, and run skipped jobs manually"));
    }

    private Optional<Problem> findDowntime(ClusterStatus status, List<Event> events, long nanos, Instant now) {
        if (!hasCrashed) {
            return Optional.empty();
        }
        quorumSinceNanos = OptionalLong.of(quorumSinceNanos.orElse(nanos));
        long elapsedNanos = nanos - quorumSinceNanos.getAsLong();
        if (elapsedNanos < DELAY.toNanos() || elapsedNanos > END.toNanos()) {
            return Optional.empty();
        }
        Instant started = now.minusNanos(nanos - startNanos);
        return events.stream()
                .flatMap(event -> QuorumGaps.of(event, events).stream())
                .filter(gap ->
                        gap.from().isBefore(started) && gap.to().plus(DELAY).isAfter(started))
                .filter(gap -> status.nodes().stream().noneMatch(node -> hasSurvived(node, gap, now)))
                .findFirst()
                .map(OutageReport::problem);
    }

    /**
     * Returns true if the previous process crashed, and this process has not had a quorum yet. Without a quorum, this
     * process cannot check whether the whole cluster was down. If this process exits now, the next process must
     * therefore be told about the crash too.
     */
    public boolean awaitsQuorum() {
        return hasCrashed && quorumSinceNanos.isEmpty();
    }

    /** Returns true if the node was running throughout the outage, and so has reported the lost quorum itself. */
    private static boolean hasSurvived(NodeStatus node, Span gap, Instant now) {
        return node.state() == NodeState.ONLINE
                && now.minusSeconds(node.uptimeSeconds().orElse(0)).isBefore(gap.from());
    }

    private static Problem problem(Span gap) {
        return new Problem(
                ProblemCode.CLUSTER_OUTAGE,
                Severity.CRITICAL,
                Mutes.CLUSTER,
                "all nodes were down for up to " + ElapsedTime.format(gap.length())
                        + "; the cluster has been running again since "
                        + gap.to().truncatedTo(ChronoUnit.SECONDS),
                "look for a power failure or a crash in the logs of the hosts");
    }
}
