package io.arewealive.core.consensus.nodetable;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.NodeChange;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The stored changes of the node table, in ascending order and without gaps. Immutable, so that readers on all threads
 * can share it. Appending a change copies at most one block, regardless of the length of the list.
 *
 * <p>Changes are kept in their encoded snapshot form, because they are rarely read, and decoding them would take most
 * of the time and memory of a join.
 */
public final class ChangeList {

    private static final int BLOCK_SIZE = 128;
    private static final Bytes[][] NONE = {};

    private final Bytes[][] blocks;
    private final long floor;
    private final long first;
    private final int size;

    private ChangeList(Bytes[][] blocks, long floor, long first, int size) {
        this.blocks = blocks;
        this.floor = floor;
        this.first = first;
        this.size = size;
    }

    /** Returns an empty list. The first change that is appended must have the version {@code floor + 1}. */
    public static ChangeList after(long floor) {
        return new ChangeList(NONE, floor, floor + 1, 0);
    }

    /** Reads a list that {@link #write} wrote. The first change must have the version {@code floor + 1}. */
    static ChangeList read(long floor, WireReader in) {
        int size = in.count(Integer.MAX_VALUE);
        Bytes[][] blocks = new Bytes[(size + BLOCK_SIZE - 1) / BLOCK_SIZE][];
        for (int i = 0; i < size; i++) {
            Bytes change = ChangeCodec.nextStored(in);
            requireNext(ChangeCodec.versionOf(change), floor + i);
            if (i % BLOCK_SIZE == 0) {
                blocks[i / BLOCK_SIZE] = new Bytes[Math.min(BLOCK_SIZE, size - i)];
            }
            blocks[i / BLOCK_SIZE][i % BLOCK_SIZE] = change;
        }
        return new ChangeList(blocks, floor, floor + 1, size);
    }

    /** Writes the changes after the floor. */
    void write(WireWriter out) {
        int from = (int) (floor + 1 - first);
        out.i32(size - from);
        for (int i = from; i < size; i++) {
            out.raw(stored(i).array());
        }
    }

    private Bytes stored(int index) {
        return blocks[index / BLOCK_SIZE][index % BLOCK_SIZE];
    }

    /** Returns the version up to which changes have been deleted. Changes after it can be read. */
    public long floor() {
        return floor;
    }

    /** Returns the version of the latest change, or the floor if there is none. */
    public long last() {
        return first + size - 1;
    }

    /** Returns a list with this change appended. */
    public ChangeList plus(NodeChange change) {
        requireNext(change.version(), last());
        int inLast = size % BLOCK_SIZE;
        Bytes[][] more = Arrays.copyOf(blocks, inLast == 0 ? blocks.length + 1 : blocks.length);
        Bytes[] block = inLast == 0 ? new Bytes[1] : Arrays.copyOf(more[more.length - 1], inLast + 1);
        block[inLast] = ChangeCodec.toStored(change);
        more[more.length - 1] = block;
        return new ChangeList(more, floor, first, size + 1);
    }

    private static void requireNext(long version, long last) {
        if (version != last + 1) {
            throw new IllegalArgumentException("change " + version + " does not follow " + last);
        }
    }

    /** Returns a list without the changes up to and including the new floor. */
    public ChangeList withFloor(long newFloor) {
        if (newFloor <= floor) {
            return this;
        }
        if (newFloor > last()) {
            throw new IllegalArgumentException("floor " + newFloor + " lies above the last change " + last());
        }
        int gone = (int) ((newFloor + 1 - first) / BLOCK_SIZE);
        return new ChangeList(
                gone == 0 ? blocks : Arrays.copyOfRange(blocks, gone, blocks.length),
                newFloor,
                first + (long) gone * BLOCK_SIZE,
                size - gone * BLOCK_SIZE);
    }

    /**
     * Returns up to {@code limit} changes after {@code version}. The version must not be below {@link #floor()},
     * because earlier changes are no longer stored. The returned list is immutable, and decodes each change on access.
     */
    public List<NodeChange> since(long version, int limit) {
        if (version < floor) {
            throw new IllegalArgumentException("version " + version + " lies below the floor " + floor);
        }
        int from = (int) Math.min(size, version + 1 - first);
        int to = (int) Math.min(size, (long) from + limit);
        return new AbstractList<>() {
            @Override
            public NodeChange get(int index) {
                return ChangeCodec.fromStored(stored(from + Objects.checkIndex(index, size())));
            }

            @Override
            public int size() {
                return Math.max(0, to - from);
            }
        };
    }
}
