package io.arewealive.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A Redis server on loopback that runs as a daemon from its own configuration file, and requires {@link #PASSWORD}. */
public record Redis(Path directory, int port) implements AutoCloseable {

    public static final String PASSWORD = "two words";

    /** Starts a server with further lines of configuration, or skips the test if Redis is not installed. */
    public static Redis start(Path parent, String configuration) throws Exception {
        assumeTrue(shell("command -v redis-server") == 0, "Redis is not installed");
        int port = Ports.free();
        var redis = new Redis(Files.createDirectory(parent.resolve("redis-" + port)), port);
        Files.writeString(
                redis.directory.resolve("conf"), """
                bind 127.0.0.1
                port %1$s
                dir %2$s
                pidfile %2$s/pid
                logfile %2$s/log
                daemonize yes
                appendonly yes
                repl-diskless-sync-delay 2
                requirepass "%3$s"
                masterauth "%3$s"
                %4$s
                """.formatted(port, redis.directory, PASSWORD, configuration));
        assertEquals(0, shell(redis.startCommand()));
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> redis.call("PING").equals("+PONG"));
        return redis;
    }

    public String startCommand() {
        return "redis-server " + directory.resolve("conf");
    }

    public String stopCommand() {
        return "kill $(cat " + directory.resolve("pid") + ")";
    }

    /** Sends a command, and returns the raw response. */
    public String call(String command) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("AUTH \"" + PASSWORD + "\"\r\n" + command + "\r\nQUIT\r\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8)
                    .replace("+OK\r\n", "")
                    .strip();
        }
    }

    private static int shell(String command) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", command).start().waitFor();
    }

    @Override
    public void close() throws IOException {
        Path pid = directory.resolve("pid");
        if (Files.exists(pid)) {
            Processes.signal(Long.parseLong(Files.readString(pid).strip()), "KILL");
            Files.delete(pid);
        }
    }
}
