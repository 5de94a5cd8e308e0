package io.arewealive.standalone.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.locks.LockSupport;

/**
 * A service that sends its name to each client, on all addresses of its host; and a client that connects to one address again and again and
 * records which service responded at which time.
 */
final class Greeter {

    static final int PORT = 9_000;

    private static final int TIMEOUT_MILLIS = 40;
    private static final long PAUSE_NANOS = 5_000_000;

    private Greeter() {}

    /** With a name, runs the service; with an address and a file, runs the client. */
    public static void main(String... arguments) throws IOException {
        if (arguments.length == 1) {
            serve(arguments[0]);
        } else {
            connectRepeatedly(arguments[0], Path.of(arguments[1]));
        }
    }

    private static void serve(String name) throws IOException {
        try (var service = new ServerSocket(PORT)) {
            while (true) {
                try (Socket client = service.accept()) {
                    client.getOutputStream().write(name.getBytes(US_ASCII));
                } catch (IOException e) {
                    // the client has disconnected
                }
            }
        }
    }

    private static void connectRepeatedly(String address, Path file) throws IOException {
        try (OutputStream answers = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                try (var socket = new Socket()) {
                    socket.setSoTimeout(TIMEOUT_MILLIS);
                    socket.connect(new InetSocketAddress(address, PORT), TIMEOUT_MILLIS);
                    String name = new String(socket.getInputStream().readAllBytes(), US_ASCII);
                    answers.write((System.nanoTime() + " " + name + "\n").getBytes(US_ASCII));
                } catch (IOException e) {
                    // no response; the next attempt follows
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }
}
