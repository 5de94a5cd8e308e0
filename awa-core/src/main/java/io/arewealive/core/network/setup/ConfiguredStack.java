package io.arewealive.core.network.setup;

import java.util.ArrayList;
import java.util.List;
import org.jgroups.stack.Configurator;
import org.jgroups.stack.Protocol;
import org.jgroups.util.Util;

/**
 * A protocol stack that skips the default address lookup of JGroups, because AWA sets the addresses itself. JGroups
 * would search for a default address once for each protocol and component, and log a warning each time on a machine
 * that has only a loopback interface. The JGroups switch that disables the search is static, and would also affect the
 * application's channels.
 */
public final class ConfiguredStack extends org.jgroups.stack.ProtocolStack {
    /** Connects and initializes the protocols, which are given in order from the transport upward. */
    public void assemble(List<Protocol> protocols) throws Exception {
        for (Protocol protocol : protocols) {
            addProtocol(protocol);
            protocol.setProtocolStack(this);
        }
        top_prot = Configurator.connectProtocols(protocols);
        top_prot.setUpProtocol(this);
        setDownProtocol(top_prot);
        bottom_prot = protocols.get(0);
        try {
            for (Protocol protocol : protocols) {
                initialize(protocol);
            }
        } catch (Exception e) {
            destroy();
            throw e;
        }
        getTransport().getDiagnosticsHandler().setEnabled(false);
    }

    private static void initialize(Protocol protocol) throws Exception {
        protocol.init();
        List<Object> components = new ArrayList<>();
        Util.forAllComponents(protocol, (component, prefix) -> components.add(component));
        for (Object component : components) {
            if (component instanceof org.jgroups.Lifecycle lifecycle) {
                lifecycle.init();
            }
        }
    }
}
