package io.arewealive.core.network;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.network.frames.Frame;
import io.arewealive.core.network.frames.FrameCodec;
import io.arewealive.core.network.frames.FramePort;
import io.arewealive.node.NodeId;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.Version;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.EncryptHeader;
import org.jgroups.protocols.NAKACK4;
import org.jgroups.protocols.NakAckHeader;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.UUID;

/** An unauthenticated client at the port of a node: a plain socket with its own local address that sends arbitrary data. */
public final class Outsider implements AutoCloseable {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int MAX_ATTEMPTS = 5;
    private static final int HEADER_ID = 700;

    private final Socket socket;
    private final DataOutputStream out;

    private Outsider(Socket socket) throws IOException {
        this.socket = socket;
        this.out = new DataOutputStream(socket.getOutputStream());
    }

    /** Connects and sends nothing. */
    public static Outsider plain(String from, int port) throws IOException {
        return plain(from, port, TIMEOUT_MILLIS);
    }

    /** Connects with this timeout and sends nothing. */
    public static Outsider plain(String from, int port, int timeoutMillis) throws IOException {
        Socket socket = new Socket();
        try {
            socket.bind(new InetSocketAddress(from, 0));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), timeoutMillis);
            return new Outsider(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Connects, performs the TLS handshake as the client, and sends nothing. If the node rejects the client, this may become visible only
     * when its response is read.
     */
    public static Outsider tls(String from, int port, SSLContext context) throws IOException {
        Outsider plainClient = plain(from, port);
        SSLSocket secured = (SSLSocket) context.getSocketFactory().createSocket(plainClient.socket, "node", port, true);
        try {
            secured.setSoTimeout(TIMEOUT_MILLIS);
            secured.startHandshake();
            return new Outsider(secured);
        } catch (IOException e) {
            secured.close();
            throw e;
        }
    }

    /**
     * Connects with TLS if a context is given, otherwise without. Retries a failed handshake: on a busy machine, it can take longer than
     * the timeout of the node.
     */
    public static Outsider connect(String from, int port, Optional<SSLContext> context) throws IOException {
        if (context.isEmpty()) {
            return plain(from, port);
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return tls(from, port, context.get());
            } catch (IOException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Sends the handshake of a node. */
    public Outsider sendHandshake() throws IOException {
        IpAddress self = new IpAddress(socket.getLocalAddress(), socket.getLocalPort());
        out.write(new byte[] {'b', 'e', 'l', 'a'});
        out.writeShort(Version.version);
        out.writeShort(self.serializedSize());
        self.writeTo(out);
        out.flush();
        return this;
    }

    /** Sends a packet after its length. */
    public void send(byte[] packet) throws IOException {
        out.writeInt(packet.length);
        out.write(packet);
        out.flush();
    }

    /** Sends these bytes only. */
    public void write(byte[] bytes) throws IOException {
        out.write(bytes);
        out.flush();
    }

    /** Sends a length, and nothing after it. */
    public void sendLength(int length) throws IOException {
        out.writeInt(length);
        out.flush();
    }

    /**
     * Reads everything that the node sends until it closes the connection.
     *
     * @throws SocketTimeoutException if it does not close the connection in this time
     */
    public byte[] readResponse(int millis) throws IOException {
        socket.setSoTimeout(millis);
        return socket.getInputStream().readAllBytes();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    /** A packet with an object that Java would deserialize. */
    public static byte[] object(Serializable object) throws IOException {
        return packet(new ObjectMessage(null, object));
    }

    /** The same object as bytes that are marked as serialized, in a message from which a protocol would deserialize it. */
    public static byte[] objectInBytes(Serializable object) throws IOException {
        return packet(new BytesMessage(null)
                .setObject(object)
                .putHeader(
                        ClassConfigurator.getProtocolId(NAKACK4.class),
                        NakAckHeader.createXmitRequestHeader(UUID.randomUUID())));
    }

    /** A discovery response that claims to contain this number of members. */
    public static byte[] membersThatClaim(int count) throws IOException {
        return packet(new BytesMessage(null)
                .setArray(java.nio.ByteBuffer.allocate(64).putInt(count).array())
                .putHeader(ClassConfigurator.getProtocolId(TCPPING.class), new PingHeader(PingHeader.GET_MBRS_RSP)));
    }

    /** A small packet that claims this length for its content. */
    public static byte[] bytesThatClaim(int length) throws IOException {
        byte[] packet = packet(new BytesMessage(null, new byte[8]));
        claimAt(packet, packet.length - 8 - Integer.BYTES, length);
        return packet;
    }

    /** A small packet with a JGroups header that claims this length for an array. */
    public static byte[] headerThatClaims(int length) throws IOException {
        int marker = 0x0a0b0c0d;
        byte[] mark = {10, 11, 12, 13};
        var header = new EncryptHeader((byte) 0, mark);
        byte[] packet = packet(new BytesMessage(null, new byte[8]).putHeader((short) HEADER_ID, header));
        for (int at = Integer.BYTES; at + Integer.BYTES <= packet.length; at++) {
            if (java.nio.ByteBuffer.wrap(packet, at, Integer.BYTES).getInt() == marker) {
                claimAt(packet, at - Integer.BYTES, length);
                return packet;
            }
        }
        throw new IllegalStateException("the header of JGroups has another layout");
    }

    /**
     * Returns random packets with their lengths: random bytes, some of which begin like a JGroups packet or an AWA frame, invalid discovery
     * responses, and frames with random content.
     */
    public static byte[] noise(Random random, int count) throws IOException {
        var bytes = new ByteArrayOutputStream();
        var out = new DataOutputStream(bytes);
        for (int i = 0; i < count; i++) {
            byte[] packet = noise(random);
            out.writeInt(packet.length);
            out.write(packet);
        }
        return bytes.toByteArray();
    }

    private static byte[] noise(Random random) throws IOException {
        byte[] body = new byte[3 + random.nextInt(200)];
        random.nextBytes(body);
        return switch (random.nextInt(5)) {
            case 0 -> body;
            case 1 -> withJGroupsHeader(random, body);
            case 2 -> packet(frame(Arrays.copyOf(magic(body), body.length)));
            case 3 -> membersThatClaim(random.nextInt());
            default ->
                packet(frame(FrameCodec.encode(
                        new Frame(false, Channel.NO_CLUSTER, NodeId.random(), random.nextInt(9), Bytes.owning(body)))));
        };
    }

    private static byte[] withJGroupsHeader(Random random, byte[] body) {
        if (body.length > 5) {
            body[0] = (byte) (Version.version >>> 8);
            body[1] = (byte) Version.version;
            body[2] = (byte) random.nextInt(4);
            body[3] = 0;
            body[4] = (byte) random.nextInt(8);
        }
        return body;
    }

    private static byte[] magic(byte[] body) {
        byte[] head = new WireWriter(5)
                .i32(FrameCodec.MAGIC)
                .u8(FrameCodec.VERSION)
                .toBytes()
                .array();
        System.arraycopy(head, 0, body, 0, Math.min(body.length, head.length));
        return body;
    }

    private static Message frame(byte[] frame) {
        return FramePort.message(null, frame);
    }

    private static void claimAt(byte[] packet, int at, int length) {
        java.nio.ByteBuffer.wrap(packet).putInt(at, length);
    }

    /** A packet as JGroups sends it, to all. */
    public static byte[] packet(Message message) throws IOException {
        ByteArrayDataOutputStream out = new ByteArrayDataOutputStream();
        out.writeShort(Version.version);
        out.writeByte(2); // to all
        out.writeShort(message.getType());
        message.setSrc(UUID.randomUUID());
        message.writeTo(out);
        return Arrays.copyOf(out.buffer(), out.position());
    }

    /** Creates a TLS 1.3 context that accepts every certificate. */
    public static SSLContext trustingAll(javax.net.ssl.KeyManager... keys) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys, new javax.net.ssl.TrustManager[] {new TrustAll()}, null);
        return context;
    }

    private static final class TrustAll extends javax.net.ssl.X509ExtendedTrustManager {

        @Override
        public void checkClientTrusted(java.security.cert.X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(java.security.cert.X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(java.security.cert.X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(java.security.cert.X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(
                java.security.cert.X509Certificate[] chain, String type, javax.net.ssl.SSLEngine engine) {}

        @Override
        public void checkServerTrusted(
                java.security.cert.X509Certificate[] chain, String type, javax.net.ssl.SSLEngine engine) {}

        @Override
        public java.security.cert.X509Certificate[] getAcceptedIssuers() {
            return new java.security.cert.X509Certificate[0];
        }
    }
}
