package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.commands.CommandClient;
import io.arewealive.core.consensus.machine.commands.CommandSubmissions;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.state.LossTimes;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.event.EventType;
import io.arewealive.internal.EventTimes;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tells the cluster when this node observed the losses that occurred while there was no quorum, so that all nodes show
 * the same start of the outage. Called from the node's loop only.
 */
public final class LossReports {

    /** How long after the return of the quorum this node waits for the leader's decisions. */
    private static final long REPORT_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    /** A smaller difference between observation and decision is normal, and is not reported. */
    private static final long MIN_DELAY_MILLIS = 2_000;

    private final MachineContext context;
    private final CommandSubmissions submissions;

    /** The nodes that were offline when this node last had no quorum, with the times of their losses. */
    private final Map<NodeId, Long> observedMillis = new TreeMap<>();

    private long withoutQuorumNanos;
    private long nextNanos;

    public LossReports(MachineContext context, CommandSubmissions submissions) {
        this.context = context;
        this.submissions = submissions;
        this.nextNanos = context.nanos();
    }

    public void tick() {
        if (!context.raft().quorum()) {
            noteLosses();
        } else if (context.nanos() - withoutQuorumNanos > REPORT_NANOS) {
            observedMillis.clear();
        } else if (!observedMillis.isEmpty() && context.isSynced() && context.nanos() - nextNanos >= 0) {
            report();
        }
    }

    private void noteLosses() {
        withoutQuorumNanos = context.nanos();
        observedMillis.clear();
        for (Peer peer : context.liveness().monitoredPeers()) {
            if (peer.state() == NodeState.OFFLINE && peer.lastHeartbeatMillis() > 0) {
                observedMillis.put(peer.id(), peer.sinceMillis());
            }
        }
    }

    private void report() {
        LossTimes known = LossTimes.of(context.state());
        // Forget a node that has returned, because a later decision would be about another loss.
        observedMillis.keySet().removeIf(context::isOnline);
        List<LossTimes.Loss> late = observedMillis.entrySet().stream()
                .flatMap(each -> lateLoss(each.getKey(), each.getValue()).stream())
                .filter(loss ->
                        known.observed(loss.node(), loss.recordedMillis()).isEmpty())
                .limit(LossTimes.MAX_LOSSES)
                .toList();
        if (late.isEmpty()) {
            return;
        }
        nextNanos = context.nanos() + RETRY_NANOS;
        var command = new Command.WriteAndPublish(
                known.adding(late), late.stream().map(this::event).toList());
        submissions.submit(
                new Envelope(
                        submissions.newCommandId(),
                        context.wallMillis(),
                        "node:" + context.nameOf(context.self()),
                        command),
                new CommandClient.Own(),
                CommandSubmissions.OWN_TIMEOUT_NANOS);
    }

    private Optional<LossTimes.Loss> lateLoss(NodeId node, long observed) {
        return context.state()
                .nodeCondition(node)
                .filter(condition -> condition.state() == NodeState.OFFLINE)
                .map(NodeCondition::awaySinceMillis)
                .filter(recorded -> recorded - observed > MIN_DELAY_MILLIS && wasUnmonitored(observed, recorded))
                .map(recorded -> new LossTimes.Loss(node, recorded, observed));
    }

    /**
     * Returns true if a period without a leader ended between the two times. Otherwise only this node was partitioned,
     * and the leader knows better when the node was lost.
     */
    private boolean wasUnmonitored(long observed, long recorded) {
        return context.state().events().all().stream()
                .filter(event -> event.type() == EventType.QUORUM)
                .flatMap(event -> EventTimes.detail(event, "to").stream())
                .map(Instant::toEpochMilli)
                .anyMatch(end -> end > observed && end < recorded + MIN_DELAY_MILLIS);
    }

    private ClusterEventDraft event(LossTimes.Loss loss) {
        String name = context.nameOf(loss.node());
        String observed = Instant.ofEpochMilli(loss.observedMillis()).toString();
        return new ClusterEventDraft(
                EventType.DEGRADED,
                Severity.INFO,
                name,
                name + " has been offline since " + observed + ", as " + context.nameOf(context.self())
                        + " observed while the cluster had no quorum",
                Map.of(
                        "node",
                        loss.node().toString(),
                        EventTimes.LOSS_RECORDED,
                        Instant.ofEpochMilli(loss.recordedMillis()).toString(),
                        EventTimes.LOSS_OBSERVED,
                        observed));
    }
}
