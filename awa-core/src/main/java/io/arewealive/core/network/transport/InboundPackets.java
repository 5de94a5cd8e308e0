package io.arewealive.core.network.transport;

import java.io.DataInput;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jgroups.Address;

/**
 * Reads and validates incoming packets, and limits the memory and CPU time spent on packets from non-members.
 * Thread-safe.
 */
final class InboundPackets {
    /**
     * Packets from non-members up to this size are read without waiting for memory, because the number of non-member
     * connections is limited.
     */
    private static final int SMALL_PACKET = 64 << 10;

    /**
     * Limits the memory for packets from non-members: the maximum total size of the packets that are being read at the
     * same time. Only packets larger than {@link #SMALL_PACKET} count.
     */
    private static final int NON_MEMBER_BYTES = 4 * PacketReader.MAX_PACKET;

    private static final int WAIT_FOR_MEMORY_SECONDS = 2;

    /** The cost of a refused packet, in microseconds of CPU time. */
    private static final int REFUSAL_COST = 250;

    private final Receiver receiver;
    private final NonMemberLimits limits;
    private final BiConsumer<String, String> refusals;
    private final Semaphore nonMemberBytes = new Semaphore(NON_MEMBER_BYTES);

    /** The transport for which the packets are read. */
    interface Receiver {
        boolean isMember(Address peer);

        /** Called for each valid packet from a non-member, before the CPU limit delays the packet. */
        void nonMemberHeard();

        void deliver(PacketReader packet, NodeConnection from);
    }

    /**
     * Creates a reader.
     *
     * @param refusals receives the host and the reason for each packet that is refused
     */
    InboundPackets(Receiver receiver, NonMemberLimits limits, BiConsumer<String, String> refusals) {
        this.receiver = receiver;
        this.limits = limits;
        this.refusals = refusals;
    }

    /**
     * Reads one packet. A large packet from a non-member must first reserve memory from a shared budget, because a
     * packet that is never completed would hold its memory forever.
     */
    void receive(NodeConnection from, DataInput in, int length) throws Exception {
        if (length <= SMALL_PACKET || length > PacketReader.MAX_PACKET || receiver.isMember(from.peer())) {
            read(from, in, length);
            return;
        }
        if (!nonMemberBytes.tryAcquire(length, WAIT_FOR_MEMORY_SECONDS, TimeUnit.SECONDS)) {
            String why = "too many large packets at once from peers that are not members";
            refusals.accept(from.host(), why);
            throw new PacketReader.Malformed(why);
        }
        try {
            read(from, in, length);
        } finally {
            nonMemberBytes.release(length);
        }
    }

    private void read(NodeConnection from, DataInput in, int length) throws Exception {
        PacketReader packet;
        try {
            packet = PacketReader.read(in, length);
        } catch (PacketReader.Malformed e) {
            refusals.accept(from.host(), String.valueOf(e.getMessage()));
            throw e;
        }
        if (packet.problem().isPresent()) {
            refusals.accept(from.host(), packet.problem().get());
            if (!limits.spend(from.peer(), REFUSAL_COST)) {
                throw new PacketReader.Malformed("too many refused packets");
            }
        } else if (!receiver.isMember(from.peer())) {
            receiver.nonMemberHeard();
            limits.await(from.peer(), packet.cost(length));
        }
        receiver.deliver(packet, from);
    }
}
