package io.arewealive.standalone;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.e2e.Launcher;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three servers that an operator starts in three directories with {@code cluster_info.json}, answering the questions on a terminal. */
class SeedIT {

    @TempDir
    Path home;

    private final List<TerminalSession> terminals = new ArrayList<>();

    @AfterEach
    void close() {
        terminals.forEach(TerminalSession::close);
    }

    @Test
    @Tag("A2")
    @Tag("A4")
    @Tag("long")
    void threeServersFormClusterByPrompts() throws Exception {
        int port = Ports.free();
        TerminalSession first = start("one", "\"" + port + "\"");
        first.awaitText("first node of a new cluster? [y/N]");
        first.type("y");
        first.awaitText(" serves at ");

        for (String name : List.of("two", "three")) {
            TerminalSession other = start(name, Integer.toString(Ports.free()));
            other.awaitText("first node of a new cluster? [y/N]");
            other.type("n");
            other.awaitText("Host of a running node of the cluster:");
            other.type("127.0.0.1");
            other.awaitText("Its port [7800]:");
            other.type(Integer.toString(port));
            other.awaitText(" serves at ");
        }

        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        AwaProcess.run(home.resolve("three"), "status").out().contains("3 of 3 online"));
        var table = AwaProcess.run(home.resolve("two"), "status");
        assertEquals(0, table.code(), table.out());
        for (String name : List.of("one", "two", "three")) {
            assertTrue(table.out().lines().anyMatch(line -> line.startsWith(name + " ") && line.contains("Online")));
        }
    }

    private TerminalSession start(String name, String port) throws IOException {
        Path directory = Files.createDirectory(home.resolve(name));
        Files.writeString(
                directory.resolve("cluster_info.json"),
                "{\n  \"my_name\": \"" + name + "\",\n  \"my_host\": \"127.0.0.1\",\n  \"my_port\": " + port + "\n}\n");
        var session = new TerminalSession(directory);
        terminals.add(session);
        return session;
    }

    /** A server on a pseudo-terminal, which the program {@code script} creates. */
    private static final class TerminalSession implements AutoCloseable {

        private final Path directory;
        private final Path screen;
        private final Process process;
        private final OutputStream keyboard;
        private int position;

        TerminalSession(Path directory) throws IOException {
            this.directory = directory;
            this.screen = directory.resolve("screen.txt");
            String command = Launcher.command("server").stream()
                    .map(word -> "'" + word + "'")
                    .collect(Collectors.joining(" "));
            var builder = new ProcessBuilder("script", "-qefc", "exec " + command, "/dev/null")
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(screen.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("AWA_"));
            builder.environment().put("TERM", "xterm");
            process = builder.start();
            keyboard = process.getOutputStream();
        }

        void awaitText(String text) {
            await(directory.getFileName() + " shows: " + text)
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> {
                        int at = Files.readString(screen).indexOf(text, position);
                        if (at >= 0) {
                            position = at + text.length();
                        }
                        return at >= 0;
                    });
        }

        void type(String line) throws IOException {
            keyboard.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            keyboard.flush();
        }

        /** Ends the server, whose process id is in its own file, and then the terminal. */
        @Override
        public void close() {
            try (var reader = Files.newBufferedReader(directory.resolve("data/run/control.properties"))) {
                var control = new Properties();
                control.load(reader);
                ProcessHandle.of(Long.parseLong(control.getProperty("pid"))).ifPresent(ProcessHandle::destroyForcibly);
            } catch (IOException e) {
                // The server had not written the file yet.
            }
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            try {
                process.waitFor(10, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
