package io.arewealive.core.consensus.machine.membership;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.QuorumChoice;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Selects the voters on the leader. With a majority quorum, the voters are an odd number of nodes that have caught up,
 * up to the configured maximum, or two nodes with a tie-breaker outside the cluster ({@link TwoNodeQuorum}).
 *
 * <ul>
 *   <li>One voter becomes three when two more nodes have caught up. One voter becomes two only if both reach a
 *       tie-breaker, because the loss of either would otherwise stop the cluster. The pair remains as long as both have
 *       a tie-breaker configured, reachable or not, and until a third node has caught up. If one of the two is offline
 *       at that time, the third node takes its place.
 *   <li>A voter that is about to stop is replaced by a node that has caught up and is not a witness. If there is none,
 *       a permanent node remains a voter, because it will return. Any majority of the voters can then continue, in
 *       whatever order they were stopped.
 *   <li>An ephemeral node that stops, and a node whose table entry was deleted, always lose their vote. The number of
 *       voters then shrinks to the next odd number.
 *   <li>A voter that has been offline or unable to write its log for a minute is replaced if possible; an ephemeral
 *       voter after five seconds. Without a replacement, the number of voters does not shrink.
 *   <li>Nodes that an operator has added as voters are selected first. If the maximum is reached, they replace voters
 *       that no operator has added.
 *   <li>A witness votes only while there are too few other nodes. It lets a cluster of two nodes survive the loss of
 *       either, and is replaced by a third node that has caught up.
 *   <li>Voters are spread over the zones as evenly as the operator's choices allow. To achieve that, a witness may keep
 *       its vote although a third node is available.
 * </ul>
 *
 * <p>Called from the node's loop only.
 */
final class VoterSelection {

    static final long REPLACE_AFTER_NANOS = Duration.ofSeconds(60).toNanos();
    private static final long REPLACE_EPHEMERAL_AFTER_NANOS =
            Duration.ofSeconds(5).toNanos();

    private final MachineContext context;
    private final Map<NodeId, Long> awaySince = new HashMap<>();

    VoterSelection(MachineContext context) {
        this.context = context;
    }

    /**
     * Returns the membership to change to; empty if the current membership should stay.
     *
     * @param lagAllowed how many entries a new voter may be behind the end of the log
     */
    Optional<Membership> select(Set<NodeId> leaving, int max, int lagAllowed) {
        RaftView raft = context.raft();
        Membership current = raft.membership();
        updateAbsences(current.voters());
        List<NodeId> candidates = findCandidates(current.voters(), leaving, lagAllowed);
        Optional<Set<NodeId>> yielded =
                QuorumChoice.yieldsToDatabase(context) ? withSuccessor(candidates) : Optional.empty();
        if (yielded.isPresent()) {
            return yielded.map(Membership::of);
        }
        QuorumSetting setting = QuorumChoice.agreed(context);
        boolean canChangeOver = setting != QuorumSetting.INSTANCES
                && raft.database().hasLog()
                && !raft.database().isLate()
                && !raft.isAlone();
        if (!current.usesDatabase() && !canChangeOver) {
            return selectMajority(candidates, leaving, max).map(Membership::of);
        }
        // Make the database alone the quorum only if the database has the log and responds in time. Once the database
        // alone is the quorum, its failure stops all writes, even if the other voters return.
        return Optional.of(selectWithDatabase(setting, candidates, leaving, max))
                .filter(next -> raft.isSettled() && !next.voters().isEmpty() && !next.equals(current))
                .filter(next -> !next.isOpen()
                        || current.isOpen()
                        || (raft.database().hasLog() && !raft.database().isLate()));
    }

    /** Gives this node's vote to an instance with a database, unless such an instance is a voter already. */
    private Optional<Set<NodeId>> withSuccessor(List<NodeId> candidates) {
        Set<NodeId> wanted = new TreeSet<>(context.raft().membership().voters());
        Predicate<NodeId> isSuccessor = id -> context.isOnline(id) && QuorumChoice.canLeadWithDatabase(context, id);
        Optional<NodeId> successor = candidates.stream().filter(isSuccessor).findFirst();
        if (successor.isEmpty() || wanted.stream().anyMatch(isSuccessor) || !wanted.remove(context.self())) {
            return Optional.empty();
        }
        wanted.add(successor.get());
        return Optional.of(wanted);
    }

    /**
     * Selects the voters when the database is part of the quorum.
     *
     * <ul>
     *   <li>All working nodes vote, up to the maximum.
     *   <li>A silent voter is removed quickly. If the database fails, running work continues only while all voters
     *       respond.
     *   <li>A leader that is stopping makes the database alone the quorum, because its successors may be stopping, too.
     * </ul>
     */
    private Membership selectWithDatabase(
            QuorumSetting setting, List<NodeId> candidates, Set<NodeId> leaving, int max) {
        Membership current = context.raft().membership();
        long patience = current.rule() == QuorumRule.WHEEL
                ? context.tuning().raft().electionMin().toNanos()
                : 0;
        Set<NodeId> wanted = new TreeSet<>(current.voters());
        wanted.removeIf(id -> !mayVote(id)
                || leaving.contains(id)
                || (setting != QuorumSetting.INSTANCES
                        && !QuorumChoice.wantsDatabase(context, id).orElse(true))
                || (awaySince.containsKey(id) && context.nanos() - awaySince.get(id) >= patience));
        if (candidates.remove(context.self())) {
            wanted.add(context.self());
        }
        candidates.removeIf(id -> !QuorumChoice.wantsDatabase(context, id).orElse(false)
                || context.discovery().isUnregistered(id));
        List<NodeId> usable = withWorkingVoters(candidates, leaving);
        while (wanted.size() < max && !candidates.isEmpty()) {
            wanted.add(candidates.remove(0));
        }
        replaceWitnesses(wanted, candidates);
        preferAdded(wanted, candidates);
        shrinkTo(wanted, setting == QuorumSetting.INSTANCES ? odd(Math.min(max, wanted.size())) : max);
        spread(wanted, usable);
        boolean hasUntried = current.isOpen()
                && wanted.stream().anyMatch(id -> context.raft().position(id).orElse(0) == 0);
        boolean stops = leaving.contains(context.self());
        if (wanted.isEmpty() && stops) {
            wanted.add(context.self());
        }
        boolean handsOver = stops
                && setting != QuorumSetting.INSTANCES
                && !context.raft().database().isLate();
        return Membership.of(wanted, handsOver || hasUntried ? QuorumRule.DATABASE : setting.ruleFor(wanted.size()));
    }

    private Optional<Set<NodeId>> selectMajority(List<NodeId> candidates, Set<NodeId> leaving, int max) {
        RaftView raft = context.raft();
        Set<NodeId> now = raft.membership().voters();
        if (now.size() == 2 && !awaySince.isEmpty() && !candidates.isEmpty()) {
            // Remove the absent voter first, and add the candidate in a later change. If one change did both, the
            // candidate could end up with a longer log than this node. Neither node could then be elected: the
            // candidate would refuse to vote for this node, and would itself need the vote of the absent voter.
            return raft.isAlone() ? Optional.of(Set.of(context.self())) : Optional.empty();
        }
        List<NodeId> usable = withWorkingVoters(candidates, leaving);
        Set<NodeId> wanted = new TreeSet<>(now);
        boolean mustShrink =
                wanted.removeIf(id -> !mayVote(id) || (leaving.contains(id) && !Roles.keepsVote(context, id)));
        for (NodeId id : List.copyOf(wanted)) {
            boolean hasReplacement = !candidates.isEmpty() && (isReplaceable(id) || !isWitness(candidates.get(0)));
            if (hasReplacement && (isReplaceable(id) || leaving.contains(id))) {
                wanted.remove(id);
                wanted.add(candidates.remove(0));
            }
        }
        int target = odd(Math.min(max, wanted.size() + candidates.size()));
        if (!mustShrink) {
            target = Math.max(target, odd(now.size()));
        }
        while (wanted.size() < target && !candidates.isEmpty()) {
            wanted.add(candidates.remove(0));
        }
        replaceWitnesses(wanted, candidates);
        if (wanted.size() >= odd(max)) {
            preferAdded(wanted, candidates);
        }
        Set<NodeId> available = new TreeSet<>(wanted);
        available.addAll(candidates);
        if (available.size() == 2
                && max > 1
                && available.stream().allMatch(id -> fitsPair(id, available.equals(now), leaving))) {
            wanted = available;
        } else {
            shrinkTo(wanted, Math.max(1, odd(Math.min(wanted.size(), max))));
            spread(wanted, usable);
        }
        return wanted.isEmpty() || wanted.equals(now) ? Optional.empty() : Optional.of(wanted);
    }

    /**
     * Returns true if a node can be one of two voters with a tie-breaker. To become a pair, both nodes must work and
     * reach the same tie-breaker. To remain a pair, it is enough that both have a tie-breaker configured.
     */
    private boolean fitsPair(NodeId id, boolean isPair, Set<NodeId> leaving) {
        TieBreakerPlace place = context.tieBreakerOf(id);
        return !isWitness(id)
                && (isPair
                        ? place.isGiven()
                        : place.isReached()
                                && place.equals(context.member().tieBreaker())
                                && !awaySince.containsKey(id)
                                && !leaving.contains(id));
    }

    private void replaceWitnesses(Set<NodeId> wanted, List<NodeId> candidates) {
        for (NodeId id : List.copyOf(wanted)) {
            if (isWitness(id) && !candidates.isEmpty() && !isWitness(candidates.get(0))) {
                wanted.remove(id);
                wanted.add(candidates.remove(0));
            }
        }
    }

    private void preferAdded(Set<NodeId> wanted, List<NodeId> candidates) {
        List<NodeId> others =
                leastValuableFirst(wanted).stream().filter(id -> !isAdded(id)).toList();
        List<NodeId> added = candidates.stream().filter(this::isAdded).toList();
        for (int i = 0; i < Math.min(others.size(), added.size()); i++) {
            wanted.remove(others.get(i));
            wanted.add(added.get(i));
            candidates.remove(added.get(i));
        }
    }

    /** Returns the current voters that may vote and are neither leaving nor absent, followed by the candidates. */
    private List<NodeId> withWorkingVoters(List<NodeId> candidates, Set<NodeId> leaving) {
        List<NodeId> usable = new ArrayList<>(context.raft().membership().voters());
        usable.removeIf(id -> !mayVote(id) || leaving.contains(id) || awaySince.containsKey(id));
        usable.addAll(candidates);
        return usable;
    }

    /**
     * Spreads the voters over the zones, by moving votes from the zones with the most voters to zones with at least two
     * fewer. Nodes without a zone count as one zone, which never gains a vote.
     */
    private void spread(Set<NodeId> wanted, List<NodeId> usable) {
        ToLongFunction<NodeId> votesInZone = id -> wanted.stream()
                .map(context::zoneOf)
                .filter(context.zoneOf(id)::equals)
                .count();
        for (int moves = 0; moves < wanted.size(); moves++) {
            Optional<NodeId> to = usable.stream()
                    .filter(id -> !wanted.contains(id) && context.zoneOf(id).isPresent())
                    .min(Comparator.comparingLong(votesInZone).thenComparing(this::isWitness));
            Optional<NodeId> from = to.flatMap(target -> leastValuableFirst(wanted).stream()
                    .filter(id -> !isAdded(id) && votesInZone.applyAsLong(id) >= votesInZone.applyAsLong(target) + 2)
                    .min(Comparator.comparingLong(votesInZone)
                            .reversed()
                            .thenComparing(context.self()::equals)
                            .thenComparing(context.raft().membership()::isVoter)));
            if (from.isEmpty()) {
                return;
            }
            wanted.remove(from.get());
            wanted.add(to.orElseThrow());
        }
    }

    private void shrinkTo(Set<NodeId> wanted, int size) {
        for (NodeId id : leastValuableFirst(wanted)) {
            if (wanted.size() <= size) {
                return;
            }
            wanted.remove(id);
        }
    }

    /** Sorts nodes by their value as voters, the least valuable first. */
    private List<NodeId> leastValuableFirst(Set<NodeId> nodes) {
        List<NodeId> byValue = new ArrayList<>(nodes);
        byValue.sort(Comparator.comparing((NodeId id) -> context.isOnline(id))
                .thenComparing(id -> !isWitness(id))
                .thenComparing(this::isAdded)
                .thenComparing(id -> id.equals(context.self()))
                .thenComparing(Comparator.reverseOrder()));
        return byValue;
    }

    /** Returns the nodes that could become voters, witnesses last. */
    private List<NodeId> findCandidates(Set<NodeId> now, Set<NodeId> leaving, int lagAllowed) {
        List<NodeId> candidates = new ArrayList<>();
        for (Node node : context.state().table().view().nodes()) {
            long position = context.raft().position(node.id()).orElse(0);
            boolean caughtUp = node.id().equals(context.self())
                    || (position > 0 && context.raft().lastIndex() - position <= lagAllowed);
            if (!now.contains(node.id())
                    && !leaving.contains(node.id())
                    && mayVote(node.id())
                    && context.isOnline(node.id())
                    && context.peers().canWrite(node.id())
                    && caughtUp) {
                candidates.add(node.id());
            }
        }
        candidates.sort(Comparator.comparing(this::isWitness).thenComparing(id -> !isAdded(id)));
        return candidates;
    }

    private void updateAbsences(Set<NodeId> voters) {
        awaySince.keySet().retainAll(voters);
        for (NodeId id : voters) {
            if (context.isOnline(id)
                    && context.peers().canWrite(id)
                    && !context.raft().database().silentVoters().contains(id)) {
                awaySince.remove(id);
            } else {
                awaySince.putIfAbsent(id, context.nanos());
            }
        }
    }

    private boolean isReplaceable(NodeId id) {
        Long since = awaySince.get(id);
        long limit = Roles.keepsVote(context, id) ? REPLACE_AFTER_NANOS : REPLACE_EPHEMERAL_AFTER_NANOS;
        return since != null && context.nanos() - since > limit;
    }

    private boolean mayVote(NodeId id) {
        return context.state()
                .table()
                .find(id)
                .filter(node -> node.votes().mayVote())
                .isPresent();
    }

    private boolean isAdded(NodeId id) {
        return context.state()
                .table()
                .find(id)
                .filter(node -> node.votes() == Votes.ADDED)
                .isPresent();
    }

    private boolean isWitness(NodeId id) {
        return Roles.isWitness(context, id);
    }

    private static int odd(int number) {
        return number % 2 == 0 ? Math.max(0, number - 1) : number;
    }
}
