package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.presence.StatusPolling;
import io.arewealive.core.consensus.machine.tree.TreeRouting;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.MonitoringMessage.Observation;
import io.arewealive.core.consensus.step.MonitoringMessage.Report;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Sends this node's reports to the leader of a large cluster. While an observation differs from the log, a report is
 * sent at once and then every second. Otherwise a report with only this node's facts is sent every ten seconds or less
 * often. Called from the node's loop only.
 */
final class LeaderReports {
    /** The interval at which differing observations are repeated. */
    static final long REPEAT_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long MIN_FACTS_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    /**
     * The interval between periodic reports grows with the cluster: it is the number of nodes multiplied by a random
     * time between this value and twice this value. The leader therefore receives at most ten periodic reports per
     * second.
     */
    private static final long INTERVAL_PER_NODE_NANOS = Duration.ofMillis(100).toNanos();

    private final MachineContext context;
    private final StatusPolling statusPolling;
    private final FactsDirectory factsDirectory;
    private final TreeRouting routing;
    private final QuorumReturn quorumReturn;
    private final RandomGenerator random;
    private List<Observation> observations = List.of();
    private Optional<NodeId> receiver = Optional.empty();
    private DiskState reportedDisk = DiskState.WORKS;
    private boolean hasNews;
    private boolean mayBeMissed;

    private long nextNanos;

    LeaderReports(
            MachineContext context,
            StatusPolling statusPolling,
            FactsDirectory factsDirectory,
            TreeRouting routing,
            QuorumReturn quorumReturn,
            RandomGenerator random) {
        this.random = random;
        this.quorumReturn = quorumReturn;
        this.routing = routing;
        this.context = context;
        this.statusPolling = statusPolling;
        this.factsDirectory = factsDirectory;
        this.nextNanos = context.nanos();
    }

    /**
     * Collects this node's observations that differ from the log, and schedules an immediate report if any is new or
     * withdrawn.
     */
    void update() {
        List<Observation> differing = context.liveness().monitoredPeers().stream()
                .filter(context::differsFromLog)
                .map(peer -> new Observation(peer.id(), peer.state(), peer.reason()))
                .toList();
        boolean needsReport = !observations.containsAll(differing)
                || observations.stream().anyMatch(sent -> isRetracted(sent, differing));
        observations = differing;
        if (needsReport) {
            hasNews = true;
            nextNanos = context.nanos();
        }
    }

    /**
     * Returns true if this node must tell the leader that an observation it reported no longer applies. Returns false
     * if the log now agrees with the reported observation, because no further report is needed then.
     */
    private boolean isRetracted(Observation sent, List<Observation> differing) {
        return !differing.contains(sent) && context.differsFromLog(sent.node(), sent.state());
    }

    /**
     * Makes this node report its observations again after the quorum has returned, because the leader may have missed
     * the earlier reports.
     */
    void quorumReturned() {
        mayBeMissed = true;
    }

    void tick() {
        boolean leaderLacksObservations = !observations.isEmpty()
                && (mayBeMissed || !receiver.equals(context.raft().leader()));
        if (context.nanos() - nextNanos >= 0
                || leaderLacksObservations
                || reportedDisk != context.member().disk()) {
            takeReport().ifPresent(this::send);
        }
    }

    /**
     * Sends a report through the pull tree if possible, because the tree's connections are already open. Observations
     * are also sent directly to the leader if the tree may be broken, or if the first report had no effect.
     */
    private void send(Report report) {
        boolean isRepeated = !hasNews && !observations.isEmpty();

        boolean isTreeInDoubt =
                observations.stream().anyMatch(each -> quorumReturn.isRepairing() || mayAffectTree(each));
        if (!routing.sendUpward(report, hasNews || isRepeated) || isRepeated || isTreeInDoubt) {
            context.send(receiver.orElseThrow(), report);
        }
        hasNews = false;
    }

    /**
     * Returns true if an observed change may have broken the path to the leader. A silent node may indicate a
     * partition, whereas a node that starts, stops or crashes affects only the paths that lead through it.
     */
    private boolean mayAffectTree(Observation observation) {
        return context.liveness()
                        .peer(observation.node())
                        .filter(Peer::isSilent)
                        .isPresent()
                || routing.mayLeadThrough(observation.node());
    }

    /** Sends a report now, ahead of any further message to the leader. */
    void sendDirectly() {
        takeReport().ifPresent(report -> context.send(receiver.orElseThrow(), report));
    }

    /** Returns the current report and schedules the next one; empty unless another node is the leader. */
    private Optional<Report> takeReport() {
        receiver = context.raft().leader();
        mayBeMissed = false;
        if (!context.member().isCaughtUp()
                || context.member().isLeaving()
                || context.isLeader()
                || receiver.isEmpty()) {
            return Optional.empty();
        }
        reportedDisk = context.member().disk();
        nextNanos = context.nanos() + (observations.isEmpty() ? factsIntervalNanos() : REPEAT_NANOS);
        return Optional.of(new Report(observations, factsDirectory.cursor(), statusPolling.ownFacts()));
    }

    /**
     * Returns the interval until the next periodic report. It is random, so that nodes that started together do not
     * keep reporting together.
     */
    private long factsIntervalNanos() {
        long offset = random.nextLong(INTERVAL_PER_NODE_NANOS);
        return Math.max(
                MIN_FACTS_INTERVAL_NANOS, context.liveness().nodes().size() * (INTERVAL_PER_NODE_NANOS + offset));
    }
}
