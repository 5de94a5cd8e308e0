package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.step.MonitoringMessage.Observation;
import io.arewealive.core.consensus.step.MonitoringMessage.Relay;
import io.arewealive.core.consensus.step.MonitoringMessage.RelayedObservation;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Relays observations from neighbor to neighbor while this node's side of a large cluster has no quorum. The relay is
 * needed because no failure decisions can be written to the log without a quorum.
 *
 * <p>Of two observations of the same node, the observation with the greater timestamp wins. If a node learns that other
 * nodes consider it lost, it announces that it is online. A bad link therefore has no lasting effect.
 *
 * <p>Called from the node's loop only.
 */
public final class ObservationRelay {
    /**
     * The timestamp for a state that was known before the quorum was lost. A receiver adopts such a state only if it
     * knows nothing about that node.
     */
    public static final long FORMER = 0;

    /** Observations that arrive within this time are passed on together. */
    private static final long BATCH_NANOS = Duration.ofMillis(10).toNanos();

    /** The interval at which all observations are sent again, in case a message was lost. */
    private static final long REPEAT_NANOS = Duration.ofSeconds(5).toNanos();

    private final MachineContext context;
    private final Neighbours neighbours;
    private final DistantNodes distantNodes;
    private final Map<NodeId, RelayedObservation> latest = new HashMap<>();
    private final Map<NodeId, RelayedObservation> unsent = new TreeMap<>();
    private final Set<NodeId> informedNeighbours = new HashSet<>();
    private boolean isActive;
    private long nextBatchNanos;
    private long nextRepeatNanos;

    ObservationRelay(MachineContext context, Neighbours neighbours, DistantNodes distantNodes) {
        this.context = context;
        this.neighbours = neighbours;
        this.distantNodes = distantNodes;
    }

    /** Starts or stops relaying. Relaying starts with this node's observations that differ from the log. */
    void setActive(boolean active) {
        if (active == isActive) {
            return;
        }
        isActive = active;
        latest.clear();
        unsent.clear();
        nextBatchNanos = context.nanos();
        nextRepeatNanos = context.nanos();
        context.liveness().monitoredPeers().stream()
                .filter(context::differsFromLog)
                .forEach(peer -> observed(peer.id(), peer.state(), peer.reason()));
    }

    /** Records a state that this node has observed itself. Suspicions are not passed on. */
    void observed(NodeId node, NodeState state, String reason) {
        RelayedObservation known = latest.get(node);
        if (isActive
                && state != NodeState.SUSPECT
                && (known == null || known.observation().state() != state)) {
            long stamp = Math.max(context.wallMillis(), known == null ? FORMER + 1 : known.stamp() + 1);
            store(new RelayedObservation(new Observation(node, state, reason), context.self(), stamp));
        }
    }

    void received(NodeId from, Relay relay) {
        if (!isActive) {
            return;
        }
        relay.observations().forEach(this::merge);
        if (relay.asksForAll()) {
            context.send(from, new Relay(allObservations(), false));
        }
    }

    private void merge(RelayedObservation relayed) {
        Observation observation = relayed.observation();
        NodeId node = observation.node();
        if (context.state().table().find(node).isEmpty() || !isNewer(relayed)) {
            return;
        }
        store(relayed);
        if (!node.equals(context.self())) {
            distantNodes.takeOver(observation, false);
        } else if (!context.member().isLeaving()) {
            observed(node, NodeState.ONLINE, "");
        }
    }

    private boolean isNewer(RelayedObservation relayed) {
        NodeId node = relayed.observation().node();
        RelayedObservation known = latest.get(node);
        if (known == null) {
            return relayed.stamp() != FORMER
                    || context.liveness()
                            .peer(node)
                            .filter(peer -> peer.state() == NodeState.UNKNOWN)
                            .isPresent();
        }
        boolean isWorse = known.observation().state() == NodeState.ONLINE
                && relayed.observation().state() != NodeState.ONLINE;
        return relayed.stamp() > known.stamp()
                || (relayed.stamp() == known.stamp() && relayed.stamp() != FORMER && isWorse);
    }

    Optional<RelayedObservation> latestOf(NodeId node) {
        return Optional.ofNullable(latest.get(node));
    }

    private void store(RelayedObservation relayed) {
        latest.put(relayed.observation().node(), relayed);
        unsent.put(relayed.observation().node(), relayed);
    }

    /** Sends all observations to each new neighbor, and only the new observations to the other neighbors. */
    void tick() {
        long now = context.nanos();
        if (!isActive || now - nextBatchNanos < 0) {
            return;
        }
        boolean repeats = now - nextRepeatNanos >= 0;
        if (repeats) {
            nextRepeatNanos = now + REPEAT_NANOS;
            informedNeighbours.clear();
        }
        List<NodeId> receivers = neighbours.online();
        informedNeighbours.retainAll(receivers);
        for (NodeId neighbour : receivers) {
            if (context.versions().isKnown(neighbour) && informedNeighbours.add(neighbour)) {
                context.send(neighbour, new Relay(allObservations(), true));
            } else if (!unsent.isEmpty()) {
                context.send(neighbour, new Relay(List.copyOf(unsent.values()), false));
            }
        }
        if (!unsent.isEmpty()) {
            unsent.clear();
            nextBatchNanos = now + BATCH_NANOS;
        }
    }

    long deadlineNanos() {
        return unsent.isEmpty() ? Long.MAX_VALUE : nextBatchNanos;
    }

    private List<RelayedObservation> allObservations() {
        List<RelayedObservation> all = new ArrayList<>();
        for (Node node : context.state().table().view().nodes()) {
            latestOf(node.id()).or(() -> previousState(node.id())).ifPresent(all::add);
        }
        return all;
    }

    private Optional<RelayedObservation> previousState(NodeId node) {
        return context.liveness()
                .peer(node)
                .filter(peer -> peer.state() != NodeState.UNKNOWN && peer.state() != NodeState.SUSPECT)
                .map(peer -> new RelayedObservation(
                        new Observation(node, peer.state(), peer.reason()), context.self(), FORMER));
    }
}
