package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Evaluates quorums according to the {@link QuorumRule}. During a voter change, both the old and the new voters must
 * have a quorum. An empty set of voters has no quorum.
 */
final class Majority {

    private Majority() {}

    /** Returns whether a quorum satisfies the predicate. */
    static boolean of(Membership membership, Predicate<NodeId> yes) {
        return ofSet(membership.rule(), membership.voters(), yes)
                && (!membership.isJoint() || ofSet(membership.outgoingRule(), membership.outgoing(), yes));
    }

    /** Returns the highest value that a quorum has reached; {@link Long#MIN_VALUE} if there are no voters. */
    static long reached(Membership membership, ToLongFunction<NodeId> value) {
        long incoming = reachedInSet(membership.rule(), membership.voters(), value);
        return membership.isJoint()
                ? Math.min(incoming, reachedInSet(membership.outgoingRule(), membership.outgoing(), value))
                : incoming;
    }

    private static boolean ofSet(QuorumRule rule, Set<NodeId> voters, Predicate<NodeId> yes) {
        return reachedInSet(rule, voters, voter -> yes.test(voter) ? 1 : 0) > 0;
    }

    private static long reachedInSet(QuorumRule rule, Set<NodeId> voters, ToLongFunction<NodeId> value) {
        if (voters.isEmpty()) {
            return Long.MIN_VALUE;
        }
        long[] values = new long[voters.size()];
        int count = 0;
        for (NodeId voter : voters) {
            values[count++] = value.applyAsLong(voter);
        }
        Arrays.sort(values);
        return switch (rule) {
            case MAJORITY -> values[count - quorum(count)];
            case DATABASE -> value.applyAsLong(Membership.DATABASE);
            case WHEEL -> Math.max(values[0], Math.min(values[count - 1], value.applyAsLong(Membership.DATABASE)));
        };
    }

    private static int quorum(int voters) {
        return voters / 2 + 1;
    }
}
