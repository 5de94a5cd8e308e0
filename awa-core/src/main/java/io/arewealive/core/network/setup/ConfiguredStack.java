package io.arewealive.core.network.setup;

import java.util.ArrayList;
import java.util.List;
import org.jgroups.stack.Configurator;
import org.jgroups.stack.Protocol;
import org.jgroups.util.Util;

/**
 * A stack whose addresses AWA sets itself. JGroups would search for a default address once for each protocol and component, and log a warning
 * each time on a machine that has only loopback. Its switch for that is static, and would affect the channels of the application.
 */
public final class ConfiguredStack extends org.jgroups.stack.ProtocolStack {
    /** Takes the protocols from the transport upwards. */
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
