package io.arewealive.core.consensus.nodetable;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The binary form of edits of the node table. They use the command numbers up to {@link #LAST}, which are never reused.
 */
public final class TableEditCodec {

    /** The last command number that is reserved for edits of the node table. */
    public static final int LAST = 9;

    private TableEditCodec() {}

    /** Writes an edit, beginning with its number. */
    public static void write(WireWriter out, TableEdit edit) {
        if (edit instanceof TableEdit.Add add) {
            out.u8(1);
            ChangeCodec.writeNode(out, add.node());
        } else if (edit instanceof TableEdit.Update update) {
            out.u8(2)
                    .uuid(update.id().value())
                    .optional(update.edit().name(), WireWriter::text)
                    .optional(update.edit().host(), WireWriter::text)
                    .i32(update.edit().port().orElse(0));
        } else if (edit instanceof TableEdit.Delete delete) {
            out.u8(3).uuid(delete.id().value()).bool(delete.force());
        } else if (edit instanceof TableEdit.Announce announce) {
            out.u8(announce.replace() ? 5 : 4);
            ChangeCodec.writeNode(out, announce.node());
        } else if (edit instanceof TableEdit.SetVoter voter) {
            out.u8(6).uuid(voter.id().value()).bool(voter.isVoter());
        } else {
            throw new AssertionError("unhandled " + edit);
        }
    }

    /** Reads the edit that follows its number. */
    public static TableEdit read(int number, WireReader in) {
        return switch (number) {
            case 1 -> new TableEdit.Add(ChangeCodec.readNode(in));
            case 2 -> new TableEdit.Update(new NodeId(in.uuid()), readNodeEdit(in));
            case 3 -> new TableEdit.Delete(new NodeId(in.uuid()), in.bool());
            case 4 -> new TableEdit.Announce(ChangeCodec.readNode(in));
            case 5 -> new TableEdit.Announce(ChangeCodec.readNode(in), true);
            case 6 -> new TableEdit.SetVoter(new NodeId(in.uuid()), in.bool());
            default -> throw new WireException("unknown edit of the node table with the number " + number);
        };
    }

    private static NodeEdit readNodeEdit(WireReader in) {
        Optional<String> name = in.optional(r -> r.text(Node.MAX_NAME));
        Optional<String> host = in.optional(r -> r.text(Node.MAX_HOST));
        int port = in.i32();
        try {
            return new NodeEdit(name, host, port == 0 ? OptionalInt.empty() : OptionalInt.of(port));
        } catch (IllegalArgumentException e) {
            throw new WireException(String.valueOf(e.getMessage()));
        }
    }
}
