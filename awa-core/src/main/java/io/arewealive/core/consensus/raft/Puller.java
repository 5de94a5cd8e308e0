package io.arewealive.core.consensus.raft;

import io.arewealive.core.consensus.raft.RaftMessage.Pull;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Pulls the log for a node that does not receive entries from the leader. It sends one long poll at a time to the
 * upstream node that {@link UpstreamChoice} selects. The next poll is sent when the received entries are on disk, and
 * so also reports that position. An upstream node is replaced if it replies late, is lost, or has not heard from a
 * leader recently.
 *
 * <p>Polls to a preferred node use the idle mode, unless this node or a node that pulls from it is waiting for an
 * entry.
 *
 * <p>A voter also pulls while it finds no leader. This is how a voter that was removed while it was offline learns of
 * its removal.
 */
final class Puller {

    /**
     * How many times this node polls a preferred upstream node that knows no leader before it switches to another node.
     * Together, these polls last as long as an election, so that an election does not make all observers switch to the
     * voters.
     */
    private static final int ELECTION_POLLS = 8;

    private final Replica replica;
    private final SnapshotReceiver snapshots;
    private final PullServer server;
    private final UpstreamChoice upstream;

    /** The node whose reply is pending. */
    private Optional<NodeId> asked = Optional.empty();

    /** The node that has answered the last poll. */
    private Optional<NodeId> answered = Optional.empty();

    private Pull.Mode askedMode = Pull.Mode.EAGER;
    private long id;
    private long deadline;
    private long retryAt;
    private long eagerUntil;
    private long reportedIndex;
    private Optional<NodeId> reportedTo = Optional.empty();
    private long nextReport;

    /** The number of consecutive upstream nodes that had not heard from a leader recently. */
    private int upstreamsWithoutLeader;

    Puller(Replica replica, SnapshotReceiver snapshots, PullServer server) {
        this.replica = replica;
        this.snapshots = snapshots;
        this.server = server;
        upstream = new UpstreamChoice(replica);
        retryAt = replica.now;
        eagerUntil = replica.now;
        nextReport = replica.now;
    }

    long deadline() {
        if (isWaiting()) {
            return deadline;
        }
        return retryAt > replica.now ? retryAt : TimingNanos.NEVER;
    }

    private boolean isWaiting() {
        return asked.isPresent() && asked.equals(upstream.current());
    }

    void reachable(List<NodeId> nodes) {
        upstream.setReachable(nodes);
    }

    void preferred(List<NodeId> nodes) {
        upstream.setPreferred(nodes);
    }

    /**
     * Called when a client on this node is waiting for an entry. Pulls all entries without delay for a while, because
     * the client is likely to send further requests.
     */
    void entriesAwaited() {
        eagerUntil = replica.now + replica.timingNanos.electionMax();
    }

    void lost(NodeId node) {
        upstream.avoid(node);
        suspected(node);
    }

    void suspected(NodeId node) {
        if (upstream.isCurrent(node)) {
            upstream.drop();
        }
    }

    /** Returns true if this node is waiting for a reply from the given node. */
    boolean awaits(NodeId node) {
        return isWaiting() && upstream.isCurrent(node);
    }

    void tick() {
        if (isWaiting() && replica.now >= deadline) {
            asked = Optional.empty();
            upstream.failed();
        }
    }

    /** Stops pulling because a leader sends entries to this node. */
    void stop() {
        asked = Optional.empty();
        retryAt = replica.now;
    }

    /** Handles a snapshot chunk, which also counts as the reply to the pending poll. */
    void chunkReceived() {
        asked = Optional.empty();
        entriesAwaited();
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
            answered = asked;
            asked = Optional.empty();
            if (!reply.entries().isEmpty() && replica.commit() < reply.commit()) {
                entriesAwaited();
            }
            checkUpstream(reply);
        }
        return true;
    }

    /** Sends the next poll if it is due, and reports the position of this node to the leader. */
    void pull() {
        if (!isWaiting() || (askedMode != Pull.Mode.EAGER && isEager())) {
            asked = Optional.empty();
        }
        boolean ready = asked.isEmpty()
                && replica.now >= retryAt
                && !replica.isInstalling()
                && replica.journal.durable() == replica.log.lastIndex();
        if (ready) {
            upstream.choose().ifPresent(this::ask);
        }
        if (isPositionDue()) {
            reportToLeader();
        }
    }

    private boolean isEager() {
        return replica.now < eagerUntil || server.hasEagerClients() || !upstream.isPreferred();
    }

    /**
     * Returns true if this node must report its log position to the leader now.
     *
     * <p>With few voters, this node reports all progress, because writes wait until an observer has them on disk.
     * Otherwise this node reports only larger steps, which saves the leader a message per observer and entry. The
     * leader then needs the position only to decide whether this node can become a voter.
     */
    private boolean isPositionDue() {
        long progress = replica.durableCommit() - reportedIndex;
        boolean isAwaited = reportedIndex == 0 || replica.membership().needsObserverCopies();
        return progress > (isAwaited ? 0 : replica.timing.promoteWithin() / 2);
    }

    private void ask(NodeId node) {
        asked = Optional.of(node);
        askedMode = isEager() ? Pull.Mode.EAGER : asked.equals(answered) ? Pull.Mode.IDLE : Pull.Mode.PROBE;
        answered = Optional.empty();
        id++;
        TimingNanos timing = replica.timingNanos;
        deadline = replica.now
                + switch (askedMode) {
                    case EAGER -> timing.pullTimeout();
                    case IDLE -> timing.idleTimeout();
                    case PROBE -> upstream.isFallback() ? timing.probeTimeout() : timing.idleTimeout();
                };
        replica.out.send(
                node,
                new Pull(
                        replica.term(),
                        id,
                        replica.commit(),
                        replica.durableCommit(),
                        snapshots.indexFrom(node),
                        snapshots.receivedFrom(node),
                        askedMode));
        if (!reportedTo.equals(replica.leader) && upstream.isPreferred()) {
            // Delay the first report, so that the observers do not all connect to a new leader at the same time.
            reportedTo = replica.leader;
            nextReport = replica.now + timing.firstPositionDelay(replica.random);
        }
        if (!reportedTo.equals(replica.leader) || replica.now >= nextReport) {
            reportToLeader();
        }
    }

    private void reportToLeader() {
        reportedIndex = replica.durableCommit();
        reportedTo = replica.leader;
        TimingNanos timing = replica.timingNanos;
        nextReport = replica.now
                + (upstream.isPreferred() ? timing.longPositionInterval(replica.random) : timing.positionInterval());
        replica.leader
                .filter(node -> !upstream.isCurrent(node))
                .ifPresent(node -> replica.out.send(node, new RaftMessage.Position(replica.term(), reportedIndex)));
    }

    /**
     * Updates the known leader from a reply if the reply's information is more recent. The reply's term is ignored,
     * because this node may be in a later term after an unsuccessful election.
     */
    private void learnLeader(RaftMessage.PullReply reply) {
        if (replica.role == RaftRole.OBSERVER && reply.leaderAgeNanos() >= 0) {
            reply.leader()
                    .filter(node -> !node.equals(replica.self))
                    .ifPresent(node -> replica.leaderContactReported(node, replica.now - reply.leaderAgeNanos()));
        }
    }

    private void checkUpstream(RaftMessage.PullReply reply) {
        TimingNanos timing = replica.timingNanos;
        if (reply.leaderAgeNanos() >= 0 && reply.leaderAgeNanos() <= timing.electionMax()) {
            upstreamsWithoutLeader = 0;
            upstream.succeeded();
            return;
        }
        boolean mayBeElecting = upstream.isPreferred() && upstreamsWithoutLeader < ELECTION_POLLS;
        if (!mayBeElecting) {
            upstream.failed();
        }
        if (reply.entries().isEmpty()) {
            // Retry soon, because another node may know the leader, as when many nodes start at once. Back off
            // gradually, because there may be no leader at all.
            upstreamsWithoutLeader++;
            retryAt = replica.now + Math.min(timing.heartbeat(), upstreamsWithoutLeader * timing.jitterMin());
        }
    }
}
