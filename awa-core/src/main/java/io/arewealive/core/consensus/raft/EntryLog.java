package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The in-memory part of the log: the entries after a base index, the metadata of the newest durable snapshot, and the
 * memberships in effect. This class knows nothing about disks or quorums.
 */
final class EntryLog {

    private record IndexedMembership(long index, Membership membership) {}

    private final ArrayList<Entry> entries = new ArrayList<>();
    /** The memberships in ascending index order. The first one is in effect at {@code baseIndex}. */
    private final ArrayDeque<IndexedMembership> memberships = new ArrayDeque<>();

    private static final long MAX_RETAINED_BYTES = 8 << 20;

    private SnapshotMeta snapshot;
    private long baseIndex;
    private long baseTerm;
    private Slice lastSlice = Slice.NONE;

    /**
     * A cached result of {@code slice}. The disk writer, all followers and most observers request the same range of
     * entries.
     */
    private record Slice(long from, long to, long bytes, List<Entry> entries) {
        private static final Slice NONE = new Slice(0, -1, 0, List.of());

        private boolean answers(long wantedFrom, long wantedTo, int maxBytes) {
            return from == wantedFrom && to == wantedTo && bytes <= maxBytes;
        }
    }

    EntryLog(SnapshotMeta snapshot, List<Entry> recovered) {
        this.snapshot = snapshot;
        baseIndex = snapshot.index();
        baseTerm = snapshot.term();
        memberships.add(new IndexedMembership(baseIndex, snapshot.membership()));
        for (Entry entry : recovered) {
            if (entry.index() > baseIndex) {
                append(entry);
            }
        }
    }

    SnapshotMeta snapshot() {
        return snapshot;
    }

    /** Returns the index before the first entry in memory. */
    long baseIndex() {
        return baseIndex;
    }

    long lastIndex() {
        return baseIndex + entries.size();
    }

    long lastTerm() {
        return entries.isEmpty() ? baseTerm : entries.get(entries.size() - 1).term();
    }

    /** Returns the term of the entry at this index; -1 if the entry is not in memory. */
    long termAt(long index) {
        if (index == baseIndex) {
            return baseTerm;
        }
        return index > baseIndex && index <= lastIndex() ? entry(index).term() : -1;
    }

    /** Returns whether the entry at this index has this term. */
    boolean matches(long index, long term) {
        return termAt(index) == term;
    }

    /**
     * Returns true if a log with the given last index and term is at least as up to date as this log (Raft paper,
     * 5.4.1).
     */
    boolean isCoveredBy(long otherLastIndex, long otherLastTerm) {
        return otherLastTerm > lastTerm() || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex());
    }

    /** Returns the membership in effect, which is the last membership entry in the log, whether committed or not. */
    Membership membership() {
        return memberships.getLast().membership();
    }

    /** Returns the index of the entry that contains the membership in effect. */
    long membershipIndex() {
        return memberships.getLast().index();
    }

    /** Returns the membership that was in effect at an index that is still in memory. */
    Membership membershipAt(long index) {
        for (Iterator<IndexedMembership> i = memberships.descendingIterator(); i.hasNext(); ) {
            IndexedMembership placed = i.next();
            if (placed.index() <= index) {
                return placed.membership();
            }
        }
        throw new IllegalArgumentException("index " + index + " is before the log's start at " + baseIndex);
    }

    /** Appends the next entry. */
    void append(Entry entry) {
        if (entry.index() != lastIndex() + 1) {
            throw new IllegalArgumentException(
                    "entry " + entry.index() + " does not follow " + lastIndex() + "; the log must have no gap");
        }
        entries.add(entry);
        if (entry.kind() == Entry.Kind.MEMBERSHIP) {
            memberships.add(new IndexedMembership(entry.index(), RaftCodec.membershipOf(entry)));
        }
    }

    /** Creates an entry with the next index and appends it. */
    Entry append(long term, Entry.Kind kind, Bytes payload) {
        Entry entry = new Entry(lastIndex() + 1, term, kind, payload);
        append(entry);
        return entry;
    }

    /** Removes all entries after this index. */
    void truncateAfter(long index) {
        entries.subList(Math.toIntExact(index - baseIndex), entries.size()).clear();
        while (memberships.getLast().index() > index) {
            memberships.removeLast();
        }
        forgetSlice();
    }

    /**
     * Returns the entries from {@code from} to {@code to} inclusive, or as many of them as the size limits allow, but
     * at least one.
     */
    List<Entry> slice(long from, long to, int maxBytes) {
        if (from > to) {
            return List.of();
        }
        if (lastSlice.answers(from, to, maxBytes)) {
            return lastSlice.entries();
        }
        int start = Math.toIntExact(from - baseIndex - 1);
        int limit = Math.toIntExact(Math.min(to - baseIndex, (long) start + RaftCodec.MAX_ENTRIES));
        int end = start;
        long bytes = 0;
        while (end < limit && (end == start || bytes + size(end) <= maxBytes)) {
            bytes += size(end);
            end++;
        }
        List<Entry> slice = List.copyOf(entries.subList(start, end));
        if (end == to - baseIndex) {
            lastSlice = new Slice(from, to, bytes, slice);
        }
        return slice;
    }

    /**
     * Removes the entries that a durable snapshot of this node contains. The last {@code keep} entries before the
     * snapshot remain for nodes that lag slightly, up to {@link #MAX_RETAINED_BYTES}.
     *
     * @param neededAfter the index after which the database still needs the entries, so that they remain too. If the
     *     index is lower than the index of the previous snapshot, no entries are kept for the database
     */
    void compact(SnapshotMeta meta, long keep, long neededAfter) {
        long limit = neededAfter >= snapshot.index() ? neededAfter : Long.MAX_VALUE;
        snapshot = meta;
        long upTo = Math.max(baseIndex, meta.index() - keep);
        long bytes = 0;
        for (long index = meta.index(); index > upTo; index--) {
            bytes += size(Math.toIntExact(index - baseIndex - 1));
            if (bytes > MAX_RETAINED_BYTES) {
                upTo = index;
            }
        }
        upTo = Math.min(upTo, limit);
        long term = termAt(upTo);
        entries.subList(0, Math.toIntExact(upTo - baseIndex)).clear();
        baseIndex = upTo;
        baseTerm = term;
        forgetMemberships();
        forgetSlice();
    }

    /**
     * Replaces the log up to the index of a received snapshot. Later entries remain only if they are consistent with
     * the snapshot ({@code keepTail}).
     */
    void install(SnapshotMeta meta, boolean keepTail) {
        if (keepTail) {
            entries.subList(0, Math.toIntExact(meta.index() - baseIndex)).clear();
        } else {
            entries.clear();
            memberships.clear();
        }
        snapshot = meta;
        baseIndex = meta.index();
        baseTerm = meta.term();
        memberships.removeIf(placed -> placed.index() <= baseIndex);
        memberships.addFirst(new IndexedMembership(baseIndex, meta.membership()));
        forgetSlice();
    }

    private void forgetMemberships() {
        IndexedMembership first = memberships.removeFirst();
        while (!memberships.isEmpty() && memberships.getFirst().index() <= baseIndex) {
            first = memberships.removeFirst();
        }
        memberships.addFirst(first);
    }

    private void forgetSlice() {
        lastSlice = Slice.NONE;
    }

    private long size(int position) {
        return (long) entries.get(position).payload().length() + RaftCodec.ENTRY_OVERHEAD;
    }

    private Entry entry(long index) {
        return entries.get(Math.toIntExact(index - baseIndex - 1));
    }
}
