package io.arewealive.core.network;

import io.arewealive.core.network.frames.FrameCodec;
import io.arewealive.core.network.frames.FrameLink;
import io.arewealive.core.network.frames.FramePort;
import io.arewealive.core.network.frames.SendQueues;
import io.arewealive.core.network.frames.SendQueues.Limits;
import io.arewealive.core.network.peers.PeerAddress;
import io.arewealive.core.network.setup.ChannelThreads;
import io.arewealive.node.NodeId;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadPoolExecutor;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jgroups.stack.IpAddress;

/**
 * A link that uses a JGroups channel of the embedding application.
 *
 * <p>This class replaces the channel's receiver and changes nothing else; it neither connects nor closes the channel.
 * The channel's stack needs a membership protocol (GMS), discovery, merging (MERGE3) and its own failure detection.
 * AWA's suspicions are not forwarded to the stack, and a process exit is detected only as quickly as the stack detects
 * it. Flow control and retransmission in the stack have no effect, because frames are flagged to bypass them. Separate
 * queues protect callers from a transport that blocks.
 */
final class HostChannel implements FrameLink {

    private static final Limits QUEUE = new Limits(4_096, 16L << 20, 4_096);
    private static final int MAX_SENDER_THREADS = 512;
    private static final Receiver NO_RECEIVER = new Receiver() {};

    private final JChannel channel;
    private final Listener listener;
    private final ThreadPoolExecutor senders;
    private final SendQueues<Address> queues;

    HostChannel(JChannel channel, ChannelThreads threads, Listener listener) {
        this.channel = channel;
        this.listener = listener;
        senders = threads.pool("send", MAX_SENDER_THREADS);
        queues = new SendQueues<>(senders, QUEUE, this::write, unreachable -> {});
    }

    @Override
    public void open() {
        channel.setReceiver(new Receiver() {
            @Override
            public void viewAccepted(View view) {
                listener.viewChanged(view);
            }

            @Override
            public void receive(Message message) {
                HostChannel.this.receive(message);
            }
        });
        View view = channel.getView();
        if (view != null) {
            listener.viewChanged(view);
        }
    }

    @Override
    public void join() {
        // the application connects its channel itself
    }

    @Override
    public int port() {
        return channel.stack().getTransport().localPhysicalAddress() instanceof IpAddress address
                ? address.getPort()
                : 0;
    }

    @Override
    public Optional<Address> address() {
        return Optional.ofNullable(channel.getAddress());
    }

    @Override
    public boolean isReachable(Address to) {
        return true;
    }

    @Override
    public String describeAddress(Address member) {
        Object place = channel.down(new Event(Event.GET_PHYSICAL_ADDRESS, member));
        return String.valueOf(place == null ? member : place);
    }

    @Override
    public void send(Address to, byte[] frame) {
        queues.offer(to, ByteBuffer.wrap(frame));
    }

    @Override
    public void setPeers(Collection<PeerAddress> addresses) {
        // the application's stack has its own discovery
    }

    @Override
    public void setSuspectedNodes(Set<NodeId> nodes) {
        // the application's stack has its own failure detection
    }

    @Override
    public JChannel stack() {
        return channel;
    }

    @Override
    public long dropped() {
        return queues.dropped();
    }

    @Override
    public void close() {
        channel.setReceiver(NO_RECEIVER);
        queues.clear();
        senders.shutdownNow();
    }

    private void write(Address to, List<ByteBuffer> packets) throws Exception {
        for (ByteBuffer packet : packets) {
            byte[] frame = new byte[packet.remaining()];
            packet.duplicate().get(frame);
            channel.send(FramePort.message(to, frame));
        }
    }

    private void receive(Message message) {
        if (message.getType() == Message.BYTES_MSG
                && FrameCodec.isFrame(message.getArray(), message.getOffset(), message.getLength())) {
            int from = message.getOffset();
            byte[] own = Arrays.copyOfRange(message.getArray(), from, from + message.getLength());
            listener.frame(message.getSrc(), own, 0, own.length);
        }
    }
}
