package io.arewealive.snmp.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.snmp4j.TransportMapping;
import org.snmp4j.TransportStateReference;
import org.snmp4j.smi.Address;
import org.snmp4j.smi.UdpAddress;
import org.snmp4j.transport.TransportListener;

@DisabledOnOs(OS.MAC) // which has only one loopback address
@Tag("smoke")
class SocketIT {

    private volatile List<InetAddress> addresses = List.of(address("127.0.0.1"));

    @Test
    void followsChangesOfLocalAddresses() throws Exception {
        var socket = new Socket(0, Thread::new);
        try {
            assertEquals(0, socket.listenAt(addresses).size());
            socket.setPeriodicTask(() -> Duration.ofMillis(10), () -> socket.listenAt(addresses));
            socket.addTransportListener(new Echo(socket));
            socket.listen();
            int port = socket.getListenAddress().getPort();
            awaitResponse("127.0.0.1", port, true);

            addresses = List.of(address("127.0.0.3"), address("127.0.0.2"));

            awaitResponse("127.0.0.2", port, true);
            awaitResponse("127.0.0.3", port, true);
            awaitResponse("127.0.0.1", port, false);
            new DatagramSocket(port, address("127.0.0.1")).close(); // the address is free again
        } finally {
            socket.close();
        }
    }

    private static void awaitResponse(String at, int port, boolean expected) {
        Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> responds(at, port) == expected);
    }

    private static boolean responds(String at, int port) throws IOException {
        try (var client = new DatagramSocket(0, address("127.0.0.1"))) {
            client.connect(address(at), port); // receives only from this address
            client.setSoTimeout(200);
            client.send(new DatagramPacket(new byte[] {1}, 1));
            client.receive(new DatagramPacket(new byte[1], 1));
            return true;
        } catch (java.net.PortUnreachableException | SocketTimeoutException e) {
            return false;
        }
    }

    private static InetAddress address(String literal) {
        return Subnet.parse(literal).address();
    }

    /** Returns each message to its sender. */
    private record Echo(Socket socket) implements TransportListener {
        @Override
        public <A extends Address> void processMessage(
                TransportMapping<? super A> transport, A from, ByteBuffer message, TransportStateReference reference) {
            byte[] bytes = new byte[message.remaining()];
            message.get(bytes);
            try {
                socket.sendMessage((UdpAddress) from, bytes, reference, 0, 0);
            } catch (IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }
    }
}
