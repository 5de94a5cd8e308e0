package io.arewealive.core.consensus.raft;

import java.util.ArrayDeque;
import java.util.Optional;

/**
 * The leader's view of one voter's log, and of the messages in transit to that voter.
 *
 * <p>Until the leader knows where the two logs diverge, it probes with one append message at a time. After that, it
 * pipelines append messages until one is refused. If the leader's log no longer contains the entries that the voter
 * needs, the leader sends a snapshot first.
 */
final class FollowerProgress {

    private final ArrayDeque<Long> inFlight = new ArrayDeque<>();
    private long matched;
    private long next;
    private long lastResponseNanos;
    private long round;
    private long sentRound;
    private long sentCommit;
    private boolean probing = true;
    private boolean probeSent;
    private Optional<SnapshotMeta> snapshot = Optional.empty();
    private long offset;
    private boolean chunkSent;

    FollowerProgress(long next, long now) {
        this.next = next;
        this.lastResponseNanos = now;
    }

    /** Returns the index up to which the voter is known to have the leader's log on disk. */
    long matched() {
        return matched;
    }

    /** Returns the index of the next entry to send. */
    long next() {
        return next;
    }

    /** Returns when the voter last replied. */
    long lastResponseNanos() {
        return lastResponseNanos;
    }

    /** Returns the highest heartbeat round that the voter has replied to. */
    long round() {
        return round;
    }

    boolean maySend(int maxInFlight) {
        return probing ? !probeSent : inFlight.size() < maxInFlight;
    }

    void sent(long lastIndex) {
        if (probing) {
            probeSent = true;
        } else {
            inFlight.add(lastIndex);
            next = lastIndex + 1;
        }
    }

    /** Records the heartbeat round and commit index as sent. Returns true if either had not been sent yet. */
    boolean updateSent(long newRound, long newCommit) {
        boolean isChanged = newRound > sentRound || newCommit > sentCommit;
        sentRound = newRound;
        sentCommit = newCommit;
        return isChanged;
    }

    /** Returns whether the voter has this entry on disk and was sent a commit index that includes it. */
    boolean knowsCommitted(long index) {
        return matched >= index && sentCommit >= index;
    }

    /** Records a reply in this leader's term. */
    void answered(long answeredRound, long now) {
        lastResponseNanos = now;
        round = Math.max(round, answeredRound);
    }

    void accepted(long upTo) {
        matched = Math.max(matched, upTo);
        if (probing && upTo >= next - 1) {
            probing = false;
        }
        next = Math.max(next, matched + 1);
        while (!inFlight.isEmpty() && inFlight.getFirst() <= matched) {
            inFlight.removeFirst();
        }
    }

    void refused(long prevIndex, long hint) {
        boolean stale = prevIndex <= matched || (probing && prevIndex != next - 1);
        if (!stale) {
            probe(Math.max(matched + 1, Math.min(hint + 1, prevIndex)));
        }
    }

    /**
     * Returns the offset of the next snapshot chunk to send, or -1 while a chunk is in transit. Restarts at offset 0 if
     * the snapshot has changed.
     */
    long nextChunk(SnapshotMeta newest) {
        if (!snapshot.equals(Optional.of(newest))) {
            snapshot = Optional.of(newest);
            offset = 0;
            chunkSent = false;
        }
        if (chunkSent) {
            return -1;
        }
        chunkSent = true;
        return offset;
    }

    void snapshotAnswered(RaftMessage.SnapshotReply reply) {
        if (reply.installed()) {
            snapshot = Optional.empty();
            matched = Math.max(matched, reply.index());
            probe(Math.max(next, matched + 1));
        } else if (snapshot.map(SnapshotMeta::index).equals(Optional.of(reply.index()))) {
            chunkSent &= reply.offset() <= offset;
            offset = reply.offset();
        }
    }

    /** Allows a probe or a snapshot chunk to be sent again, because the previous one may have been lost. */
    void heartbeat() {
        probeSent = false;
        chunkSent = false;
    }

    private void probe(long from) {
        next = from;
        probing = true;
        probeSent = false;
        inFlight.clear();
    }
}
