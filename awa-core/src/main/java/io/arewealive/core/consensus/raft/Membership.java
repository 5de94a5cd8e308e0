package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The voters. While {@code outgoing} is not empty, the change of voters is joint: a decision needs a majority of both sets (Raft thesis 4.3).
 *
 * @param voters the voters; during a change, the new ones
 * @param outgoing during a change, the previous voters; otherwise empty
 */
public record Membership(SortedSet<NodeId> voters, SortedSet<NodeId> outgoing) {

    /** Copies the sets. */
    public Membership {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        outgoing = Collections.unmodifiableSortedSet(new TreeSet<>(outgoing));
    }

    /** Returns the membership of a node that has not joined yet. Without voters, it never campaigns. */
    public static Membership none() {
        return of(Set.of());
    }

    /** Returns a membership that is not changing. */
    public static Membership of(Set<NodeId> voters) {
        return new Membership(new TreeSet<>(voters), new TreeSet<>());
    }

    /** Returns whether there are so few voters that a write may wait for the disk of an observer. */
    public boolean needsObserverCopies() {
        return voters.size() < 3;
    }

    /** Returns whether the voters are changing. */
    public boolean isJoint() {
        return !outgoing.isEmpty();
    }

    /**
     * Returns the voters that decide if one node of a pair continues without the other: each set of exactly these two nodes is reduced to the
     * one.
     */
    Membership without(NodeId other, NodeId one) {
        Set<NodeId> pair = Set.of(one, other);
        SortedSet<NodeId> alone = new TreeSet<>(Set.of(one));
        return new Membership(voters.equals(pair) ? alone : voters, outgoing.equals(pair) ? alone : outgoing);
    }

    /** Returns whether the node is in either set. */
    public boolean isVoter(NodeId node) {
        return voters.contains(node) || outgoing.contains(node);
    }
}
