package io.arewealive.core.runtime;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.network.ChannelListener;
import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Decodes received frames and puts them into the mailbox. Called on the channel's threads; never blocks. */
public final class MessageReceiver implements ChannelListener {

    private final Mailbox mailbox;
    private final LongSupplier nanos;
    private volatile Supplier<Optional<Bytes>> status = Optional::empty;
    private volatile RequestListener requestListener = (from, cluster, message) -> {};
    private volatile Consumer<String> exitNoticeListener = secret -> {};

    /**
     * Creates a receiver for this mailbox.
     *
     * @param nanos the monotonic clock
     */
    public MessageReceiver(Mailbox mailbox, LongSupplier nanos) {
        this.mailbox = mailbox;
        this.nanos = nanos;
    }

    /** Receives the direct requests and replies between nodes. Called on the channel's threads; must not block. */
    public interface RequestListener {
        /** Called for a request or a reply from a node of this cluster. */
        void received(NodeId from, UUID clusterId, Message message);
    }

    /** Sets the listener for direct requests and replies. */
    public void setRequestListener(RequestListener listener) {
        requestListener = listener;
    }

    /** Sets the supplier of the encoded status for clients that are not nodes. */
    public void setStatusSupplier(Supplier<Optional<Bytes>> encodedStatus) {
        status = encodedStatus;
    }

    /** Sets the listener for exit notices, which report that the process of another node has exited. */
    public void onExitNotice(Consumer<String> listener) {
        exitNoticeListener = listener;
    }

    @Override
    public void exitNoticeReceived(String secret) {
        exitNoticeListener.accept(secret);
    }

    @Override
    public Optional<Bytes> encodedStatus() {
        return status.get();
    }

    @Override
    public void received(NodeId from, UUID clusterId, long incarnation, Bytes body) {
        Message message;
        try {
            message = MessageCodec.decode(body);
        } catch (WireException e) {
            refused(from.brief(), "a message that cannot be decoded: " + e.getMessage());
            return;
        }
        if (message instanceof Message.Request || message instanceof Message.Reply) {
            requestListener.received(from, clusterId, message);
        } else {
            mailbox.offer(new Input.Received(from, clusterId, incarnation, nanos.getAsLong(), message));
        }
    }

    @Override
    public void viewChanged(Set<NodeId> members) {
        mailbox.result(new Input.ViewChanged(members));
    }

    @Override
    public void ownAddressesFound(Set<String> addresses) {
        mailbox.result(new Input.OwnAddresses(addresses));
    }

    @Override
    public void unresolvedNamesChanged(Set<String> addresses) {
        mailbox.result(new Input.UnresolvedNames(addresses));
    }

    @Override
    public void nameResolved(String address, int hosts) {
        mailbox.result(new Input.NameResolved(address, hosts));
    }

    @Override
    public void unansweredAddressesChanged(String peer, Set<String> addresses) {
        mailbox.result(new Input.UnansweredAddresses(peer, addresses));
    }

    @Override
    public void clusterFound(String place) {
        mailbox.offerMinor(new Input.ClusterFound(place));
    }

    @Override
    public void memberReached(NodeId member) {
        mailbox.offerMinor(new Input.MemberReached(member));
    }

    @Override
    public void connectionAccepted() {
        mailbox.offerMinor(new Input.ConnectionAccepted());
    }

    @Override
    public void duplicateNodeFound(String message) {
        mailbox.result(new Input.DuplicateNode(message));
    }

    @Override
    public void connectionClosed(NodeId node) {
        mailbox.offer(new Input.ConnectionClosed(node));
    }

    @Override
    public void refused(String from, String why) {
        // Report the rejected frames with low priority, so that frames from non-members cannot displace messages from
        // members.
        mailbox.offerMinor(new Input.Refused(from, why));
    }
}
