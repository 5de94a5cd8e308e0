package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a disk or the database has confirmed: the terms of its entries, and its votes. */
final class StoredCopy {
    private final Map<Long, NodeId> votes = new HashMap<>();
    private final TreeMap<Long, Long> terms = new TreeMap<>();
    private long snapshotIndex;
    private long term;

    void replaceBy(RecoveredState state) {
        assertTrue(state.hardState().term() >= term, "a confirmed term is lost");
        assertTrue(
                !votes.containsKey(state.hardState().term())
                        || state.hardState().vote().isPresent(),
                "a confirmed vote is lost");
        store(state.hardState());
        replaceBy(state.snapshot().index(), state.entries());
    }

    void replaceBy(long snapshot, List<Entry> entries) {
        snapshotIndex = snapshot;
        terms.clear();
        entries.forEach(entry -> terms.put(entry.index(), entry.term()));
    }

    void store(RaftEffect.Persist write) {
        write.hardState().ifPresent(this::store);
        write.truncateAfter().ifPresent(index -> terms.tailMap(index, false).clear());
        write.entries().forEach(entry -> terms.put(entry.index(), entry.term()));
    }

    void store(RaftEffect.PersistSnapshot write) {
        snapshotIndex = write.meta().index();
        terms.headMap(write.dropWholeLog() ? Long.MAX_VALUE : snapshotIndex, true)
                .clear();
    }

    void store(HardState state) {
        assertTrue(state.term() >= term, "a stored term decreases");
        term = state.term();
        state.vote()
                .ifPresent(
                        vote -> assertEquals(votes.computeIfAbsent(term, first -> vote), vote, "two votes in a term"));
    }

    /** A restored database may have any earlier term. */
    void forgetTerm() {
        term = 0;
    }

    long term() {
        return term;
    }

    long snapshotIndex() {
        return snapshotIndex;
    }

    long lastIndex() {
        return terms.isEmpty() ? snapshotIndex : terms.lastKey();
    }

    boolean holds(long index, long entryTerm) {
        return index <= snapshotIndex || terms.getOrDefault(index, -1L) == entryTerm;
    }

    boolean hasVoted(long inTerm, NodeId candidate) {
        return candidate.equals(votes.get(inTerm));
    }
}
