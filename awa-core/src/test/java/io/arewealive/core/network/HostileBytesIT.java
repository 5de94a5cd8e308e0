package io.arewealive.core.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.network.transport.PacketReader;
import io.arewealive.testkit.Ports;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serial;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.Version;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.ByteArrayDataOutputStream;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Data that no AWA node would send, to the port of a node. */
class HostileBytesIT {

    private static final Duration SOON = Duration.ofSeconds(60);
    private static final AtomicBoolean EXECUTED = new AtomicBoolean();

    private final TestChannels all = TestChannels.overTcp(2);

    @BeforeEach
    void open() {
        all.openAll();
        await().atMost(SOON).until(all::allSeeAll);
    }

    @AfterEach
    void close() {
        all.close();
    }

    @Test
    void refusesSerializedObjectWithoutReadingIt() throws IOException {
        EXECUTED.set(false);

        try (Intruder intruder = new Intruder(all.port(0))) {
            intruder.send(new ObjectMessage(null, new Payload()));

            await().atMost(SOON).until(() -> refused(0, "malformed"));
        }

        assertFalse(EXECUTED.get(), "readObject ran");
        assertStillWorks();
    }

    @Test
    void refusesInvalidLengths() throws IOException {
        for (int length : List.of(Integer.MAX_VALUE, -1, Integer.MIN_VALUE, 0, 2)) {
            try (Intruder intruder = new Intruder(all.port(0))) {
                intruder.out.writeInt(length);
                intruder.out.flush();

                await().atMost(SOON).until(() -> refused(0, "a packet of " + length + " bytes"));
            }
        }
        assertStillWorks();
    }

    @Test
    void limitsMemoryForIncompleteLargePackets() throws Exception {
        List<Intruder> intruders = new ArrayList<>();
        try {
            for (int i = 0; i < 6; i++) {
                Intruder intruder = new Intruder(all.port(0));
                intruders.add(intruder);
                intruder.out.writeInt(PacketReader.MAX_PACKET);
                intruder.out.flush();
            }

            await().atMost(SOON).until(() -> refused(0, "too many large packets"));
            assertStillWorks();
        } finally {
            for (Intruder intruder : intruders) {
                intruder.close();
            }
        }
    }

    @Test
    void refusalNamesTheRealAddressAndNotTheClaimedOne() throws Exception {
        try (Intruder intruder = new Intruder(all.port(0), InetAddress.getByName("192.0.2.7"))) {
            intruder.out.writeInt(Integer.MAX_VALUE);
            intruder.out.flush();

            await().atMost(SOON).until(() -> refused(0, "a packet of"));
        }

        assertEquals(List.of("127.0.0.1"), all.received(0).refusedAddresses());
    }

    @Test
    void closesConnectionEvenIfEverythingArrivesAtOnce() throws IOException {
        for (int i = 0; i < 300; i++) {
            ByteArrayDataOutputStream data = new ByteArrayDataOutputStream();
            IpAddress self = new IpAddress(InetAddress.getLoopbackAddress(), 40_000 + i);
            data.write(new byte[] {'b', 'e', 'l', 'a'});
            data.writeShort(Version.version);
            data.writeShort(self.serializedSize());
            self.writeTo(data);
            data.writeInt(Integer.MAX_VALUE);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), all.port(0))) {
                socket.setSoTimeout(2_000);
                socket.getOutputStream().write(data.buffer(), 0, data.position());
                socket.getInputStream().readAllBytes(); // JGroups may send -1 before it closes the connection
            } catch (SocketException e) {
                // the connection was reset instead
            }
        }
        assertStillWorks();
    }

    @Test
    void refusesMessageThatExceedsItsPacket() throws IOException {
        try (Intruder intruder = new Intruder(all.port(0))) {
            byte[] packet = packet(new BytesMessage(null, new byte[8]));
            int lengthAt = packet.length - 8 - 4;
            packet[lengthAt] = 0x70;

            intruder.send(packet);

            await().atMost(SOON).until(() -> refused(0, "bytes in a packet of"));
        }
        assertStillWorks();
    }

    @Test
    void refusesInvalidFrame() throws IOException {
        try (Intruder intruder = new Intruder(all.port(0))) {
            intruder.send(new BytesMessage(null, "no frame".getBytes(UTF_8)).setFlag(Message.Flag.NO_RELIABILITY));

            await().atMost(SOON).until(() -> refused(0, "malformed: not a frame"));
        }
        assertStillWorks();
    }

    @Test
    void randomBytesHaveNoEffect() throws IOException {
        Random random = new Random(7);
        for (int i = 0; i < 200; i++) {
            try (Intruder intruder = new Intruder(all.port(0))) {
                byte[] bytes = new byte[random.nextInt(300)];
                random.nextBytes(bytes);
                if (i % 2 == 0 && bytes.length > 5) {
                    bytes[0] = (byte) (Version.version >>> 8);
                    bytes[1] = (byte) Version.version;
                    bytes[2] = (byte) random.nextInt(4);
                    bytes[3] = 0;
                    bytes[4] = (byte) random.nextInt(8);
                }
                intruder.send(bytes);
            } catch (SocketException e) {
                assertTrue(!all.received(0).refusals().isEmpty()); // the node has closed the connection
            }
        }
        assertStillWorks();
    }

    @Test
    void silentClientsDoNotKeepOthersOut() throws IOException {
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < 25; i++) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), all.port(0)));
            }
            all.add(all.options()
                    .listenOn("127.0.0.1", Ports.free(), true)
                    .withPeers(List.of("127.0.0.1:" + all.port(0))));

            all.open(2);

            await().atMost(SOON).until(all::allSeeAll);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    private boolean refused(int index, String part) {
        return all.received(index).refusals().stream().anyMatch(why -> why.contains(part));
    }

    private void assertStillWorks() {
        int before = all.received(0).frames().size();
        all.channel(1).send(all.id(0), Bytes.owning("fine".getBytes(UTF_8)));
        await().atMost(SOON).until(() -> all.received(0).frames().size() > before);
        assertEquals("fine", all.received(0).texts().get(before));
    }

    private static byte[] packet(Message message) throws IOException {
        ByteArrayDataOutputStream out = new ByteArrayDataOutputStream();
        Address nobody = UUID.randomUUID();
        out.writeShort(Version.version);
        out.writeByte(2); // to all
        out.writeShort(message.getType());
        message.setSrc(nobody);
        message.writeTo(out);
        return Arrays.copyOf(out.buffer(), out.position());
    }

    /** Sends the handshake of JGroups, and then arbitrary data. */
    private static final class Intruder implements AutoCloseable {

        private final Socket socket;
        private final DataOutputStream out;

        Intruder(int port) throws IOException {
            this(port, InetAddress.getLoopbackAddress());
        }

        Intruder(int port, InetAddress claimedAddress) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            out = new DataOutputStream(socket.getOutputStream());
            IpAddress self = new IpAddress(claimedAddress, socket.getLocalPort());
            out.write(new byte[] {'b', 'e', 'l', 'a'});
            out.writeShort(Version.version);
            out.writeShort(self.serializedSize());
            self.writeTo(out);
            out.flush();
        }

        void send(Message message) throws IOException {
            send(packet(message));
        }

        void send(byte[] packet) throws IOException {
            out.writeInt(packet.length);
            out.write(packet);
            out.flush();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    /** Records whether it was deserialized. */
    private static final class Payload implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;

        @Serial
        private void readObject(java.io.ObjectInputStream in) {
            EXECUTED.set(true);
        }
    }
}
