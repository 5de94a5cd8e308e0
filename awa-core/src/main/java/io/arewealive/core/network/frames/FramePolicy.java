package io.arewealive.core.network.frames;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.util.MaxOneThreadPerSender;
import org.jgroups.util.MessageBatch;

/**
 * The message processing policy of the transport. The policy delivers AWA's frames on the thread that read them. A busy
 * thread pool therefore cannot delay frames, and each sender's frames stay in order.
 *
 * <p>All other messages are left to JGroups. JGroups keeps a queue for each member until the view changes; non-members
 * get no queue.
 *
 * <p>Tests use this class to isolate nodes, because all received messages pass through it.
 */
public final class FramePolicy extends MaxOneThreadPerSender {

    private volatile Predicate<Address> audible = sender -> true;
    private volatile Set<Address> members = Set.of();

    /** Accepts only messages from these addresses from now on. */
    public void acceptOnly(Predicate<Address> senders) {
        audible = senders;
    }

    @Override
    public boolean process(Message message, boolean oob) {
        Address sender = message.getSrc();
        if (sender == null || !audible.test(sender)) {
            return false;
        }
        if (FramePort.isFrame(message)) {
            tp.getUpProtocol().up(message);
            return true;
        }
        return super.process(message, oob || !members.contains(sender));
    }

    @Override
    public void viewChange(List<Address> view) {
        members = Set.copyOf(view);
        super.viewChange(view);
    }

    @Override
    public boolean process(MessageBatch batch, boolean oob) {
        return audible.test(batch.sender()) && super.process(batch, oob);
    }
}
