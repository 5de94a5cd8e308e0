package io.arewealive.core.consensus.machine.tree;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.machine.context.LocalMember;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.state.Envelope;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Arranges the observers of a large cluster in {@link Tiers}, so that no node serves the log to many others. Each tier
 * pulls the log from the tier above, and the first tier pulls from the voters other than the leader.
 *
 * <p>The observers are ordered by how long they have been online according to the log. A new or unstable node therefore
 * serves nobody, and its arrival changes nothing for the other nodes. All nodes derive the same tiers from the log.
 * Called from the node's loop only.
 */
public final class PullTree {

    private static final int MAX_ROUTINE_BYTES = 8_192;

    /**
     * How long the tiers stay unchanged after a leader change. Without this delay, observers would immediately be told
     * to pull from the previous leader. That node may have failed, and the log may not show the failure yet.
     */
    private static final long NEW_LEADER_NANOS = Duration.ofSeconds(2).toNanos();

    private final MachineContext context;

    /** The current tiers; empty if the cluster uses no pull tree. */
    private Optional<Tiers> tiers = Optional.empty();

    /** The nodes from which this node would pull the log as an observer. */
    private List<NodeId> assigned = List.of();

    /** The inputs from which the tiers were derived; empty if the cluster uses no pull tree. */
    private Optional<Basis> basis = Optional.empty();

    private Optional<NodeId> latestLeader = Optional.empty();
    private Optional<NodeId> previousLeader = Optional.empty();
    private long leaderChangedNanos;

    private record Basis(Epoch epoch, long applied, Membership membership, Optional<NodeId> leader) {}

    private record Observer(NodeId id, long onlineSinceMillis) {}

    public PullTree(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns true if an entry only renews leases. Only the voters and the entry's author need such an entry at once.
     */
    public static boolean isRoutine(Entry entry) {
        if (entry.kind() != Entry.Kind.COMMAND || entry.payload().length() > MAX_ROUTINE_BYTES) {
            return false;
        }
        try {
            return Envelope.decode(entry.payload()).command().isRenewal();
        } catch (WireException e) {
            return false; // A newer version wrote the entry. The error is handled when the entry is applied.
        }
    }

    /**
     * Arranges the tiers and tells Raft from which nodes this node prefers to pull. Call after a change of the failure
     * decisions, the voters or the leader.
     */
    public void update() {
        if (context.isLeader()) {
            tiers.ifPresent(this::notifyOrphans);
        }
        boolean applies = context.topology().isLargeCluster()
                && context.member().isCaughtUp()
                && !context.raft().membership().needsObserverCopies();
        Optional<NodeId> leader = settledLeader(); // also tracks leader changes while there is no tree
        Optional<Basis> current = applies
                ? Optional.of(new Basis(
                        context.epoch(),
                        context.raft().applied(),
                        context.raft().membership(),
                        leader))
                : Optional.empty();
        if (!current.equals(basis)) {
            basis = current;
            Optional<Tiers> arranged = current.map(this::arrange);
            if (!arranged.equals(tiers)) {
                tiers = arranged;
                assigned =
                        arranged.map(each -> each.upstreamsOf(context.self())).orElse(List.of());
            }
        }
        List<NodeId> upstreams = context.raft().membership().isVoter(context.self()) ? List.of() : assigned;
        if (!upstreams.equals(context.topology().preferredUpstreams())) {
            assert !upstreams.contains(context.self()) : "a node pulls from itself";
            context.topology().upstreamsAssigned(upstreams);
            context.outbox().toRaft(new RaftInput.Preferred(upstreams));
        }
    }

    /**
     * Returns the leader to exclude from serving observers. Shortly after a leader change, this is still the previous
     * leader.
     */
    private Optional<NodeId> settledLeader() {
        Optional<NodeId> leader = context.member().leaderContact().map(LocalMember.LeaderContact::leader);
        if (!leader.equals(latestLeader)) {
            previousLeader = latestLeader;
            latestLeader = leader;
            leaderChangedNanos = context.nanos();
        }
        boolean isNew = context.nanos() - leaderChangedNanos < NEW_LEADER_NANOS;
        return isNew && previousLeader.isPresent() ? previousLeader : leader;
    }

    private Tiers arrange(Basis current) {
        Membership membership = current.membership();
        List<Observer> observers = new ArrayList<>();
        for (Node node : context.state().table().view().nodes()) {
            if (!membership.isVoter(node.id()) && canServe(node.id())) {
                observers.add(new Observer(
                        node.id(),
                        context.state().nodeCondition(node.id()).orElseThrow().sinceMillis()));
            }
        }
        observers.sort(Comparator.comparingLong(Observer::onlineSinceMillis).thenComparing(Observer::id));
        List<NodeId> voters = membership.voters().stream()
                .filter(voter -> canServe(voter) && !current.leader().equals(Optional.of(voter)))
                .toList();
        return new Tiers(
                voters,
                observers.stream().map(Observer::id).toList(),
                context.tuning().sizes().firstTier());
    }

    private boolean canServe(NodeId node) {
        return context.isOnlineInLog(node) && context.state().hasRecordedProtocol(node);
    }

    /**
     * Notifies the observers whose upstream node has been lost since the last update. They would otherwise learn of the
     * loss only from that node, or by a timeout.
     */
    private void notifyOrphans(Tiers previous) {
        Set<NodeId> lost = Stream.concat(previous.voters().stream(), previous.observers().stream())
                .filter(node -> !context.isOnlineInLog(node))
                .collect(Collectors.toSet());
        previous.servedBy(lost).forEach((orphan, upstreams) -> {
            if (!lost.contains(orphan)) {
                upstreams.stream()
                        .filter(lost::contains)
                        .forEach(upstream -> context.send(orphan, new MonitoringMessage.UpstreamLost(upstream)));
            }
        });
    }
}
