package io.arewealive.core.network.transport;

import io.arewealive.core.network.setup.JGroupsVersions;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.BaseMessage;
import org.jgroups.Header;
import org.jgroups.Message;
import org.jgroups.PhysicalAddress;
import org.jgroups.View;
import org.jgroups.ViewId;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.NAKACK4;
import org.jgroups.protocols.NakAckHeader;
import org.jgroups.protocols.PingData;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.TP;
import org.jgroups.protocols.TpHeader;
import org.jgroups.protocols.UNICAST4;
import org.jgroups.protocols.UnicastHeader;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.JoinRsp;
import org.jgroups.util.ByteArrayDataInputStream;
import org.jgroups.util.Digest;
import org.jgroups.util.SeqnoList;
import org.jgroups.util.Streamable;
import org.jgroups.util.Tuple;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/**
 * Validates the contents of a message before the JGroups protocols parse it. The protocols allocate memory for any
 * length that a message claims, run Java deserialization if a flag requests it, and flood the log or abort a merge if a
 * required value is missing.
 */
final class JGroupsPayload {

    /**
     * The maximum payload of a JGroups protocol message. It is enough for a view of several thousand members with their
     * sequence numbers.
     */
    private static final int MAX_BYTES = 512 << 10;

    /** The maximum number of members in a message. */
    private static final int MAX_MEMBERS = 4_096;

    /** The minimum size of a member in a discovery response. */
    private static final int MIN_MEMBER_BYTES = 6;

    private static final int MAX_NAME_LENGTH = 255;

    /** The headers that this stack uses, by protocol id. */
    private static final Map<Short, Supplier<Header>> HEADERS = Map.of(
            ClassConfigurator.getProtocolId(TP.class), TpHeader::new,
            ClassConfigurator.getProtocolId(TCPPING.class), PingHeader::new,
            ClassConfigurator.getProtocolId(MERGE3.class), CheckedMergeHeader::new,
            ClassConfigurator.getProtocolId(NAKACK4.class), NakAckHeader::new,
            ClassConfigurator.getProtocolId(UNICAST4.class), UnicastHeader::new,
            ClassConfigurator.getProtocolId(GMS.class), GMS.GmsHeader::new);

    private JGroupsPayload() {}

    /**
     * Parses a header in the same way as its protocol.
     *
     * @throws IOException if the stack does not use the header, or if a value that its protocol requires is missing
     */
    static void readHeader(ByteArrayDataInputStream in) throws IOException, ClassNotFoundException {
        short protocol = in.readShort();
        short kind = in.readShort();
        Supplier<Header> known = HEADERS.get(protocol);
        Header header = known == null ? null : known.get();
        if (header == null || header.getMagicId() != kind) {
            throw new IOException("a header of kind " + kind);
        }
        header.readFrom(in);
        if (header instanceof CheckedMergeHeader merging) {
            merging.check();
        } else if (header instanceof GMS.GmsHeader membership) {
            check(membership);
        }
    }

    private static void check(GMS.GmsHeader header) throws IOException {
        switch (header.getType()) {
            case GMS.GmsHeader.JOIN_REQ, GMS.GmsHeader.JOIN_REQ_WITH_STATE_TRANSFER, GMS.GmsHeader.LEAVE_REQ ->
                require(header.getMember() != null, "a request without a member");
            case GMS.GmsHeader.MERGE_REQ,
                    GMS.GmsHeader.MERGE_RSP,
                    GMS.GmsHeader.INSTALL_MERGE_VIEW,
                    GMS.GmsHeader.CANCEL_MERGE -> require(header.getMergeId() != null, "a merge without an id");
            default -> {}
        }
    }

    /**
     * Validates the payload for the protocols that will parse it.
     *
     * @throws IOException if a protocol would allocate more memory than the message justifies, or would miss a required
     *     value
     */
    static void check(BaseMessage message) throws Exception {
        require(!message.isFlagSet(Message.Flag.SERIALIZED), "a serialized object");
        for (Header header : message.headers()) {
            if (header != null && !(header instanceof TpHeader)) {
                require(message.getLength() <= MAX_BYTES, message.getLength() + " bytes for a protocol");
                check(header, message);
            }
        }
    }

    private static void check(Header header, Message message) throws Exception {
        if (header instanceof PingHeader) {
            discovery(in(message));
        } else if (header instanceof MERGE3.MergeHeader && message.hasArray() && message.getLength() > 0) {
            checkView(read(View::new, message));
        } else if (header instanceof GMS.GmsHeader membership) {
            membership(membership.getType(), message);
        } else if ((header instanceof NakAckHeader broadcast && broadcast.getType() == NakAckHeader.XMIT_REQ)
                || (header instanceof UnicastHeader unicast && unicast.type() == UnicastHeader.XMIT_REQ)) {
            require(message.getObject() instanceof SeqnoList, "a retransmission request without sequence numbers");
        }
    }

    /** Returns the number of unread bytes. */
    static int remaining(ByteArrayDataInputStream in) {
        return in.limit() - in.position();
    }

    private static void discovery(ByteArrayDataInputStream in) throws IOException, ClassNotFoundException {
        int count = in.readInt();
        require(
                count >= 0 && count <= MAX_MEMBERS && count <= remaining(in) / MIN_MEMBER_BYTES,
                count + " members in " + remaining(in) + " bytes");
        for (int i = 0; i < count; i++) {
            PingData member = new PingData();
            member.readFrom(in);
            require(member.getAddress() != null && member.getPhysicalAddr() != null, "a member without an address");
            checkName(member.getLogicalName());
        }
    }

    private static void membership(byte type, Message message) throws Exception {
        switch (type) {
            case GMS.GmsHeader.JOIN_RSP -> {
                JoinRsp answer = read(JoinRsp::new, message);
                checkView(answer == null ? null : answer.getView());
            }
            case GMS.GmsHeader.VIEW,
                    GMS.GmsHeader.MERGE_RSP,
                    GMS.GmsHeader.INSTALL_MERGE_VIEW,
                    GMS.GmsHeader.INSTALL_DIGEST,
                    GMS.GmsHeader.GET_DIGEST_RSP -> {
                Tuple<View, Digest> found =
                        GMS._readViewAndDigest(message.getArray(), message.getOffset(), message.getLength());
                checkView(
                        found == null
                                ? null
                                : JGroupsVersions.first(found)); // a node that refuses a merge sends no view
            }
            case GMS.GmsHeader.MERGE_REQ -> {
                if (message.getLength() > 0) {
                    checkMembers(Util.readAddresses(in(message)));
                }
            }
            case GMS.GmsHeader.GET_CURRENT_VIEW -> {
                if (message.getLength() > 0) {
                    Util.readViewId(in(message));
                }
            }
            default -> {}
        }
    }

    private static void checkView(@Nullable View view) throws IOException {
        if (view != null) {
            require(view.getViewId().getCreator() != null, "a view without a creator");
            checkMembers(view.getMembersRaw());
        }
    }

    private static void checkMembers(Address @Nullable [] members) throws IOException {
        if (members != null) { // a delta view has no member list
            require(!Arrays.asList(members).contains(null), "a member without an address");
        }
    }

    private static void checkName(@Nullable String name) throws IOException {
        require(
                name == null || name.length() <= MAX_NAME_LENGTH,
                "a name of more than " + MAX_NAME_LENGTH + " characters");
    }

    private static <T extends Streamable> @Nullable T read(Supplier<T> empty, Message message) throws Exception {
        return Util.streamableFromBuffer(empty, message.getArray(), message.getOffset(), message.getLength());
    }

    private static ByteArrayDataInputStream in(Message message) throws IOException {
        require(message.hasArray() && message.getArray() != null, "no payload");
        return new ByteArrayDataInputStream(message.getArray(), message.getOffset(), message.getLength());
    }

    private static void require(boolean holds, String found) throws IOException {
        if (!holds) {
            throw new IOException(found);
        }
    }

    /** A merge header that can validate its own fields, which only a subclass can access. */
    private static final class CheckedMergeHeader extends MERGE3.MergeHeader {

        void check() throws IOException {
            if (type == Type.INFO) {
                ViewId id = view_id;
                PhysicalAddress place = physical_addr;
                require(
                        id != null && id.getCreator() != null && place != null,
                        "a merge message without a view or an address");
                checkName(logical_name);
            }
        }
    }
}
