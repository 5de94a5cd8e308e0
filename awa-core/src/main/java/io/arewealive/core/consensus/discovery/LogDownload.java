package io.arewealive.core.consensus.discovery;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.raft.StoredLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Assembles the log that a head row describes, by reading its blocks from newest to oldest. Blocks never change, so a
 * leader may keep appending to the log during the download.
 */
public final class LogDownload {
    private final LogHead head;
    private final long baseIndex;
    private final byte[] snapshot;
    private final Deque<LogBlock.Entries> chain = new ArrayDeque<>();
    private Membership membership = Membership.none();
    private LogBlock.Key nextPart;

    /**
     * Starts a download.
     *
     * @param knownIndex the index up to which this node already has the log
     */
    public LogDownload(LogHead head, long knownIndex) {
        StoredLog.Snapshot stored = head.log().snapshot();
        boolean needsSnapshot = knownIndex < stored.index();
        this.head = head;
        baseIndex = Math.max(knownIndex, stored.index());
        snapshot = new byte[needsSnapshot ? stored.bytes() : 0];
        nextPart = needsSnapshot ? stored.last() : LogBlock.Key.NONE;
        chain.add(head.log().tail());
    }

    public LogHead head() {
        return head;
    }

    /** Returns the block to read next; empty if the log is complete. */
    public Optional<LogBlock.Key> next() {
        return chain.getFirst().prevIndex() > baseIndex
                ? Optional.of(chain.getFirst().previous())
                : Optional.of(nextPart).filter(key -> !key.equals(LogBlock.Key.NONE));
    }

    /**
     * Adds the next needed blocks from the given map. Returns false if the map does not contain the next needed block.
     */
    public boolean add(Map<LogBlock.Key, LogBlock> blocks) {
        Optional<LogBlock.Key> first = next();
        for (var block = first.map(blocks::get); block.isPresent(); block = next().map(blocks::get)) {
            if (block.get() instanceof LogBlock.SnapshotPart part) {
                System.arraycopy(
                        part.data().array(),
                        0,
                        snapshot,
                        part.offset(),
                        part.data().length());
                membership = part.meta().membership();
                nextPart = part.previous();
            } else {
                chain.addFirst((LogBlock.Entries) block.get());
            }
        }
        return !next().equals(first);
    }

    /** Returns the complete log. */
    public RecoveredState result() {
        List<Entry> entries =
                chain.stream().flatMap(block -> block.entries().stream()).toList();
        int known = Math.toIntExact(baseIndex - chain.getFirst().prevIndex());
        long baseTerm = known == 0
                ? chain.getFirst().prevTerm()
                : entries.get(known - 1).term();
        return new RecoveredState(
                HardState.INITIAL,
                head.log().commit(),
                new SnapshotMeta(baseIndex, baseTerm, membership),
                Bytes.owning(snapshot),
                entries.subList(known, entries.size()));
    }
}
