package io.arewealive.core.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.node.LogLines;
import java.net.InetAddress;
import org.jgroups.JChannel;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST4;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.util.Util;
import org.junit.jupiter.api.Test;

class ProtocolStackTest {
    @Test
    void acknowledgementThatOvertakesTheViewIsNoWarning() throws Exception {
        var broadcast = new ProtocolStack.Broadcast();
        var transport = new SHARED_LOOPBACK().setBindAddr(InetAddress.getLoopbackAddress());
        try (var warnings = new LogLines("from early-member");
                var channel = new JChannel(
                        transport,
                        new SHARED_LOOPBACK_PING(),
                        broadcast,
                        new UNICAST4(),
                        new GMS().printLocalAddress(false).setJoinTimeout(1))) {
            channel.connect("acknowledgements");

            broadcast.handleAck(Util.createRandomAddress("early-member"), 1);

            assertEquals(0, warnings.count());
        }
    }
}
