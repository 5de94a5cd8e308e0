package io.arewealive.core.network;

import io.arewealive.core.network.setup.ConfiguredStack;
import java.util.List;
import java.util.function.Supplier;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.stack.Protocol;

/**
 * A {@code JChannel} that splits connecting into two steps: starting, which binds the port and fails fast, and joining,
 * which takes time.
 */
final class JoiningChannel extends JChannel {

    private final Supplier<Address> addresses;

    JoiningChannel(List<Protocol> protocols, Supplier<Address> addresses) throws Exception {
        super(false);
        this.addresses = addresses;
        var stack = new ConfiguredStack();
        prot_stack = stack.setChannel(this);
        stack.assemble(protocols);
    }

    @Override
    protected Address generateAddress(String ownName) {
        return addresses.get();
    }

    /** Starts the protocols and binds the sockets. Does not accept connections yet. */
    void begin(String name) throws Exception {
        lock.lock();
        try {
            _preConnect(name);
        } finally {
            lock.unlock();
        }
    }

    /** Leaves the view if the channel has joined one, and closes the channel. */
    void end() {
        lock.lock();
        try {
            _close(state == State.CONNECTED);
        } finally {
            lock.unlock();
        }
    }

    /** Joins the cluster, or creates a view of its own if no other node is found. Blocks until then. */
    void join() throws Exception {
        lock.lock();
        try {
            if (state == State.CONNECTING) {
                _connect(new Event(Event.CONNECT, cluster_name)); // the first view sets the state to CONNECTED
            }
        } finally {
            lock.unlock();
        }
    }
}
