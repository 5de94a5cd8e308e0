package io.arewealive.core.network.peers;

import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.Message;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.PingHeader;
import org.jgroups.protocols.TCPPING;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/**
 * Disconnects the membership protocols of JGroups from the network while the view is suspended. These protocols see a
 * network partition, and later recover from it with a merge. Frames are not affected, because they leave the stack
 * below this protocol.
 */
public final class ViewSwitch extends Protocol {
    private static final short DISCOVERY = ClassConfigurator.getProtocolId(TCPPING.class);

    private final ViewMode mode;
    private final Consumer<Address> ignoredCallers;

    /**
     * Creates the protocol.
     *
     * @param ignoredCallers receives the sender of each discovery request that is dropped
     */
    public ViewSwitch(ViewMode mode, Consumer<Address> ignoredCallers) {
        this.mode = mode;
        this.ignoredCallers = ignoredCallers;
    }

    @Override
    public @Nullable Object down(Message message) {
        return mode.isSuspended() && !local_addr.equals(message.getDest()) ? null : down_prot.down(message);
    }

    @Override
    public @Nullable Object up(Message message) {
        if (!mode.isSuspended() || local_addr.equals(message.getSrc())) {
            return up_prot.up(message);
        }
        if (message.getHeader(DISCOVERY) instanceof PingHeader header && header.type() == PingHeader.GET_MBRS_REQ) {
            ignoredCallers.accept(message.getSrc());
        }
        return null;
    }
}
