package io.arewealive.core.network.frames;

import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * The lowest protocol above the transport. Frames enter and leave the stack here, so they bypass retransmission,
 * ordering and flow control.
 */
public final class FramePort extends Protocol {

    private final ProtocolListener uplink;

    public FramePort(ProtocolListener uplink) {
        this.uplink = uplink;
    }

    public void send(Address to, byte[] frame) {
        down_prot.down(message(to, frame));
    }

    /** Returns a message that JGroups does not retransmit, order or delay. */
    public static Message message(Address to, byte[] frame) {
        return new BytesMessage(to, frame, 0, frame.length)
                .setFlag(Message.Flag.NO_RELIABILITY, Message.Flag.NO_FC, Message.Flag.NO_RELAY)
                .setFlag(Message.Flag.DONT_BUNDLE)
                .setFlag(Message.TransientFlag.DONT_BLOCK, Message.TransientFlag.DONT_LOOPBACK);
    }

    /** Returns whether a message contains a frame. */
    public static boolean isFrame(Message message) {
        return message.getType() == Message.BYTES_MSG
                && message.isFlagSet(Message.Flag.NO_RELIABILITY)
                && !message.isFlagSet(Message.Flag.OOB);
    }

    @Override
    public @Nullable Object up(Message message) {
        if (isFrame(message)) {
            uplink.frame(message.getSrc(), message.getArray(), message.getOffset(), message.getLength());
            return null;
        }
        return up_prot.up(message);
    }
}
