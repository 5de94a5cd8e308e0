package io.arewealive.snmp.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.snmp.FaultyReceiver;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.snmp4j.CommunityTarget;
import org.snmp4j.PDU;
import org.snmp4j.ScopedPDU;
import org.snmp4j.Target;
import org.snmp4j.UserTarget;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.security.SecurityLevel;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.UdpAddress;

class SessionIT {

    private static final int ATTEMPTS = 150;
    private static final int MAX_ENGINES = 101; // includes that of the last attempt
    private static final EngineIdentity IDENTITY = new EngineIdentity(EngineIdentity.idOf("web-1"), 1);

    @Test
    void limitsDatagramsAndMemoryPerAttempt() throws Exception {
        try (var liar = new FaultyReceiver(SnmpConstants.usmStatsUnknownUserNames);
                var session = session("127.0.0.1")) {
            for (int i = 0; i < ATTEMPTS; i++) {
                var pdu = new ScopedPDU();
                pdu.setType(PDU.INFORM);

                MessageOutcome answer = session.send(pdu, byUser(liar.port()));

                assertFalse(answer.taken());
                assertEquals(Optional.of(SnmpConstants.usmStatsUnknownUserNames), answer.report());
            }

            assertTrue(
                    liar.received() <= 3 * ATTEMPTS, () -> liar.received() + " datagrams in " + ATTEMPTS + " attempts");
            assertEquals(
                    1, session.engine().usm().getUserTable().getUserEntries().size());
            long engines = IntStream.rangeClosed(1, liar.received())
                    .mapToObj(number -> new OctetString("liar-" + number))
                    .filter(id -> session.engine().usm().getTimeTable().getEntry(id) != null)
                    .count();
            assertTrue(engines <= MAX_ENGINES, () -> engines + " engines are stored that never authenticated");
        }
    }

    @Test
    void sendsFromSpecificBindAddressElseFromAny() throws Exception {
        Optional<InetAddress> own = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst();
        assumeTrue(own.isPresent(), "this machine has no other address");

        assertEquals(own.get(), senderOf(own.get().getHostAddress()));
        assertEquals(InetAddress.getLoopbackAddress(), senderOf("127.0.0.1"));
        assertEquals(InetAddress.getLoopbackAddress(), senderOf("0.0.0.0"));
        assertEquals(InetAddress.getLoopbackAddress(), senderOf("192.0.2.1"), "the address is not available");
    }

    private static InetAddress senderOf(String bind) throws IOException {
        try (var receiver = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                var session = session(bind)) {
            var pdu = new PDU(PDU.TRAP, Collections.emptyList());
            session.send(pdu, byCommunity(receiver.getLocalPort()));
            var packet = new DatagramPacket(new byte[1_000], 1_000);
            receiver.setSoTimeout(10_000);
            receiver.receive(packet);
            return packet.getAddress();
        }
    }

    private static Session session(String bind) {
        var user = new User("monitor", User.Auth.SHA_256, new Secret("auth-secret"), false, new Secret("priv-secret"));
        return Session.open(bind, IDENTITY, List.of(user), Thread::new);
    }

    private static Target<UdpAddress> byUser(int port) {
        var target = new UserTarget<UdpAddress>();
        target.setSecurityLevel(SecurityLevel.AUTH_PRIV);
        target.setSecurityName(new OctetString("monitor"));
        target.setVersion(SnmpConstants.version3);
        return at(port, target);
    }

    private static Target<UdpAddress> byCommunity(int port) {
        var target = new CommunityTarget<UdpAddress>();
        target.setCommunity(new OctetString("tell"));
        target.setVersion(SnmpConstants.version2c);
        return at(port, target);
    }

    private static Target<UdpAddress> at(int port, Target<UdpAddress> target) {
        target.setAddress(new UdpAddress(InetAddress.getLoopbackAddress(), port));
        target.setTimeout(5_000);
        target.setRetries(0);
        return target;
    }
}
