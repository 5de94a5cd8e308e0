package io.arewealive.core.network.frames;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.node.NodeId;
import java.nio.ByteBuffer;

/**
 * Encodes and decodes frames. The layout is big-endian: magic (4), protocol version (1), flags (1), cluster id (16),
 * sender (16), incarnation (8), length of the body (4), body. A change of this layout requires a new version.
 */
public final class FrameCodec {

    /** The first bytes of a frame: "AWAf". */
    public static final int MAGIC = 0x41574166;

    /** The version of this layout and of the contents of all bodies. */
    public static final int VERSION = 1;

    /** The maximum size of a body in bytes. */
    public static final int MAX_BODY = 4 << 20;

    /** The size of a frame without its body, in bytes. */
    public static final int OVERHEAD = 4 + 1 + 1 + 16 + 16 + 8 + 4;

    private static final int GREETING = 1;

    private FrameCodec() {}

    public static byte[] encode(Frame frame) {
        Bytes body = frame.body();
        if (body.length() > MAX_BODY) {
            throw new IllegalArgumentException(
                    "a body of " + body.length() + " bytes exceeds the limit of " + MAX_BODY + "; send it in parts");
        }
        return ByteBuffer.allocate(OVERHEAD + body.length()) // allocated at the final size, because bodies can be large
                .putInt(MAGIC)
                .put((byte) VERSION)
                .put((byte) (frame.greeting() ? GREETING : 0))
                .putLong(frame.clusterId().getMostSignificantBits())
                .putLong(frame.clusterId().getLeastSignificantBits())
                .putLong(frame.from().value().getMostSignificantBits())
                .putLong(frame.from().value().getLeastSignificantBits())
                .putLong(frame.incarnation())
                .putInt(body.length())
                .put(body.array())
                .array();
    }

    /** Returns whether the data starts like a frame. */
    public static boolean isFrame(byte[] data, int offset, int length) {
        return length >= 4
                && data[offset] == (byte) (MAGIC >>> 24)
                && data[offset + 1] == (byte) (MAGIC >>> 16)
                && data[offset + 2] == (byte) (MAGIC >>> 8)
                && data[offset + 3] == (byte) MAGIC;
    }

    /**
     * Decodes one frame that fills the range.
     *
     * @throws WireException if the data is not a valid frame; the message names the violated rule
     */
    public static Frame decode(byte[] data, int offset, int length) {
        WireReader in = new WireReader(data, offset, length);
        int magic = in.i32();
        if (magic != MAGIC) {
            throw new WireException("not a frame: begins with " + Integer.toHexString(magic));
        }
        int version = in.u8();
        if (version != VERSION) {
            throw new WireException("another protocol: version " + version + ", this node speaks " + VERSION);
        }
        int flags = in.u8();
        if ((flags & ~GREETING) != 0) {
            throw new WireException("unknown flags " + Integer.toHexString(flags));
        }
        Frame frame =
                new Frame((flags & GREETING) != 0, in.uuid(), new NodeId(in.uuid()), in.i64(), in.bytes(MAX_BODY));
        in.expectEnd();
        return frame;
    }
}
