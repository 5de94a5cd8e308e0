package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;

/**
 * The follower side of log replication: accepts the leader's entries and replies to them. A reply to entries waits
 * until they are on disk. A reply to a heartbeat is sent immediately, and reports the position that is on disk at that
 * time.
 */
final class Follower {

    private final Replica replica;
    private long term;
    /** The index up to which this node's log is known to match the log of the leader of {@code term}. */
    private long matchedIndex;

    private long round;
    private long repliedRound;
    private long repliedMatched;
    private boolean replyRequired;

    Follower(Replica replica) {
        this.replica = replica;
    }

    /**
     * Handles an append message of the current term's leader. Returns false if the two logs conflict in committed
     * entries.
     */
    boolean append(NodeId from, RaftMessage.Append message) {
        startTerm(message.term());
        round = Math.max(round, message.round());
        switch (replica.merge(message.prevIndex(), message.prevTerm(), message.entries())) {
            case DONE -> {
                matchedIndex = Math.max(
                        matchedIndex, message.prevIndex() + message.entries().size());
                replica.commitTo(Math.min(message.commit(), matchedIndex));
                replyRequired |= !message.entries().isEmpty() && replica.journal.durable() >= matchedIndex;
            }
            case BEYOND -> refuse(from, message, replica.log.lastIndex());
            case CONFLICT -> refuse(from, message, replica.commit());
            case DAMAGED -> {
                return false;
            }
        }
        return true;
    }

    /** Replies to the leader if there is something to report. */
    void reply() {
        if (term != replica.term() || replica.leader.isEmpty()) {
            return;
        }
        long matched = Math.min(matchedIndex, replica.journal.durable());
        if (replyRequired || round > repliedRound || matched > repliedMatched) {
            replica.out.send(replica.leader.get(), new RaftMessage.AppendReply(term, round, matched));
            replyRequired = false;
            repliedRound = round;
            repliedMatched = matched;
        }
    }

    private void refuse(NodeId from, RaftMessage.Append message, long hint) {
        replica.out.send(from, new RaftMessage.AppendRefused(replica.term(), round, message.prevIndex(), hint));
        repliedRound = round;
    }

    private void startTerm(long current) {
        if (term != current) {
            term = current;
            matchedIndex = 0;
            round = 0;
            repliedRound = 0;
            repliedMatched = 0;
            replyRequired = false;
        }
    }
}
