package io.arewealive.core.network.transport;

import io.arewealive.core.network.frames.FramePolicy;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.protocols.SHARED_LOOPBACK;

/** The in-JVM transport of JGroups with the {@link FramePolicy} of this package. */
public final class LoopbackTransport extends SHARED_LOOPBACK {

    public LoopbackTransport(FramePolicy policy) {
        message_processing_policy = null;
        msg_processing_policy = policy;
    }

    /** Returns whether a channel listens at this address. */
    public boolean isOpen(Address member) {
        return down(new Event(Event.GET_PHYSICAL_ADDRESS, member)) != null;
    }
}
