package io.arewealive.snmp.trap;

import io.arewealive.node.Node;
import io.arewealive.snmp.agent.Secret;
import java.util.Optional;
import java.util.Set;

/**
 * A receiver of notifications.
 *
 * @param name the name in the settings
 * @param host the host on which it listens
 * @param port its UDP port
 * @param user the SNMPv3 user as whom notifications are sent; empty for SNMPv2c
 * @param community the community of SNMPv2c notifications
 * @param inform whether it confirms each notification, which is repeated until then
 * @param types the types of events to send, for example {@code awa.node.status}; empty for all
 */
public record Receiver(
        String name,
        String host,
        int port,
        Optional<String> user,
        Secret community,
        boolean inform,
        Set<String> types) {

    /** Copies the set. */
    public Receiver {
        types = Set.copyOf(types);
    }

    /** Returns the address in the format of the settings. */
    String target() {
        return Node.address(host, port);
    }
}
