package io.arewealive.testkit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses addresses that are reserved for documentation; nothing is sent to them. */
class LoopbackOnlyIT {

    private static final int TIMEOUT_MILLIS = 10_000;

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.7", "2001:db8::7"})
    void failsTestThatConnectsToOtherMachine(String host) throws Exception {
        try (var socket = new Socket()) {
            assertThrows(IOException.class, () -> socket.connect(new InetSocketAddress(host, 7800), TIMEOUT_MILLIS));
        }

        String message = assertThrows(AssertionError.class, LoopbackOnly::check).getMessage();

        String literal = InetAddress.getByName(host).getHostAddress();
        assertTrue(message.contains((literal.contains(":") ? "[" + literal + "]" : literal) + ":7800"), message);
        assertDoesNotThrow(LoopbackOnly::check, "each attempt is reported once");
    }

    @Test
    void detectsConnectionOfStartedJvm() throws Exception {
        Process caller = new ProcessBuilder(LoopbackOnly.confine(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Caller.class.getName())))
                .start();
        try {
            assertTrue(caller.waitFor(2, TimeUnit.MINUTES));
            assertEquals(Caller.NOT_CONNECTED, caller.exitValue());
        } finally {
            caller.destroyForcibly();
        }

        String message = assertThrows(AssertionError.class, LoopbackOnly::check).getMessage();

        assertTrue(message.contains("192.0.2.8:7800"), message);
    }

    @Test
    void allowsConnectionsWithinMachine() throws IOException {
        for (InetAddress address : List.of(
                InetAddress.getByAddress(new byte[] {127, 0, 0, 1}),
                InetAddress.getByAddress(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}),
                InetAddress.getLocalHost())) {
            try (var server = new ServerSocket(0, 1, address);
                    var client = new Socket()) {
                client.connect(server.getLocalSocketAddress(), TIMEOUT_MILLIS);
                assertTrue(client.isConnected());
            }
        }
    }

    /** Connects to another machine. */
    static final class Caller {

        static final int NOT_CONNECTED = 3;

        private Caller() {}

        public static void main(String... arguments) {
            try (var socket = new Socket("192.0.2.8", 7800)) {
                System.exit(socket.isConnected() ? 0 : 1);
            } catch (IOException e) {
                System.exit(NOT_CONNECTED);
            }
        }
    }
}
