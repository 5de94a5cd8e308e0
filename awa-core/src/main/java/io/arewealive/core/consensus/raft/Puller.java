package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a node up to date to which no leader sends entries. It sends one long poll at a time to a random reachable voter, or to any reachable
 * node if no voter replies. The next poll follows when the received entries are on disk, and so also reports that position. An upstream node that is
 * late, lost or has not heard from a leader recently is replaced.
 *
 * <p>A voter also pulls while it finds no leader: a voter that was removed in its absence learns of that in this way.
 */
final class Puller {
    private static final int SELF_SUFFICIENT_VOTERS = 3;

    private final Replica replica;
    private final SnapshotReceiver snapshots;
    private List<NodeId> reachable = List.of();
    private Optional<NodeId> upstream = Optional.empty();
    private Optional<NodeId> previousUpstream = Optional.empty();
    private boolean waiting;
    private long id;
    private long deadline;
    private long retryAt;
    private long reportedIndex;
    private Optional<NodeId> reportedTo = Optional.empty();
    private long reportedAt;
    /** The number of consecutive upstream nodes that had not heard from a leader recently. */
    private int upstreamsWithoutLeader;

    /** The number of consecutive upstream nodes that did not reply. */
    private int silentUpstreams;

    Puller(Replica replica, SnapshotReceiver snapshots) {
        this.replica = replica;
        this.snapshots = snapshots;
        retryAt = replica.now;
    }

    long deadline() {
        if (waiting) {
            return deadline;
        }
        return retryAt > replica.now ? retryAt : TimingNanos.NEVER;
    }

    /** Sets the nodes to pull from. If another voter is among them, the upstream node is chosen again, so that the voters share the load. */
    void reachable(List<NodeId> nodes) {
        Membership membership = replica.membership();
        boolean hasNewVoter = nodes.stream()
                .anyMatch(node -> membership.isVoter(node) && !node.equals(replica.self) && !reachable.contains(node));
        reachable = nodes.stream().filter(node -> !node.equals(replica.self)).toList();
        if (upstream.filter(node -> !reachable.contains(node) || hasNewVoter).isPresent()) {
            dropUpstream();
        }
    }

    void suspected(NodeId node) {
        if (upstream.equals(Optional.of(node))) {
            dropUpstream();
        }
    }

    /** Returns whether a reply of this node is pending. */
    boolean awaits(NodeId node) {
        return waiting && upstream.equals(Optional.of(node));
    }

    void tick() {
        if (waiting && replica.now >= deadline) {
            silentUpstreams++;
            dropUpstream();
        }
    }

    /** Stops pulling because a leader sends to this node. */
    void stop() {
        waiting = false;
        retryAt = replica.now;
    }

    /** Handles a part of a snapshot, which also counts as a reply. */
    void chunkReceived() {
        waiting = false;
    }

    /** Handles a reply. Returns false if the two logs conflict in committed entries. */
    boolean receive(NodeId from, RaftMessage.PullReply reply) {
        boolean expected = awaits(from) && reply.id() == id;
        if (!reply.entries().isEmpty()) {
            switch (replica.merge(reply.prevIndex(), reply.prevTerm(), reply.entries())) {
                case DONE ->
                    replica.commitTo(Math.min(
                            reply.commit(), reply.prevIndex() + reply.entries().size()));
                case BEYOND, CONFLICT -> {}
                case DAMAGED -> {
                    return false;
                }
            }
        }
        learnLeader(reply);
        if (expected) {
            waiting = false;
            silentUpstreams = 0;
            checkUpstream(reply);
        }
        return true;
    }

    /** Sends the next poll if it is due, and reports the position of this node to the leader. */
    void pull() {
        boolean ready = !waiting
                && replica.now >= retryAt
                && !replica.isInstalling()
                && replica.journal.durable() == replica.log.lastIndex();
        if (ready) {
            chooseUpstream();
            upstream.ifPresent(this::ask);
        }
        if (isPositionDue()) {
            reportToLeader();
        }
    }

    /**
     * Returns whether the leader needs a new position at once. With few voters, writes wait for the disk of an observer. Otherwise the position
     * only has to be exact enough for a promotion, which spares the leader a message from each observer for each entry.
     */
    private boolean isPositionDue() {
        long progress = replica.durableCommit() - reportedIndex;
        boolean isAwaited = reportedIndex == 0 || replica.membership().voters().size() < SELF_SUFFICIENT_VOTERS;
        return progress > (isAwaited ? 0 : replica.timing.promoteWithin() / 2);
    }

    private void ask(NodeId node) {
        waiting = true;
        id++;
        deadline = replica.now + replica.timingNanos.pullTimeout();
        replica.out.send(
                node,
                new RaftMessage.Pull(
                        replica.term(),
                        id,
                        replica.commit(),
                        replica.durableCommit(),
                        snapshots.indexFrom(node),
                        snapshots.receivedFrom(node)));
        if (!reportedTo.equals(replica.leader)
                || replica.now - reportedAt >= replica.timingNanos.pullTimeout() + replica.timingNanos.electionMin()) {
            reportToLeader();
        }
    }

    private void reportToLeader() {
        reportedIndex = replica.durableCommit();
        reportedTo = replica.leader;
        reportedAt = replica.now;
        replica.leader
                .filter(node -> !upstream.equals(Optional.of(node)))
                .ifPresent(node -> replica.out.send(node, new RaftMessage.Position(replica.term(), reportedIndex)));
    }

    /** Adopts the most recent information about the leader regardless of its term: this node may be in a later term from an unsuccessful election. */
    private void learnLeader(RaftMessage.PullReply reply) {
        if (replica.role == RaftRole.OBSERVER && reply.leaderAgeNanos() >= 0) {
            reply.leader()
                    .filter(node -> !node.equals(replica.self))
                    .ifPresent(node -> replica.leaderContactReported(node, replica.now - reply.leaderAgeNanos()));
        }
    }

    private void checkUpstream(RaftMessage.PullReply reply) {
        boolean fresh = reply.leaderAgeNanos() >= 0 && reply.leaderAgeNanos() <= replica.timingNanos.electionMax();
        if (!fresh) {
            dropUpstream();
            if (reply.entries()
                    .isEmpty()) { // another node may know the leader, as when many nodes start at once; without a
                // leader, none does
                upstreamsWithoutLeader++;
                retryAt = replica.now
                        + Math.min(
                                replica.timingNanos.heartbeat(),
                                upstreamsWithoutLeader * replica.timingNanos.jitterMin());
            }
        } else {
            upstreamsWithoutLeader = 0;
        }
    }

    private void dropUpstream() {
        previousUpstream = upstream;
        upstream = Optional.empty();
        waiting = false;
    }

    private void chooseUpstream() {
        if (upstream.isEmpty()) {
            List<NodeId> candidates = reachable.stream()
                    .filter(node -> !replica.suspects.contains(node))
                    .toList();
            List<NodeId> voters =
                    candidates.stream().filter(replica.membership()::isVoter).toList();
            upstream = randomOf(silentUpstreams >= voters.size() ? candidates : voters);
        }
    }

    private Optional<NodeId> randomOf(List<NodeId> nodes) {
        List<NodeId> others = nodes.stream()
                .filter(node -> !previousUpstream.equals(Optional.of(node)))
                .toList();
        List<NodeId> pool = others.isEmpty() ? nodes : others;
        return pool.isEmpty() ? Optional.empty() : Optional.of(pool.get(replica.random.nextInt(pool.size())));
    }
}
