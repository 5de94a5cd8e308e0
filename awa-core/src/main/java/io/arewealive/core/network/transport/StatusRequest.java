package io.arewealive.core.network.transport;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.frames.FrameCodec;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.UUID;

/**
 * The protocol by which clients that are not members request the status of the cluster. Each request uses its own
 * connection.
 *
 * <p>Request: magic (4), version (1), cluster id (16). Response: magic (4), version (1), length (4), status. If the
 * node does not answer, it closes the connection.
 */
final class StatusRequest {

    /** The first bytes of a request, "AWAq", in place of a node's handshake. */
    static final int REQUEST_MAGIC = 0x41574171;

    /** The first bytes of a response: "AWAa". */
    static final int RESPONSE_MAGIC = 0x41574161;

    static final int VERSION = 1;

    /** The maximum size of a status in bytes. */
    static final int MAX_STATUS = FrameCodec.MAX_BODY;

    private StatusRequest() {}

    /** Answers status requests. */
    interface StatusProvider {

        /** Returns the encoded status for a client at this address, or empty if the client must not get an answer. */
        Optional<Bytes> statusFor(String from, UUID clusterId);
    }

    static byte[] encodeRequest(UUID clusterId) {
        return bytes(out -> {
            out.writeInt(REQUEST_MAGIC);
            out.writeByte(VERSION);
            out.writeLong(clusterId.getMostSignificantBits());
            out.writeLong(clusterId.getLeastSignificantBits());
        });
    }

    /**
     * Reads the rest of a request after the magic, and returns the id of the requested cluster.
     *
     * @throws OtherVersionException if the request has another version
     */
    static UUID readRequest(DataInput in) throws IOException {
        requireVersion(in, "a status request");
        return new UUID(in.readLong(), in.readLong());
    }

    static byte[] encodeResponse(Bytes status) {
        if (status.length() > MAX_STATUS) {
            throw new IllegalArgumentException(
                    "a status of " + status.length() + " bytes exceeds the limit of " + MAX_STATUS);
        }
        return bytes(out -> {
            out.writeInt(RESPONSE_MAGIC);
            out.writeByte(VERSION);
            out.writeInt(status.length());
            out.write(status.array());
        });
    }

    /** Reads a response and returns the status. The length is checked before memory is allocated. */
    static Bytes readResponse(DataInput in) throws IOException {
        int magic = in.readInt();
        if (magic != RESPONSE_MAGIC) {
            throw new InvalidResponseException(magic);
        }
        requireVersion(in, "a status response");
        int length = in.readInt();
        if (length < 0 || length > MAX_STATUS) {
            throw new IOException(
                    "it claims a status of " + Integer.toUnsignedLong(length) + " bytes, allowed are " + MAX_STATUS);
        }
        byte[] status = new byte[length];
        in.readFully(status);
        return Bytes.owning(status);
    }

    private static void requireVersion(DataInput in, String what) throws IOException {
        int version = in.readUnsignedByte();
        if (version != VERSION) {
            throw new OtherVersionException(what + " of version " + version);
        }
    }

    private interface Writing {
        void to(DataOutputStream out) throws IOException;
    }

    private static byte[] bytes(Writing writing) {
        var bytes = new ByteArrayOutputStream();
        try {
            writing.to(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cannot happen in memory
        }
        return bytes.toByteArray();
    }

    /** The other side uses another version of this protocol. */
    static final class OtherVersionException extends IOException {
        private static final long serialVersionUID = 1;

        OtherVersionException(String what) {
            super("another protocol: " + what + ", this side uses " + VERSION);
        }
    }

    /** The response does not belong to this protocol. */
    static final class InvalidResponseException extends IOException {
        private static final long serialVersionUID = 1;

        private static final int TLS_ALERT = 0x15;

        private final int magic;

        InvalidResponseException(int magic) {
            super("its response is not a status: it begins with " + Integer.toHexString(magic));
            this.magic = magic;
        }

        /** Returns whether the response is the TLS alert for a client that does not use TLS. */
        boolean isTls() {
            return magic >>> 24 == TLS_ALERT;
        }
    }
}
