package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.node.NodeId;

/** One change to the log. A batch is a sequence of records. On disk, the first byte of a record is its type. */
sealed interface LogRecord {

    void write(WireWriter out);

    /** Sets term and vote. */
    record State(HardState hardState) implements LogRecord {
        @Override
        public void write(WireWriter out) {
            out.u8(1);
            writeHardState(out, hardState);
        }
    }

    /** Discards all entries after this index. */
    record Truncate(long after) implements LogRecord {
        @Override
        public void write(WireWriter out) {
            out.u8(2).i64(after);
        }
    }

    /** Appends an entry. */
    record Append(Entry entry) implements LogRecord {
        @Override
        public void write(WireWriter out) {
            out.u8(3);
            RaftCodec.writeEntry(out, entry);
        }
    }

    /** Marks the entries up to this index as committed. */
    record Commit(long index) implements LogRecord {
        @Override
        public void write(WireWriter out) {
            out.u8(4).i64(index);
        }
    }

    /** Discards all entries. The next entry follows this index, which is the last index of a snapshot. */
    record Reset(long index) implements LogRecord {
        @Override
        public void write(WireWriter out) {
            out.u8(5).i64(index);
        }
    }

    /**
     * Marks the end of a segment. The log continues in the next segment, which already exists when this record is
     * written.
     */
    record Seal() implements LogRecord {
        @Override
        public void write(WireWriter out) {
            out.u8(6);
        }
    }

    static LogRecord read(WireReader in) {
        int type = in.u8();
        return switch (type) {
            case 1 -> new State(readHardState(in));
            case 2 -> new Truncate(in.i64());
            case 3 -> new Append(RaftCodec.readEntry(in));
            case 4 -> new Commit(in.i64());
            case 5 -> new Reset(in.i64());
            case 6 -> new Seal();
            default -> throw new WireException("there is no record type " + type);
        };
    }

    /** Returns the block that holds the {@link Seal} of a segment. */
    static byte[] sealBlock(long segment, int block) {
        WireWriter out = new WireWriter();
        new Seal().write(out);
        return SegmentBlock.encode(segment, block, out.toBytes().array(), out.size());
    }

    static void writeHardState(WireWriter out, HardState state) {
        out.i64(state.term()).optional(state.vote(), (to, vote) -> to.uuid(vote.value()));
    }

    static HardState readHardState(WireReader in) {
        return new HardState(in.i64(), in.optional(from -> new NodeId(from.uuid())));
    }
}
