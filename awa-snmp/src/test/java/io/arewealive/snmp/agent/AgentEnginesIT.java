package io.arewealive.snmp.agent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.snmp4j.PDU;
import org.snmp4j.ScopedPDU;
import org.snmp4j.UserTarget;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.smi.VariableBinding;

/** Sends messages with engine ids that are not the agent's. */
class AgentEnginesIT {

    private static final List<User> USERS = List.of(
            new User("monitor", User.Auth.SHA_256, new Secret("auth-secret"), false, new Secret("priv-secret")));
    private static final int INVALID_ENGINES = 50;

    @Test
    void createsNoKeysForInvalidEngineIds() throws Exception {
        var access = new Principals(USERS, Optional.empty());
        var address = new ListenAddress("127.0.0.1", OptionalInt.of(0));
        var identity = new EngineIdentity(EngineIdentity.idOf("web-1"), 1);
        try (var agent = Agent.open(
                        address,
                        access,
                        identity,
                        new Agent.Host("test", Thread::new, problems -> {}, Optional.empty()));
                var client = Session.open(
                        "127.0.0.1", new EngineIdentity(EngineIdentity.idOf("x"), 1), USERS, Thread::new)) {
            for (int i = 0; i < INVALID_ENGINES; i++) {
                UserTarget<UdpAddress> invalid = to(agent.port());
                invalid.setAuthoritativeEngineID(new OctetString("made-up-" + i).getValue());
                invalid.setTimeout(1); // does not wait for a response
                client.send(get(), invalid);
            }
            assertTrue(
                    client.send(get(), to(agent.port())).isAnswered(), "the agent has processed all earlier messages");

            int entries = agent.engine().usm().getUserTable().getUserEntries().size();
            assertTrue(entries <= 2, () -> entries + " keys of one user are stored");
        }
    }

    private static PDU get() {
        var pdu = new ScopedPDU();
        pdu.setType(PDU.GET);
        pdu.add(new VariableBinding(SnmpConstants.sysUpTime));
        return pdu;
    }

    private static UserTarget<UdpAddress> to(int port) {
        var target = new UserTarget<UdpAddress>();
        target.setSecurityLevel(SecurityLevel.AUTH_PRIV);
        target.setSecurityName(new OctetString("monitor"));
        target.setVersion(SnmpConstants.version3);
        target.setAddress(new UdpAddress(InetAddress.getLoopbackAddress(), port));
        target.setTimeout(10_000);
        target.setRetries(0);
        return target;
    }
}
