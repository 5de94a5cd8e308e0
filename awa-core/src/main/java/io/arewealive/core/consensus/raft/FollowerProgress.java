package io.arewealive.core.consensus.raft;

import java.util.ArrayDeque;
import java.util.Optional;

/**
 * The progress of one voter's log as known to the leader, and the messages in transit to it.
 *
 * <p>Until the point where the two logs diverge is known, the leader probes for it with one append message at a time. After that, append messages
 * follow each other without waiting, until one is refused. If the leader's log no longer contains the entries that the voter needs, a snapshot is
 * sent first.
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

    /** Returns the index up to which the voter's log is known to equal the leader's and to be on its disk. */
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

    /** Returns the highest round that the voter has replied to. */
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

    /** Returns whether the round or commit index has not been sent yet, and records both as sent. */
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

    /** Returns the offset of the next part of the snapshot to send; -1 while a part is in transit. Starts from the beginning with a new snapshot. */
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

    /** Allows a probe or a part of a snapshot to be sent again, because the previous one may be lost. */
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
