package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.keyvalue.KvState;
import java.util.List;

/** A message of the keep-alive protocol, which renews leases without a log entry. */
public sealed interface LeaseMessage extends Message {

    /** Writes the binary form, beginning with the number of the variant. */
    void write(WireWriter out);

    /** Asks the Raft leader to restart the expiration timers of these leases. */
    record KeepAlive(long number, List<Long> leases) implements LeaseMessage {

        /** Copies the list. */
        public KeepAlive {
            leases = List.copyOf(leases);
        }

        @Override
        public void write(WireWriter out) {
            out.u8(1).i64(number).list(leases, WireWriter::i64);
        }
    }

    /**
     * The reply to the {@link KeepAlive} with the same number.
     *
     * @param confirmed whether all leases are renewed; otherwise the renewal has to be written to the log
     */
    record KeepAliveReply(long number, boolean confirmed) implements LeaseMessage {

        @Override
        public void write(WireWriter out) {
            out.u8(2).i64(number).bool(confirmed);
        }
    }

    /**
     * Sent by a voter before its vote in the given term. It tells the candidate how long ago the voter last counted
     * toward any leader's quorum. The voter cannot have helped to confirm a keep-alive since then.
     */
    record LeaderSilence(long term, long nanos) implements LeaseMessage {

        @Override
        public void write(WireWriter out) {
            out.u8(3).i64(term).i64(nanos);
        }
    }

    /**
     * Reads a message.
     *
     * @throws WireException if the bytes contain no valid message
     */
    static LeaseMessage read(WireReader in) {
        int number = in.u8();
        return switch (number) {
            case 1 -> new KeepAlive(in.i64(), in.list(KvState.MAX_LEASES, WireReader::i64));
            case 2 -> new KeepAliveReply(in.i64(), in.bool());
            case 3 -> new LeaderSilence(in.i64(), in.i64());
            default -> throw new WireException("unknown number of a lease message: " + number);
        };
    }
}
