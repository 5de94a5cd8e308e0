package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.StoredLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;

/**
 * The indexes and terms of a log, for comparing it with another log of the same epoch. Entries before {@code baseIndex}
 * have been compacted, so a comparison can be inconclusive.
 *
 * @param terms returns the term at an index from {@code baseIndex} to {@code lastIndex}
 */
public record LogOutline(Epoch epoch, long baseIndex, long commit, long lastIndex, LongUnaryOperator terms) {

    /** Returns the outline of the log in a data directory. */
    public static LogOutline of(Epoch epoch, RecoveredState log) {
        return of(epoch, log.snapshot().index(), log.snapshot().term(), log.entries(), log.commit());
    }

    /**
     * Returns the outline of the log in the database. If the database alone is the quorum, all its entries count as
     * committed.
     */
    static LogOutline of(StoredLog log) {
        LogBlock.Entries tail = log.tail();
        long commit = log.isOpen() ? log.lastIndex() : log.commit();
        return of(log.epoch(), tail.prevIndex(), tail.prevTerm(), tail.entries(), commit);
    }

    /** Returns the outline of a log of which only the last entry is known. */
    static LogOutline endingAt(LogPosition end) {
        return of(end.epoch(), end.index(), end.term(), List.of(), end.index());
    }

    private static LogOutline of(Epoch epoch, long baseIndex, long baseTerm, List<Entry> entries, long commit) {
        long lastIndex = baseIndex + entries.size();
        return new LogOutline(
                epoch,
                baseIndex,
                Math.min(commit, lastIndex),
                lastIndex,
                index -> index == baseIndex
                        ? baseTerm
                        : entries.get(Math.toIntExact(index - baseIndex - 1)).term());
    }

    /** Returns the position of the last entry. */
    public LogPosition end() {
        return positionAt(lastIndex);
    }

    /** Returns true if the other log is provably a prefix of this log. */
    boolean contains(LogOutline other) {
        return epoch.equals(other.epoch)
                && other.lastIndex <= lastIndex
                && maxTermAt(other.lastIndex) == other.end().term();
    }

    /** Returns true if this log provably lacks a committed entry of the other log, which belongs to the same epoch. */
    boolean lacksCommitOf(LogOutline other) {
        long index = other.commit;
        return index > lastIndex
                || (index >= baseIndex && maxTermAt(index) > other.maxTermAt(index))
                || (index >= other.baseIndex && other.maxTermAt(index) > maxTermAt(index));
    }

    /** Returns true if the committed entries of this log rule out the given entry. */
    boolean contradicts(LogPosition entry) {
        if (!epoch.equals(entry.epoch())) {
            return false;
        }
        long index = Math.min(entry.index(), commit);
        return (index == entry.index() && maxTermAt(index) < entry.term())
                || (index >= baseIndex && maxTermAt(index) > entry.term());
    }

    /**
     * Returns the committed entries on both sides of each change of term that follows a known entry. If the change has
     * been compacted, the oldest remaining position is used instead.
     */
    List<LogPosition> termBoundsAfter(Optional<LogPosition> known) {
        long knownTerm = known.filter(entry -> entry.epoch().equals(epoch))
                .map(LogPosition::term)
                .orElse(0L);
        List<LogPosition> bounds = new ArrayList<>();
        for (long index = commit; index >= baseIndex && maxTermAt(index) > knownTerm; index--) {
            if (index == baseIndex) {
                bounds.add(positionAt(index));
            } else if (maxTermAt(index - 1) != maxTermAt(index)) {
                bounds.add(positionAt(index));
                bounds.add(positionAt(index - 1));
            }
        }
        return bounds;
    }

    private LogPosition positionAt(long index) {
        return new LogPosition(epoch, index, maxTermAt(index));
    }

    /** Returns the term of an entry, or an upper bound if the entry has been compacted. */
    private long maxTermAt(long index) {
        return terms.applyAsLong(Math.max(index, baseIndex));
    }
}
