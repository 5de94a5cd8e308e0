package io.arewealive.core.consensus.nodetable;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.AuthorCodec;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeChange.Action;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Encodes node table rows and changes for hashing, sending and storing in snapshots. The encoding of a change starts
 * with a format number, because any modification of the format changes every hash.
 */
public final class ChangeCodec {

    private static final int FORMAT = 1;
    private static final int MAX_BYTES = 4_096;
    private static final int HASH_BYTES = 16;

    private ChangeCodec() {}

    /** Encodes a change without its hashes. Its CRC and hash are calculated from these bytes. */
    public static Bytes encode(
            long version,
            Action action,
            NodeId nodeId,
            Optional<Node> data,
            CommandId commandId,
            Instant time,
            String author) {
        return new WireWriter(160)
                .u8(FORMAT)
                .i64(version)
                .u8(code(action))
                .uuid(nodeId.value())
                .optional(data, ChangeCodec::writeNode)
                .uuid(commandId.value())
                .i64(time.toEpochMilli())
                .text(author)
                .toBytes();
    }

    /** Encodes an existing change without its hashes. */
    public static Bytes encode(NodeChange change) {
        return encode(
                change.version(),
                change.action(),
                change.nodeId(),
                change.data(),
                change.commandId(),
                change.time(),
                change.author());
    }

    /** Creates a change with its CRC and hash. */
    static NodeChange create(
            long version,
            Action action,
            NodeId nodeId,
            Optional<Node> data,
            CommandId commandId,
            Instant time,
            String author,
            ChangeHash previous) {
        Bytes encoded = encode(version, action, nodeId, data, commandId, time, author);
        return new NodeChange(
                version,
                action,
                nodeId,
                data,
                commandId,
                time,
                author,
                crc(encoded),
                previous,
                next(previous, encoded));
    }

    /** Calculates the CRC-32C. */
    public static int crc(Bytes encoded) {
        var crc = new CRC32C();
        crc.update(encoded.array(), 0, encoded.length());
        return (int) crc.getValue();
    }

    /**
     * Returns the hash of the change list after this change is appended: the first 128 bits of SHA-256 over the
     * previous hash and the change.
     */
    public static ChangeHash next(ChangeHash previous, Bytes encoded) {
        try {
            var sha = MessageDigest.getInstance("SHA-256");
            sha.update(new WireWriter(16)
                    .i64(previous.high())
                    .i64(previous.low())
                    .toBytes()
                    .array());
            var digest = new WireReader(Bytes.owning(sha.digest(encoded.array())));
            return new ChangeHash(digest.i64(), digest.i64());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Encodes a change with its hashes. */
    static Bytes toStored(NodeChange change) {
        var out = new WireWriter().bytes(encode(change));
        writeHash(out, change.previousHash());
        writeHash(out, change.hash());
        return out.toBytes();
    }

    /** Reads the bytes of one change that {@link #toStored} encoded, without decoding them. */
    static Bytes nextStored(WireReader in) {
        return in.framed(MAX_BYTES, 2 * HASH_BYTES);
    }

    static long versionOf(Bytes stored) {
        return readVersion(new WireReader(stored.array(), Integer.BYTES, stored.length() - Integer.BYTES));
    }

    private static long readVersion(WireReader body) {
        if (body.u8() != FORMAT) {
            throw new WireException("unsupported format of a change in the node table");
        }
        return body.i64();
    }

    static NodeChange fromStored(Bytes stored) {
        var in = new WireReader(stored);
        Bytes encoded = in.bytes(MAX_BYTES);
        var body = new WireReader(encoded);
        long version = readVersion(body);
        Action action = action(body.u8());
        var nodeId = new NodeId(body.uuid());
        Optional<Node> data = body.optional(ChangeCodec::readNode);
        var commandId = new CommandId(body.uuid());
        Instant time = Instant.ofEpochMilli(body.i64());
        String author = AuthorCodec.read(body);
        body.expectEnd();
        return new NodeChange(
                version, action, nodeId, data, commandId, time, author, crc(encoded), readHash(in), readHash(in));
    }

    /** Writes a row of the node table. */
    public static void writeNode(WireWriter out, Node node) {
        out.uuid(node.id().value())
                .text(node.name())
                .text(node.host())
                .i32(node.port())
                .bool(node.lifetime() == Lifetime.EPHEMERAL)
                .u8(code(node.votes()))
                .bool(node.witness())
                .bool(node.claimed())
                .bool(node.pinned());
    }

    /** Reads a row that {@link #writeNode} wrote. */
    public static Node readNode(WireReader in) {
        try {
            return new Node(
                    new NodeId(in.uuid()),
                    in.text(Node.MAX_NAME),
                    in.text(Node.MAX_HOST),
                    in.i32(),
                    in.bool() ? Lifetime.EPHEMERAL : Lifetime.PERMANENT,
                    votes(in.u8()),
                    in.bool(),
                    in.bool(),
                    in.bool());
        } catch (IllegalArgumentException e) {
            throw new WireException(String.valueOf(e.getMessage()));
        }
    }

    /** Writes a hash, which takes 16 bytes. */
    public static void writeHash(WireWriter out, ChangeHash hash) {
        out.i64(hash.high()).i64(hash.low());
    }

    /** Reads a hash that {@link #writeHash} wrote. */
    public static ChangeHash readHash(WireReader in) {
        return new ChangeHash(in.i64(), in.i64());
    }

    /** Returns the code of a vote preference. Codes 0 and 1 match the boolean that earlier versions write. */
    private static int code(Votes votes) {
        return switch (votes) {
            case AUTO -> 0;
            case NEVER -> 1;
            case ADDED -> 2;
            case REMOVED -> 3;
        };
    }

    private static Votes votes(int code) {
        return switch (code) {
            case 0 -> Votes.AUTO;
            case 1 -> Votes.NEVER;
            case 2 -> Votes.ADDED;
            case 3 -> Votes.REMOVED;
            default -> throw new WireException("unknown vote preference number " + code);
        };
    }

    private static int code(Action action) {
        return switch (action) {
            case CREATE -> 1;
            case UPDATE -> 2;
            case DELETE -> 3;
        };
    }

    private static Action action(int code) {
        return switch (code) {
            case 1 -> Action.CREATE;
            case 2 -> Action.UPDATE;
            case 3 -> Action.DELETE;
            default -> throw new WireException("unknown action number " + code);
        };
    }
}
