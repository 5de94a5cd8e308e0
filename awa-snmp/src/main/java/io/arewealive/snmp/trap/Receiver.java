package io.arewealive.snmp.trap;

import io.arewealive.node.Node;
import io.arewealive.snmp.agent.Secret;
import java.util.Optional;
import java.util.Set;

/**
 * A receiver of notifications.
 *
 * @param name the receiver's name in the settings
 * @param host the host on which the receiver listens
 * @param port the receiver's UDP port
 * @param user the SNMPv3 user whose credentials are used; empty for SNMPv2c
 * @param community the community of SNMPv2c notifications
 * @param inform true to send informs, which are repeated until the receiver confirms them; false to send traps
 * @param types the event types to send, for example {@code awa.node.status}; empty for all types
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
