package io.arewealive.core.network.frames;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.node.NodeId;
import io.arewealive.testkit.RandomInput;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Encodes and decodes frames. */
class FrameCodecTest {

    private static final int LENGTH_AT = FrameCodec.OVERHEAD - 4;

    @Test
    void decodesWhatItEncodes() {
        RandomInput.check(1_000, input -> {
            long a = input.anyLong();
            long b = input.anyLong();
            boolean greeting = input.anyBoolean();
            byte[] body = input.bytes(255);
            Frame frame = new Frame(greeting, new UUID(a, b), new NodeId(new UUID(b, a)), a ^ b, Bytes.owning(body));

            byte[] bytes = FrameCodec.encode(frame);

            assertEquals(FrameCodec.OVERHEAD + body.length, bytes.length);
            assertTrue(FrameCodec.isFrame(bytes, 0, bytes.length));
            assertEquals(frame, FrameCodec.decode(bytes, 0, bytes.length));
        });
    }

    @Test
    void anyBytesAreFrameOrRefused() {
        RandomInput.check(1_000, input -> {
            byte[] bytes = input.bytes(255);
            decodeOrRefuse(bytes);
        });
    }

    @Test
    void frameWithChangedByteIsFrameOrRefused() {
        RandomInput.check(1_000, input -> {
            byte[] body = input.bytes(64);
            int at = input.between(0, 113);
            byte value = input.anyByte();
            byte[] bytes = FrameCodec.encode(frame(body));
            bytes[at % bytes.length] = value;

            decodeOrRefuse(bytes);
        });
    }

    @Test
    void refusesTruncatedFrames() {
        RandomInput.check(1_000, input -> {
            byte[] body = input.bytes(64);
            int at = input.between(0, 113);
            byte[] bytes = FrameCodec.encode(frame(body));

            assertThrows(WireException.class, () -> FrameCodec.decode(bytes, 0, at % bytes.length));
        });
    }

    @Test
    void refusalOfOtherVersionNamesIt() {
        byte[] bytes = FrameCodec.encode(frame(new byte[3]));
        bytes[4] = 2;

        WireException refused = assertThrows(WireException.class, () -> FrameCodec.decode(bytes, 0, bytes.length));

        assertEquals("another protocol: version 2, this node speaks 1", refused.getMessage());
    }

    @Test
    void refusesExcessiveLengthBeforeAllocation() {
        byte[] bytes = FrameCodec.encode(frame(new byte[3]));
        ByteBuffer.wrap(bytes).putInt(LENGTH_AT, Integer.MAX_VALUE);

        assertThrows(WireException.class, () -> FrameCodec.decode(bytes, 0, bytes.length));
    }

    @Test
    void refusesToEncodeOversizedBody() {
        Frame frame = frame(new byte[FrameCodec.MAX_BODY + 1]);

        assertThrows(IllegalArgumentException.class, () -> FrameCodec.encode(frame));
    }

    private static Frame frame(byte[] body) {
        return new Frame(false, new UUID(1, 2), new NodeId(new UUID(3, 4)), 5, Bytes.owning(body));
    }

    private static void decodeOrRefuse(byte[] bytes) {
        try {
            byte[] again = FrameCodec.encode(FrameCodec.decode(bytes, 0, bytes.length));
            assertEquals(ByteBuffer.wrap(bytes), ByteBuffer.wrap(again));
        } catch (WireException refused) {
            assertTrue(!refused.getMessage().isEmpty());
        }
    }
}
