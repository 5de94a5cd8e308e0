package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.AwaProcess;
import io.arewealive.standalone.AwaProcess.Result;
import io.arewealive.standalone.QuickCommands;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Processes;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs servers and commands as processes. */
class ServerIT {

    /** The capacity of a Linux pipe. */
    private static final int PIPE_BYTES = 65_536;

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path home;

    private final List<AwaProcess> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(AwaProcess::close);
    }

    @Test
    @Tag("A1")
    @Tag("A17")
    void firstNodeIsOnlyMember() throws Exception {
        first("db-1", Ports.free()).signal("HUP"); // as when a terminal closes; the server must ignore it
        JsonObject status = status("db-1");

        assertEquals(1, status.getJsonArray("nodes").size());
        assertEquals(1, status.getInt("version"));
        assertEquals("online", status.getJsonArray("nodes").getJsonObject(0).getString("status"));
        List<String> changes = awa("changes", "--data", "db-1").out().lines().toList();
        assertEquals(1, changes.size(), changes::toString);
        assertTrue(changes.get(0).contains(" CREATE "), changes::toString);

        List<String> before = filesOf("db-1");
        Result shown = awa("status", "--data", "db-1");
        assertEquals(0, shown.code(), shown.err());
        assertTrue(shown.out().contains("Online"), shown.out());
        assertEquals(before, filesOf("db-1"));
    }

    @Test
    @Tag("smoke")
    @Tag("A2")
    @Tag("A7")
    void secondNodeJoinsAndBothSeeWritesOfEither() throws Exception {
        int port = Ports.free();
        first("db-1", port);
        var second = server("db-2", Ports.free(), "--join", "127.0.0.1:" + port).awaitServing();
        await().atMost(TIMEOUT).until(() -> online("db-1") == 2 && online("db-2") == 2);
        assertEquals(changes("db-1"), changes("db-2"));

        assertEquals(
                0,
                awaInJvm("node", "add", "db-9", "127.1.0.9", "7809", "--data", "db-2")
                        .code());
        await().atMost(TIMEOUT).until(() -> changes("db-1").equals(changes("db-2")));

        assertTrue(changes("db-1").contains("db-9 127.1.0.9:7809"));
        var unknown = awaInJvm("status", "--data", "db-1");
        assertEquals(1, unknown.code(), unknown.out());
        assertTrue(unknown.out().contains("Unknown"), unknown.out());

        second.kill();
        await().atMost(TIMEOUT).until(() -> awaInJvm("status", "--data", "db-1").code() == 2);
        Result gone = awa("status", "--data", "db-2");
        assertEquals(2, gone.code(), gone.err());
        assertTrue(gone.err().contains("has exited") && gone.err().contains("asked db-1 at 127.0.0.1:"), gone.err());
    }

    /** Java reads this hosts file for each lookup. A pipe that has no writer simulates a name server that does not respond. */
    @Test
    @Tag("long")
    void needsNoNameServerOnLoopback() throws Exception {
        Path silent = home.resolve("silent");
        assertEquals(0, new ProcessBuilder("mkfifo", silent.toString()).start().waitFor());
        var options = List.of("-Djdk.net.hosts.file=" + silent);
        servers.add(AwaProcess.start(
                home, Map.of(), options, "server", "--first", "--port", Integer.toString(Ports.free())));
        servers.get(0).awaitServing();

        for (String command : List.of("status --timeout 30", "changes --timeout 30", "config show --timeout 30")) {
            try (var process = AwaProcess.start(home, Map.of(), options, command.split(" "))) {
                assertEquals(0, process.awaitEnd().code(), () -> command + ": " + process.err());
            }
        }
    }

    @Test
    @Tag("A4")
    void namesBothStartOptionsWithoutTerminal() {
        Result result = awa("server", "--data", "db-1", "--port", Integer.toString(Ports.free()));

        assertEquals(64, result.code());
        assertTrue(result.err().contains("--first") && result.err().contains("--join"), result.err());
        assertFalse(Files.exists(home.resolve("db-1")), "a data directory was created");
    }

    @Test
    @Tag("A19")
    void keepsStateAfterKillAndStop() throws Exception {
        int port = Ports.free();
        var server = first("db-1", port);
        assertEquals(
                0,
                awaInJvm("node", "add", "db-9", "127.1.0.9", "7809", "--data", "db-1")
                        .code());
        String before = changes("db-1");
        server.kill();
        server = server("db-1", port).awaitServing();
        await().atMost(TIMEOUT).until(() -> changes("db-1").startsWith(before));

        Instant asked = Instant.now();
        server.signal("TERM");

        assertEquals(0, server.awaitEnd().code(), server.err());
        assertTrue(Duration.between(asked, Instant.now()).toSeconds() < 30, server.err());
        try (Stream<Path> remaining = Files.list(home.resolve("db-1/run"))) {
            assertEquals(List.of(), remaining.toList());
        }
        var again = AwaProcess.start(home, "server", "--data", "db-1", "--witness=false");
        servers.add(again);
        again.awaitServing();
        assertTrue(again.err().contains("node db-1 of cluster awa serves at 127.0.0.1:" + port), again.err());
        assertTrue(Files.readString(home.resolve("db-1/last-start")).contains("awa.node.witness=false"));
        again.signal("INT");
        assertEquals(0, again.awaitEnd().code(), again.err());
    }

    @Test
    @Tag("long")
    void runsAndStopsThoughStderrPipeIsFull() throws Exception {
        String port = Integer.toString(Ports.free());
        ProcessBuilder builder = Launcher.builder(
                home, List.of(), "server", "--first", "--name", "db-1", "--port", port, "--data", "db-1");
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", "head -c " + PIPE_BYTES + " /dev/zero >&2; exec \"$0\" \"$@\""));
        command.addAll(builder.command());
        Process server = builder.command(command).start(); // its stderr is a pipe that is already full
        try {
            await().atMost(TIMEOUT)
                    .until(() -> awaInJvm("status", "--data", "db-1").code() == 0);
            Result edit = awa("node", "add", "db-9", "127.1.0.9", "7809", "--data", "db-1");
            assertEquals(0, edit.code(), edit.err());

            Processes.signal(server.pid(), "INT");

            assertTrue(server.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
            assertEquals(0, server.exitValue());
            assertEquals(PIPE_BYTES, server.getErrorStream().readAllBytes().length, "the pipe was full all the time");
        } finally {
            server.destroyForcibly();
        }
    }

    @Test
    void termDuringStartExitsCleanly() throws Exception {
        var server = server("db-1", Ports.free(), "--first");
        await().pollInterval(Duration.ofMillis(5))
                .atMost(TIMEOUT)
                .until(() -> Files.exists(home.resolve("db-1/identity")));
        server.signal("TERM");

        assertEquals(0, server.awaitEnd().code(), server.err());
    }

    /** If the signal arrives before the program begins, the JVM exits with 143, like any process that it terminates. */
    @Test
    @Tag("long")
    void termAtAnyMomentOfStartExitsCleanly() throws Exception {
        for (int millis = 0; millis < 3_000; millis += 100) {
            String name = "db-" + millis;
            var server = server(name, Ports.free(), "--first");
            await().pollDelay(Duration.ofMillis(millis)).until(() -> true);
            server.signal("TERM");

            Result ended = server.awaitEnd();
            boolean beforeProgram = ended.code() == 143 && !Files.exists(home.resolve(name));
            assertTrue(ended.code() == 0 || beforeProgram, "after " + millis + " ms: " + ended);
        }
    }

    @Test
    void returnsExitCodeForEachObstacleToStart() throws Exception {
        var server = first("db-1", Ports.free());
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Result inUse = awa("server", "--data", "db-1");
            assertEquals(75, inUse.code(), inUse.err());
            assertEquals(1, inUse.err().lines().count(), inUse.err());
            assertTrue(inUse.err().contains("process " + server.pid()), inUse.err());

            String port = Integer.toString(taken.getLocalPort());
            Result portInUse = awa("server", "--first", "--port", port, "--data", "db-2");
            assertEquals(76, portInUse.code(), portInUse.err());
            assertEquals(1, portInUse.err().lines().count(), portInUse.err());
            assertTrue(portInUse.err().contains(port), portInUse.err());
            assertEquals(64, awa("server", "--data", "db-2").code(), "the failed start created no cluster");
        }
        Files.writeString(home.resolve("a-file"), "");
        Result noDirectory = awa("server", "--first", "--data", "a-file");
        assertEquals(73, noDirectory.code(), noDirectory.err());
    }

    private AwaProcess first(String name, int port) {
        return server(name, port, "--first").awaitServing();
    }

    private AwaProcess server(String name, int port, String... options) {
        String[] fixed = {
            "server", "--name", name, "--host", "127.0.0.1", "--port", Integer.toString(port), "--data", name
        };
        var started = AwaProcess.start(
                home, Stream.of(fixed, options).flatMap(Stream::of).toArray(String[]::new));
        servers.add(started);
        return started;
    }

    private Result awa(String... arguments) {
        return AwaProcess.run(home, arguments);
    }

    /** Like {@link #awa}, but within this JVM, for commands that are repeated often. */
    private QuickCommands.Result awaInJvm(String... arguments) {
        return QuickCommands.run(home, arguments);
    }

    private JsonObject status(String data) {
        var result = awaInJvm("status", "--json", "--data", data);
        return Json.createReader(new StringReader(result.out())).readObject();
    }

    private int online(String data) {
        return status(data).getJsonObject("summary").getInt("online");
    }

    private String changes(String data) {
        return awaInJvm("changes", "--data", data).out();
    }

    private List<String> filesOf(String data) throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve(data))) {
            return files.map(Path::toString).sorted().toList();
        }
    }
}
