package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.MonitoringMessage.Observation;
import io.arewealive.core.consensus.step.MonitoringMessage.Report;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Sends this node's reports to the leader of a large cluster: at once and then every second while it observes something that differs from the
 * log, and otherwise every ten seconds, with its facts. Called from the node's loop only.
 */
final class LeaderReports {
    /** The interval at which differing observations are repeated. */
    static final long REPEAT_NANOS = Duration.ofSeconds(1).toNanos();

    private static final long FACTS_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final MachineContext context;
    private final StatusPolling statusPolling;
    private final FactsDirectory factsDirectory;
    private List<Observation> observations = List.of();
    private Optional<NodeId> receiver = Optional.empty();
    private DiskState reportedDisk = DiskState.WORKS;
    private long nextNanos;

    LeaderReports(MachineContext context, StatusPolling statusPolling, FactsDirectory factsDirectory) {
        this.context = context;
        this.statusPolling = statusPolling;
        this.factsDirectory = factsDirectory;
        this.nextNanos = context.now.nanos();
    }

    /** Compares this node's observations with the log. */
    void update() {
        List<Observation> differing = context.liveness.monitoredPeers().stream()
                .filter(context::differsFromLog)
                .map(peer -> new Observation(peer.id(), peer.state(), peer.reason()))
                .toList();
        boolean needsReport = !observations.containsAll(differing)
                || observations.stream().anyMatch(sent -> isRetracted(sent, differing));
        observations = differing;
        if (needsReport) {
            nextNanos = context.now.nanos();
        }
    }

    /** Returns whether an observation has been withdrawn. One that the log has merely caught up with needs no further report. */
    private boolean isRetracted(Observation sent, List<Observation> differing) {
        return !differing.contains(sent) && context.differsFromLog(sent.node(), sent.state());
    }

    void tick() {
        boolean leaderLacksObservations = !observations.isEmpty() && !receiver.equals(context.raft.leader());
        if (context.now.nanos() - nextNanos >= 0 || leaderLacksObservations || reportedDisk != context.disk) {
            send();
        }
    }

    /** Sends a report now, if another node is the leader. */
    void send() {
        receiver = context.raft.leader();
        if (context.caughtUp && !context.leaving && !context.isLeader() && receiver.isPresent()) {
            reportedDisk = context.disk;
            nextNanos = context.now.nanos() + (observations.isEmpty() ? FACTS_INTERVAL_NANOS : REPEAT_NANOS);
            context.send(receiver.get(), new Report(observations, factsDirectory.cursor(), statusPolling.ownFacts()));
        }
    }
}
