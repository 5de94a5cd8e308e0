package io.arewealive.core.consensus.machine;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.liveness.RendezvousHash;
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
import java.util.stream.IntStream;

/**
 * Arranges the observers of a large cluster in tiers, each of which pulls the log from the one above, so that no node serves many others. The
 * first tier pulls from the voters other than the leader.
 *
 * <p>The observers are ordered by the time since which the log has them online. A new or unstable node thus serves nobody, and its arrival
 * changes nothing for the others. All nodes derive the same tiers from the log. Called from the node's loop only.
 */
final class PullTree {

    private static final int FIRST_TIER = 16;

    /** How many observers one of the tier above serves at most on average. */
    private static final int FAN_OUT = 6;

    /** The number of nodes that an observer tries before it turns to the voters. */
    private static final int CHOICES = 2;

    private static final int MAX_ROUTINE_BYTES = 8_192;

    /** For how long the tiers ignore a new leader. Its predecessor would serve from then on, although the log may not have its failure yet. */
    private static final long NEW_LEADER_NANOS = Duration.ofSeconds(2).toNanos();

    private final MachineContext context;

    /** The voters that serve, followed by the tiers of observers; empty if there is no tree. */
    private List<List<NodeId>> tiers = List.of();

    /** What the tiers were derived from; empty if there is no tree. */
    private Optional<Basis> basis = Optional.empty();

    private Optional<NodeId> latestLeader = Optional.empty();
    private Optional<NodeId> previousLeader = Optional.empty();
    private long leaderChangedNanos;

    private record Basis(Epoch epoch, long applied, Membership membership, Optional<NodeId> leader) {}

    private record Observer(NodeId id, long onlineSinceMillis) {}

    PullTree(MachineContext context) {
        this.context = context;
    }

    /** Returns whether an entry only renews leases. Only its author and the voters need it at once. */
    static boolean isRoutine(Entry entry) {
        if (entry.kind() != Entry.Kind.COMMAND || entry.payload().length() > MAX_ROUTINE_BYTES) {
            return false;
        }
        try {
            return Envelope.decode(entry.payload()).command().isRenewal();
        } catch (WireException e) {
            return false; // written by a newer version; this is handled when the entry is applied
        }
    }

    /** Arranges the tiers and tells Raft which nodes this one prefers. Call after a change of the failure decisions, the voters or the leader. */
    void update() {
        if (context.isLeader()) {
            notifyOrphans();
        }
        boolean applies = context.isLargeCluster
                && context.caughtUp
                && !context.raft.membership().needsObserverCopies();
        Optional<Basis> current = Optional.of(
                        new Basis(context.epoch, context.raft.applied(), context.raft.membership(), settledLeader()))
                .filter(any -> applies);
        if (!current.equals(basis)) {
            basis = current;
            tiers = current.map(this::arrange).orElse(List.of());
        }
        List<NodeId> upstreams = List.of();
        if (applies && !context.raft.membership().isVoter(context.self())) {
            int own = IntStream.range(1, tiers.size())
                    .filter(tier -> tiers.get(tier).contains(context.self()))
                    .findFirst()
                    .orElse(tiers.size() - 1);
            upstreams = choose(context.self(), tiers.get(own - 1));
        }
        if (!upstreams.equals(context.preferredUpstreams)) {
            context.preferredUpstreams = upstreams;
            context.raft(new RaftInput.Preferred(upstreams));
        }
    }

    /** Returns the leader that does not serve observers. */
    private Optional<NodeId> settledLeader() {
        Optional<NodeId> leader = context.leaderContact.map(MachineContext.LeaderContact::leader);
        if (!leader.equals(latestLeader)) {
            previousLeader = latestLeader;
            latestLeader = leader;
            leaderChangedNanos = context.now.nanos();
        }
        boolean isNew = context.now.nanos() - leaderChangedNanos < NEW_LEADER_NANOS;
        return previousLeader.filter(any -> isNew).or(() -> leader);
    }

    /** Returns the tiers. The last one is not full, so a new node belongs there. */
    private List<List<NodeId>> arrange(Basis current) {
        Membership membership = current.membership();
        List<Observer> observers = new ArrayList<>();
        for (Node node : context.state.table().view().nodes()) {
            if (!membership.isVoter(node.id()) && canServe(node.id())) {
                observers.add(new Observer(
                        node.id(),
                        context.state.nodeCondition(node.id()).orElseThrow().sinceMillis()));
            }
        }
        observers.sort(Comparator.comparingLong(Observer::onlineSinceMillis).thenComparing(Observer::id));
        List<NodeId> ordered = observers.stream().map(Observer::id).toList();
        List<List<NodeId>> arranged = new ArrayList<>();
        arranged.add(membership.voters().stream()
                .filter(voter -> canServe(voter) && !current.leader().equals(Optional.of(voter)))
                .toList());
        for (int start = 0, size = FIRST_TIER; start <= ordered.size(); start += size, size *= FAN_OUT) {
            arranged.add(ordered.subList(start, Math.min(ordered.size(), start + size)));
        }
        return arranged;
    }

    private boolean canServe(NodeId node) {
        return context.isOnlineInLog(node) && context.state.protocol(node) >= Protocol.IDLE_PULLS;
    }

    /** Notifies the nodes whose upstream node has been lost since the last update. They would learn of it only from that node, or by a timeout. */
    private void notifyOrphans() {
        for (int tier = 1; tier < tiers.size(); tier++) {
            List<NodeId> above = tiers.get(tier - 1);
            if (!above.stream().allMatch(context::isOnlineInLog)) {
                tiers.get(tier).stream()
                        .filter(context::isOnlineInLog)
                        .forEach(node -> notifyIfOrphaned(node, choose(node, above)));
            }
        }
    }

    private void notifyIfOrphaned(NodeId node, List<NodeId> upstreams) {
        upstreams.stream()
                .takeWhile(upstream -> !context.isOnlineInLog(upstream))
                .forEach(lost -> context.send(node, new MonitoringMessage.UpstreamLost(lost)));
    }

    /** Chooses by rendezvous hashing, so that the loss of a node moves only those that it has served. */
    private static List<NodeId> choose(NodeId observer, List<NodeId> candidates) {
        return candidates.stream()
                .sorted(Comparator.comparingLong(node -> RendezvousHash.of(observer, node)))
                .limit(CHOICES)
                .toList();
    }
}
