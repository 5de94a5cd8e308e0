package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Linearizable reads without log entries (Raft thesis 6.4): records the commit index, sends heartbeats to all voters,
 * and completes a read once a quorum has replied to that round or a later one. All reads of a step share a round.
 */
final class ReadIndexRounds {

    private record Batch(long round, long index, List<Long> tokens) {}

    private final RaftOutbox out;
    private final ArrayDeque<Batch> asked = new ArrayDeque<>();
    private List<Long> waiting = new ArrayList<>();
    private int size;
    private boolean isDue;

    ReadIndexRounds(RaftOutbox out) {
        this.out = out;
    }

    int size() {
        return size;
    }

    void add(RaftInput.Read read) {
        waiting.add(read.token());
        size++;
        isDue |= read.isUrgent();
    }

    /** Makes the waiting non-urgent reads due, so that they are sent together with the heartbeat. */
    void heartbeat() {
        isDue = !waiting.isEmpty();
    }

    /** Returns whether waiting reads need a new round now. */
    boolean areDue() {
        return isDue;
    }

    boolean awaitReplies() {
        return isDue || !asked.isEmpty();
    }

    /** Assigns the waiting reads to this round. */
    void ask(long round, long commit) {
        asked.add(new Batch(round, commit, waiting));
        waiting = new ArrayList<>();
        isDue = false;
    }

    /** Completes the reads of all rounds up to this one, which a quorum has confirmed. */
    void confirmed(long round) {
        while (!asked.isEmpty() && asked.getFirst().round() <= round) {
            Batch batch = asked.removeFirst();
            size -= batch.tokens().size();
            batch.tokens().forEach(token -> out.add(new RaftEffect.ReadReady(token, batch.index())));
        }
    }

    void drop(RaftEffect.Dropped.Reason reason, Optional<NodeId> leader) {
        asked.forEach(batch -> batch.tokens().forEach(token -> out.add(new RaftEffect.Dropped(token, reason, leader))));
        waiting.forEach(token -> out.add(new RaftEffect.Dropped(token, reason, leader)));
        asked.clear();
        waiting.clear();
        size = 0;
        isDue = false;
    }
}
