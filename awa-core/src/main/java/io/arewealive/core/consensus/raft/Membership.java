package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The voters of the cluster and their quorum rule. While {@code outgoing} is not empty, a voter change is in its joint
 * phase: a decision needs a quorum of both sets (Raft thesis 4.3).
 *
 * @param voters the voters; during a change, the new voters
 * @param outgoing during a change, the previous voters; otherwise empty
 */
public record Membership(
        SortedSet<NodeId> voters, SortedSet<NodeId> outgoing, QuorumRule rule, QuorumRule outgoingRule) {

    /** The pseudo node id that represents the database when the members of a quorum are counted. */
    public static final NodeId DATABASE = new NodeId(new UUID(-1, 0));

    /** Copies the sets. */
    public Membership {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        outgoing = Collections.unmodifiableSortedSet(new TreeSet<>(outgoing));
        outgoingRule = outgoing.isEmpty() ? rule : outgoingRule;
    }

    /** Creates a membership in which majorities decide. */
    public Membership(SortedSet<NodeId> voters, SortedSet<NodeId> outgoing) {
        this(voters, outgoing, QuorumRule.MAJORITY, QuorumRule.MAJORITY);
    }

    /** Returns the membership of a node that has not joined yet. Without voters, it never campaigns. */
    public static Membership none() {
        return of(Set.of());
    }

    /** Returns a membership that is not changing. */
    public static Membership of(Set<NodeId> voters) {
        return of(voters, QuorumRule.MAJORITY);
    }

    /** Returns a membership with this rule that is not changing. */
    public static Membership of(Set<NodeId> voters, QuorumRule rule) {
        return new Membership(new TreeSet<>(voters), new TreeSet<>(), rule, rule);
    }

    /** Returns true if the new or the outgoing voters use this quorum rule. */
    public boolean has(QuorumRule wanted) {
        return rule == wanted || outgoingRule == wanted;
    }

    /** Returns whether the database is a member of the quorum. */
    public boolean usesDatabase() {
        return has(QuorumRule.DATABASE) || has(QuorumRule.WHEEL);
    }

    /** Returns true if the database alone is the quorum, so that any node may become the leader. */
    public boolean isOpen() {
        return rule == QuorumRule.DATABASE && outgoingRule == QuorumRule.DATABASE;
    }

    /**
     * Returns true if the members that satisfy the predicate form a quorum. The predicate may also be called with
     * {@link #DATABASE}.
     */
    public boolean hasQuorum(Predicate<NodeId> counts) {
        return Majority.of(this, counts);
    }

    /** Returns the new and the outgoing voters. */
    public Stream<NodeId> allVoters() {
        return Stream.concat(voters.stream(), outgoing.stream()).distinct();
    }

    /** Returns true if there are so few voters that a write may also wait until an observer has it on disk. */
    public boolean needsObserverCopies() {
        return voters.size() < 3;
    }

    /** Returns whether the voters are changing. */
    public boolean isJoint() {
        return !outgoing.isEmpty();
    }

    /**
     * Returns the membership that applies while one node of a pair continues alone. Each majority-rule voter set that
     * consists of exactly these two nodes is reduced to the survivor.
     */
    Membership without(NodeId other, NodeId survivor) {
        Set<NodeId> pair = Set.of(survivor, other);
        SortedSet<NodeId> alone = new TreeSet<>(Set.of(survivor));
        return new Membership(
                rule == QuorumRule.MAJORITY && voters.equals(pair) ? alone : voters,
                outgoingRule == QuorumRule.MAJORITY && outgoing.equals(pair) ? alone : outgoing,
                rule,
                outgoingRule);
    }

    /** Returns true if the node is among the new or the outgoing voters. */
    public boolean isVoter(NodeId node) {
        return voters.contains(node) || outgoing.contains(node);
    }
}
