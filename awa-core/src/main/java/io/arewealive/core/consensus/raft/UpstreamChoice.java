package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Chooses the upstream node from which this node pulls the log: first the preferred nodes in order, then a random
 * voter, and any reachable node if no voter knows a leader. A choice is kept until it fails or a better one appears.
 * While preferred nodes exist, this node periodically returns to the first of them.
 */
final class UpstreamChoice {

    /** How long an upstream node other than the first preferred node is kept, as a multiple of {@code electionMax}. */
    private static final int FALLBACK_ELECTIONS = 15;

    private final Replica replica;
    private List<NodeId> reachable = List.of();
    private List<NodeId> preferred = List.of();
    private Optional<NodeId> current = Optional.empty();
    private Optional<NodeId> previous = Optional.empty();
    private long chosenAt;

    /** The preferred nodes that have failed since this node last returned to its first preferred node. */
    private final Set<NodeId> failedPreferred = new HashSet<>();

    /**
     * The number of consecutive non-preferred nodes that have failed. Once it reaches the number of reachable voters,
     * other nodes are tried too, because this node's list of voters may be outdated.
     */
    private int failedNodes;

    UpstreamChoice(Replica replica) {
        this.replica = replica;
    }

    Optional<NodeId> current() {
        return current;
    }

    boolean isCurrent(NodeId node) {
        return current.equals(Optional.of(node));
    }

    boolean isPreferred() {
        return current.filter(preferred::contains).isPresent();
    }

    /** Returns whether the current node replaces a preferred one that has failed. */
    boolean isFallback() {
        return !failedPreferred.isEmpty();
    }

    /**
     * Sets the nodes that can be pulled from. If they include a newly reachable voter, a non-preferred upstream node is
     * chosen again, so that the voters share the load.
     */
    void setReachable(List<NodeId> nodes) {
        Membership membership = replica.membership();
        boolean hasNewVoter = nodes.stream()
                .anyMatch(node -> membership.isVoter(node) && !node.equals(replica.self) && !reachable.contains(node));
        reachable = nodes.stream().filter(node -> !node.equals(replica.self)).toList();
        if (!isPreferred()
                && current.filter(node -> !reachable.contains(node) || hasNewVoter)
                        .isPresent()) {
            drop();
        }
    }

    void setPreferred(List<NodeId> nodes) {
        boolean hasSameFirst =
                nodes.stream().findFirst().equals(preferred.stream().findFirst());
        preferred = nodes;
        failedPreferred.retainAll(nodes);
        if (!hasSameFirst) {
            returnToFirst();
        }
    }

    private void returnToFirst() {
        failedPreferred.clear();
        boolean staysValid = preferred.isEmpty()
                ? current.filter(reachable::contains).isPresent()
                : current.equals(firstPreferred());
        if (!staysValid) {
            drop();
        }
    }

    /** Records a reply with recent information about the leader. */
    void succeeded() {
        failedNodes = 0;
        if (!preferred.isEmpty() && replica.now - chosenAt > FALLBACK_ELECTIONS * replica.timingNanos.electionMax()) {
            chosenAt = replica.now;
            returnToFirst();
        }
    }

    /** Drops the current upstream node, because it did not reply or has not heard from a leader recently. */
    void failed() {
        if (isPreferred()) {
            current.ifPresent(failedPreferred::add);
        } else {
            failedNodes++;
        }
        drop();
    }

    /** Marks a preferred node as failed, so that it is skipped when the next upstream node is chosen. */
    void avoid(NodeId node) {
        failedPreferred.add(node);
    }

    void drop() {
        previous = current;
        current = Optional.empty();
    }

    /** Returns the current node, after choosing one if there is none. */
    Optional<NodeId> choose() {
        if (current.isEmpty()) {
            chosenAt = replica.now;
            current = firstPreferred().or(this::anyOther);
        }
        return current;
    }

    private Optional<NodeId> firstPreferred() {
        return preferred.stream()
                .filter(node -> !failedPreferred.contains(node) && !replica.suspects.contains(node))
                .findFirst();
    }

    private Optional<NodeId> anyOther() {
        List<NodeId> candidates = reachable.stream()
                .filter(node -> !replica.suspects.contains(node))
                .toList();
        List<NodeId> voters =
                candidates.stream().filter(replica.membership()::isVoter).toList();
        List<NodeId> nodes = failedNodes >= voters.size() ? candidates : voters;
        List<NodeId> others = nodes.stream()
                .filter(node -> !previous.equals(Optional.of(node)))
                .toList();
        List<NodeId> pool = others.isEmpty() ? nodes : others;
        return pool.isEmpty() ? Optional.empty() : Optional.of(pool.get(replica.random.nextInt(pool.size())));
    }
}
