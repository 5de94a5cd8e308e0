package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.problems.AlertPolicy;
import io.arewealive.event.EventType;
import io.arewealive.node.NodeId;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Publishes a local event when the Raft leader changes, and when the quorum is lost or restored. Called from the node's
 * loop only.
 */
public final class LogNotices {

    private static final long QUORUM_HOLD_NANOS = Duration.ofSeconds(2).toNanos();

    private final MachineContext context;
    private final Quorum quorum;
    private boolean isQuorumReported;
    private boolean isAlertPending;
    private boolean hasLostDatabase;
    private long delayAtQuorumNanos;
    private long lastQuorumNanos;
    private Optional<NodeId> reportedLeader = Optional.empty();

    public LogNotices(MachineContext context, Quorum quorum) {
        this.context = context;
        this.quorum = quorum;
        this.lastQuorumNanos = context.nanos();
    }

    /** Reports a leader change once the name of the new leader is known. */
    public void watchLeader() {
        Optional<NodeId> leader = context.raft().leader();
        boolean isUnnamed = leader.filter(id -> !id.equals(context.self())
                        && context.state().table().find(id).isEmpty())
                .isPresent();
        if (leader.equals(reportedLeader) || isUnnamed) {
            return;
        }
        reportedLeader = leader;
        String term = Long.toString(context.raft().term());
        context.localEvents()
                .add(
                        EventType.LEADER,
                        Severity.INFO,
                        "cluster",
                        leader.map(id -> context.nameOf(id) + " is the Raft leader in term " + term)
                                .orElse("no Raft leader is known in term " + term),
                        Map.of("leader", leader.map(context::nameOf).orElse(""), "term", term));
    }

    /**
     * Reports when the quorum is lost or restored. A leader change alone is not reported: a loss counts only if too few
     * voters are reachable, or if it lasts. An alert follows after the same delay that applies to alerts for lost
     * nodes.
     */
    public void watchQuorum() {
        if (quorum.isPresent()) {
            lastQuorumNanos = context.nanos();
            delayAtQuorumNanos = context.clock().totalDelayNanos();
            isAlertPending = false;
            hasLostDatabase = false;
            if (!isQuorumReported) {
                reportQuorum(true, Severity.INFO);
            }
            return;
        }
        long ownPause = context.clock().totalDelayNanos() - delayAtQuorumNanos;
        long missed = context.nanos() - lastQuorumNanos - ownPause;
        if (isQuorumReported && (missed > QUORUM_HOLD_NANOS || !quorum.isReachable())) {
            reportQuorum(false, Severity.INFO);
            isAlertPending = true;
        }
        hasLostDatabase |= context.raft().membership().usesDatabase()
                && !context.discovery().isReached();
        Duration notifyHold = context.state().replicatedSettings().notifyHold();
        Duration hold = hasLostDatabase ? AlertPolicy.holdWithoutDatabase(notifyHold) : notifyHold;
        boolean quiet = context.state()
                .failureDecisions()
                .maintenances()
                .ofCluster(context.wallMillis())
                .isPresent();
        if (isAlertPending && !quiet && missed >= hold.toNanos()) {
            reportQuorum(false, Severity.CRITICAL);
            isAlertPending = false;
        }
    }

    private void reportQuorum(boolean hasQuorum, Severity severity) {
        isQuorumReported = hasQuorum;
        context.localEvents()
                .add(
                        EventType.QUORUM,
                        severity,
                        "cluster",
                        hasQuorum ? "there is a quorum" : quorum.explain(),
                        Map.of(
                                "quorum",
                                Boolean.toString(hasQuorum),
                                "term",
                                Long.toString(context.raft().term())));
        context.changes().changedNow();
    }
}
