package io.arewealive.core.network.transport;

import io.arewealive.core.network.frames.FrameCodec;
import io.arewealive.core.network.frames.FramePort;
import io.arewealive.core.network.setup.JGroupsVersions;
import java.io.DataInput;
import java.io.IOException;
import java.io.Serial;
import java.util.Optional;
import org.jgroups.BaseMessage;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.TP;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.Util;

/**
 * Parses one JGroups message from a packet. Accepts only the kinds of message that AWA's protocol stack sends: a single
 * message whose payload is a byte array, a list of sequence numbers, or absent. Everything else remains unparsed, in
 * particular Java serialization. Every length is checked before memory is allocated.
 */
public record PacketReader(Optional<Message> message, boolean multicast, Optional<String> problem) {

    /** The maximum packet size: a full frame and the data that JGroups adds. */
    public static final int MAX_PACKET = FrameCodec.MAX_BODY + FrameCodec.OVERHEAD + 4_096;

    private static final int MIN_PACKET = 3;

    /**
     * The first three bytes of the TLS alert that a node with keys sends to a node without keys. The node without keys
     * reads these bytes as the start of a packet length. They can still be recognized, because no valid packet is that
     * long.
     */
    private static final int TLS_ALERT = 0x15_03_03;

    /**
     * The maximum number of sequence numbers in a retransmission request. The retransmission window is smaller than
     * this.
     */
    private static final int MAX_SEQUENCE_NUMBERS = 1_024;

    /** The flags for the presence of a destination and of a source address. */
    private static final int[] ADDRESS_FLAGS = {1, 2};

    /**
     * Reads a whole packet.
     *
     * @throws Malformed if the length is invalid, so that the rest of the stream cannot be parsed
     */
    static PacketReader read(DataInput in, int length) throws IOException {
        if (length < MIN_PACKET || length > MAX_PACKET) {
            throw new Malformed(
                    length >>> Byte.SIZE == TLS_ALERT
                            ? HandshakeErrors.NO_KEYS
                            : "malformed: a packet of " + length + " bytes, allowed are " + MIN_PACKET + " to "
                                    + MAX_PACKET);
        }
        byte[] data = new byte[length];
        in.readFully(data);
        try {
            return parse(data);
        } catch (Exception e) {
            return refused("malformed: " + e);
        }
    }

    /** The packet is invalid, and the connection cannot be read any further. */
    static final class Malformed extends IOException {

        @Serial
        private static final long serialVersionUID = 1;

        Malformed(String message) {
            super(message);
        }
    }

    /**
     * Returns an upper estimate for the cost of a packet of this length, including its effects, in microseconds of CPU
     * time.
     */
    int cost(int length) {
        boolean frame = message.filter(FramePort::isFrame).isPresent();
        return frame ? 40 + length / 400 : 250 + length / 10;
    }

    private static PacketReader parse(byte[] data) throws Exception {
        ByteArrayDataInputStream in = new ByteArrayDataInputStream(data);
        short version = in.readShort();
        if (!JGroupsVersions.isCompatible(version)) {
            return refused(JGroupsVersions.describe(version));
        }
        byte flags = in.readByte();
        if ((flags & TP.LIST) != 0) {
            return refused("malformed: a list of messages");
        }
        short type = in.readShort();
        BaseMessage message;
        switch (type) {
            case Message.BYTES_MSG -> message = new CheckedBytes(data.length);
            case Message.EMPTY_MSG -> message = new EmptyMessage();
            case Message.OBJ_MSG -> message = new CheckedNumbers();
            default -> {
                return refused("malformed: a message of type " + type);
            }
        }
        checkHeaders(in);
        message.readFrom(in);
        JGroupsPayload.check(message);
        return new PacketReader(Optional.of(message), (flags & TP.MULTICAST) != 0, Optional.empty());
    }

    /**
     * Validates the headers without consuming them. Headers of unknown protocols are rejected, because some allocate
     * memory for any length that they claim.
     */
    private static void checkHeaders(ByteArrayDataInputStream in) throws IOException, ClassNotFoundException {
        int start = in.position();
        byte leading = in.readByte();
        in.readShort();
        for (int address : ADDRESS_FLAGS) {
            if ((leading & address) != 0) {
                Util.readAddress(in);
            }
        }
        int count = in.readShort();
        for (int i = 0; i < count; i++) {
            JGroupsPayload.readHeader(in);
        }
        in.position(start);
    }

    private static PacketReader refused(String why) {
        return new PacketReader(Optional.empty(), false, Optional.of(why));
    }

    /** A byte array whose length is checked against the packet before memory is allocated. */
    private static final class CheckedBytes extends BytesMessage {

        private final int maxBytes;

        CheckedBytes(int most) {
            this.maxBytes = most;
        }

        @Override
        public void readPayload(DataInput in) throws IOException {
            int size = in.readInt();
            if (size > maxBytes) {
                throw new IOException(size + " bytes in a packet of " + maxBytes);
            }
            if (size >= 0) {
                byte[] bytes = new byte[size];
                in.readFully(bytes);
                setArray(bytes, 0, size);
            }
        }
    }

    /** A message whose payload must be a list of sequence numbers or null, and is checked before it is parsed. */
    private static final class CheckedNumbers extends ObjectMessage {

        @Override
        public void readPayload(DataInput in) throws IOException, ClassNotFoundException {
            ByteArrayDataInputStream bytes = (ByteArrayDataInputStream) in;
            int start = bytes.position();
            if (bytes.readByte() != 0) {
                short kind = bytes.readShort();
                if (kind != ClassConfigurator.getMagicNumber(SeqnoList.class)) {
                    throw new IOException("an object of kind " + kind);
                }
                int bits = bytes.readInt();
                if (bits < 0 || bits > MAX_SEQUENCE_NUMBERS || bits / Byte.SIZE > JGroupsPayload.remaining(bytes)) {
                    throw new IOException(bits + " sequence numbers in " + JGroupsPayload.remaining(bytes) + " bytes");
                }
            }
            bytes.position(start);
            setObject(Util.<SeqnoList>readGenericStreamable(bytes));
        }
    }
}
