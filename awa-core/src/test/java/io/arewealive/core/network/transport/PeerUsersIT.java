package io.arewealive.core.network.transport;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.base.files.Ownership;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class PeerUsersIT {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @Test
    void admitsTheSameUserAlsoBeforeTheConnectionIsAccepted(@TempDir Path own) throws IOException {
        try (var server = new ServerSocket(0, 1, LOOPBACK);
                var client = new Socket(LOOPBACK, server.getLocalPort())) {
            PeerUsers users = usersOf(server);
            assertEquals(PeerUsers.ofOwner(own), users);

            users.check(client, true);
            try (Socket accepted = server.accept()) {
                users.check(accepted, false);
            }
        }
    }

    @Test
    void admitsOnlyRootBesidesItsUser() throws IOException {
        try (var server = new ServerSocket(0, 1, LOOPBACK);
                var client = new Socket(LOOPBACK, server.getLocalPort())) {
            var stranger = new PeerUsers(usersOf(server).user().map(id -> id + 1));

            if (Ownership.isRoot()) {
                assertDoesNotThrow(() -> stranger.check(client, true));
            } else {
                assertThrows(PeerUsers.OtherUserException.class, () -> stranger.check(client, true));
            }
        }
    }

    /** The bytes that such a peer has sent can still be read, but its socket no longer has an owner. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusesAPeerThatHasAlreadyClosedTheConnection(boolean isReset) throws IOException {
        try (var server = new ServerSocket(0, 1, LOOPBACK)) {
            var client = new Socket(LOOPBACK, server.getLocalPort());
            try (Socket accepted = server.accept()) {
                try (client) {
                    client.setSoLinger(isReset, 0);
                    client.getOutputStream().write(1);
                }

                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThrows(
                                SocketException.class, () -> usersOf(server).check(accepted, false)));
            }
        }
    }

    /** The end of the stream waits behind the unread bytes, so this side of the connection is still established. */
    @Test
    void refusesAPeerThatHasClosedTheConnectionWithUnsentBytes() throws IOException {
        try (var server = new ServerSocket(0, 1, LOOPBACK)) {
            SocketChannel client = SocketChannel.open(server.getLocalSocketAddress());
            try (Socket accepted = server.accept()) {
                try (client) {
                    client.configureBlocking(false);
                    ByteBuffer bytes = ByteBuffer.allocate(1 << 16);
                    int written;
                    do {
                        written = client.write(bytes.clear());
                    } while (written > 0);
                }

                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThrows(
                                SocketException.class, () -> usersOf(server).check(accepted, false)));
            }
        }
    }

    private static PeerUsers usersOf(ServerSocket server) throws IOException {
        return PeerUsers.ofListener(new InetSocketAddress(LOOPBACK, server.getLocalPort()));
    }
}
