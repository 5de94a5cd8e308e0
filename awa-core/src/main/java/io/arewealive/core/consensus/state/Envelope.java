package io.arewealive.core.consensus.state;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.AuthorCodec;

/**
 * A command with its metadata, as it is stored in the log and sent to the leader.
 *
 * @param id identifies the command across all attempts, so that it is applied at most once
 * @param timeMillis when the leader accepted the command, by the leader's clock
 * @param author the user or component that submitted the command
 * @param since the commit index when the id was created, or -1 if unknown. No attempt can be stored at or before this
 *     index
 */
public record Envelope(CommandId id, long timeMillis, String author, Command command, long since) {

    private static final int FORMAT = 2;
    private static final int WEIGHT = 256;

    /** Creates an envelope with an unknown committed index. */
    public Envelope(CommandId id, long timeMillis, String author, Command command) {
        this(id, timeMillis, author, command, -1);
    }

    /** Returns the approximate encoded size in bytes. */
    public int weight() {
        return WEIGHT + command.bytes();
    }

    /** Returns a copy with a different acceptance time. */
    public Envelope at(long newTimeMillis) {
        return new Envelope(id, newTimeMillis, author, command, since);
    }

    /**
     * Returns an envelope in which {@link #since} is set. A missing value is taken from the log index in the command
     * id, or from {@code committed} if the id contains no index.
     *
     * <p>Using {@code committed} is safe, because a command whose id has no index is never submitted twice. Only the
     * commands that a node submits on its own behalf have such ids.
     */
    public Envelope since(long committed) {
        return since >= 0
                ? this
                : new Envelope(id, timeMillis, author, command, id.logIndex().orElse(committed));
    }

    public Bytes encode() {
        var out = new WireWriter()
                .u8(FORMAT)
                .uuid(id.value())
                .i64(timeMillis)
                .i64(since)
                .text(author);
        command.write(out);
        return out.toBytes();
    }

    /**
     * Reads the binary form.
     *
     * @throws WireException if it is damaged or was written by a newer version
     */
    public static Envelope decode(Bytes bytes) {
        var in = new WireReader(bytes);
        int format = in.u8();
        if (format != FORMAT) {
            throw new WireException(
                    "unsupported command format " + format + ": this version supports format " + FORMAT);
        }
        var id = new CommandId(in.uuid());
        long timeMillis = in.i64();
        long since = in.i64();
        String author = AuthorCodec.read(in);
        var envelope = new Envelope(id, timeMillis, author, Command.read(in), since);
        in.expectEnd();
        return envelope;
    }
}
