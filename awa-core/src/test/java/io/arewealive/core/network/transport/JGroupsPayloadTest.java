package io.arewealive.core.network.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.Channel;
import io.arewealive.core.network.Outsider;
import io.arewealive.core.network.frames.Frame;
import io.arewealive.core.network.frames.FrameCodec;
import io.arewealive.core.network.frames.FramePort;
import io.arewealive.core.network.peers.NodeAddress;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.EmptyMessage;
import org.jgroups.MergeView;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.Discovery;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.NAKACK4;
import org.jgroups.protocols.NakAckHeader;
import org.jgroups.protocols.PingData;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.JoinRsp;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ByteArray;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.Digest;
import org.jgroups.util.MergeId;
import org.jgroups.util.SeqnoList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All types of packets between nodes, with each length in them replaced by invalid values. */
@Tag("A20")
class JGroupsPayloadTest {

    private static final long MAX_BYTES = 2 << 20;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Address one = NodeAddress.create(NodeId.random(), 1);
    private final Address two = NodeAddress.create(NodeId.random(), 2);
    private final View view = View.create(one, 7, one, two);
    private final Digest digest = new Digest(view.getMembersRaw(), new long[] {3, 4, 5, 6});

    @Test
    void acceptsThePacketsOfNodes() throws Exception {
        for (Map.Entry<String, byte[]> each : packets().entrySet()) {
            assertEquals(Optional.empty(), read(each.getValue()).problem(), each.getKey());
        }
    }

    @Test
    @Tag("slow")
    void invalidLengthsCauseNoLargeAllocations() throws Exception {
        for (Map.Entry<String, byte[]> each : packets().entrySet()) {
            for (int at = 0; at < each.getValue().length; at++) {
                for (int length : new int[] {Integer.MAX_VALUE, -1, 0, Integer.MIN_VALUE, 1 << 24}) {
                    for (int size : new int[] {Integer.BYTES, Short.BYTES, 1}) {
                        ByteBuffer packet = ByteBuffer.wrap(each.getValue().clone());
                        byte[] claim = ByteBuffer.allocate(Integer.BYTES)
                                .putInt(length)
                                .array();
                        packet.position(at).put(claim, 0, Math.min(size, packet.remaining()));
                        String what = each.getKey() + ", " + size + " bytes at " + at + " of " + length;

                        long before = THREADS.getCurrentThreadAllocatedBytes();
                        readAsTheProtocolsDo(packet.array(), what);
                        long took = THREADS.getCurrentThreadAllocatedBytes() - before;

                        assertTrue(took <= MAX_BYTES, () -> what + " took " + took + " bytes");
                    }
                }
            }
        }
    }

    @Test
    void refusesJavaSerialization() throws Exception {
        Message serialized = new BytesMessage(null).setObject(Instant.EPOCH);

        assertTrue(read(Outsider.packet(broadcast(serialized))).problem().isPresent());
    }

    private static PacketReader read(byte[] packet) throws IOException {
        return PacketReader.read(new ByteArrayDataInputStream(packet), packet.length);
    }

    /** JGroups must be able to read every packet that is accepted. Otherwise it would flood the log or run out of memory. */
    private static void readAsTheProtocolsDo(byte[] packet, String what) {
        try {
            Optional<Message> message = read(packet).message();
            if (message.isPresent()) {
                Message read = message.get();
                if (read.getHeader(ClassConfigurator.getProtocolId(TCPPING.class)) != null) {
                    Discovery.deserialize(read.getArray(), read.getOffset(), read.getLength());
                }
                GMS.GmsHeader membership = read.getHeader(ClassConfigurator.getProtocolId(GMS.class));
                if (membership != null && membership.getType() == GMS.GmsHeader.VIEW) {
                    GMS._readViewAndDigest(read.getArray(), read.getOffset(), read.getLength());
                }
            }
        } catch (Exception | OutOfMemoryError e) {
            throw new AssertionError(what, e);
        }
    }

    private Map<String, byte[]> packets() throws Exception {
        Map<String, byte[]> packets = new LinkedHashMap<>();
        IpAddress place = new IpAddress(InetAddress.getLoopbackAddress(), 7_800);
        PingData found = new PingData(one, true, "n1", place).coord(true).mbrs(List.of(one, two));
        ByteArrayDataOutputStream answer = new ByteArrayDataOutputStream();
        answer.writeInt(2);
        found.writeTo(answer);
        found.writeTo(answer);
        for (byte type : new byte[] {PingHeader.GET_MBRS_REQ, PingHeader.GET_MBRS_RSP}) {
            packets.put(
                    "discovery " + type,
                    Outsider.packet(new BytesMessage(null)
                            .setArray(answer.getBuffer())
                            .putHeader(
                                    ClassConfigurator.getProtocolId(TCPPING.class),
                                    new PingHeader(type).clusterName("test"))));
        }
        short merging = ClassConfigurator.getProtocolId(MERGE3.class);
        packets.put(
                "merging, information",
                Outsider.packet(new EmptyMessage(null)
                        .putHeader(merging, MERGE3.MergeHeader.createInfo(view.getViewId(), "n1", place))));
        packets.put(
                "merging, a view",
                Outsider.packet(new BytesMessage(null)
                        .setArray(MERGE3.marshal(view))
                        .putHeader(merging, MERGE3.MergeHeader.createViewResponse())));
        packets.put("a request to join", membership(GMS.GmsHeader.JOIN_REQ, null));
        packets.put("an admission", membership(GMS.GmsHeader.JOIN_RSP, GMS.marshal(new JoinRsp(view, digest))));
        packets.put("a refusal", membership(GMS.GmsHeader.JOIN_RSP, GMS.marshal(new JoinRsp("a copy"))));
        packets.put("a view", membership(GMS.GmsHeader.VIEW, Payloads.of(view, digest)));
        View merged = new MergeView(view.getViewId(), List.of(one, two), List.of(view, View.create(two, 3, two)));
        packets.put("a merged view", membership(GMS.GmsHeader.INSTALL_MERGE_VIEW, Payloads.of(merged, digest)));
        packets.put("a digest", membership(GMS.GmsHeader.GET_DIGEST_RSP, Payloads.of(null, digest)));
        packets.put("a request to merge", membership(GMS.GmsHeader.MERGE_REQ, Payloads.of(List.of(one, two))));
        packets.put("no merge", membership(GMS.GmsHeader.MERGE_RSP, null));
        packets.put(
                "a retransmission request",
                Outsider.packet(broadcast(new ObjectMessage(null, new SeqnoList(64, 7).add(8, 9)))));
        Frame frame = new Frame(false, Channel.NO_CLUSTER, NodeId.random(), 1, Bytes.owning(new byte[40]));
        packets.put("a frame", Outsider.packet(FramePort.message(null, FrameCodec.encode(frame))));
        return packets;
    }

    private Message broadcast(Message request) {
        return request.putHeader(
                ClassConfigurator.getProtocolId(NAKACK4.class), NakAckHeader.createXmitRequestHeader(one));
    }

    private byte[] membership(byte type, ByteArray payload) throws IOException {
        Message message = payload == null ? new EmptyMessage(null) : new BytesMessage(null).setArray(payload);
        var header = new GMS.GmsHeader(type, two).mergeId(MergeId.create(one));
        return Outsider.packet(message.putHeader(ClassConfigurator.getProtocolId(GMS.class), header));
    }

    /** Encodes payloads with the methods of JGroups. */
    private static final class Payloads extends GMS {

        static ByteArray of(View view, Digest digest) {
            return marshal(view, digest);
        }

        static ByteArray of(List<Address> members) {
            return marshal(members);
        }
    }
}
