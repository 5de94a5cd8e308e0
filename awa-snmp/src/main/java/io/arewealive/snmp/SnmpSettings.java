package io.arewealive.snmp;

import io.arewealive.snmp.agent.ListenAddress;
import io.arewealive.snmp.agent.Principals;
import io.arewealive.snmp.mib.Root;
import io.arewealive.snmp.trap.Receiver;
import java.util.List;

/**
 * The {@code awa.snmp.*} settings.
 *
 * @param address the address on which the agent listens
 * @param root the root OID of AWA-MIB
 * @param principals the users and the community that may access the agent
 * @param receivers the notification receivers
 */
record SnmpSettings(ListenAddress address, Root root, Principals principals, List<Receiver> receivers) {

    SnmpSettings {
        receivers = List.copyOf(receivers);
    }
}
