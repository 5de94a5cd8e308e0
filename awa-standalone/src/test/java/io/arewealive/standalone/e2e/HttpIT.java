package io.arewealive.standalone.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.http.testkit.Browser;
import io.arewealive.testkit.Ports;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The page and the probes of three real servers. Each test continues from the state that the previous one left. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HttpIT {

    /** Its stop waits for the file {@code release}, so that the test can observe a stopping server. */
    private static final String SCRIPT = """
            #!/bin/sh
            case $1 in
             start) touch HOME/runs.$AWA_NODE ;;
             stop) until [ -e HOME/release ]; do sleep 0.05; done; rm -f HOME/runs.$AWA_NODE ;;
             status) test -e HOME/runs.$AWA_NODE ;;
            esac
            """;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<LaunchedServer, Integer> ports = new HashMap<>();
    private Path home;
    private LaunchedCluster servers;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        home = directory;
        Path script = Files.writeString(
                Files.createDirectory(home.resolve("packages")).resolve("web"),
                SCRIPT.replace("HOME", home.toString()));
        assertTrue(script.toFile().setExecutable(true));
        servers = LaunchedCluster.of(home, 3, this::configure);
        assertEquals(
                0, servers.server(1).awa("package", "init", script.toString()).code());
    }

    private void configure(LaunchedServer server) {
        ports.put(server.withoutDatabase(), Ports.free());
        try {
            Files.writeString(
                    Files.createDirectories(server.directory()).resolve("awa.properties"),
                    "awa.http.port=" + ports.get(server) + "\nawa.packages=" + home.resolve("packages") + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    void close() throws IOException {
        Files.writeString(home.resolve("release"), "");
        if (servers != null) {
            servers.close();
        }
    }

    @Test
    @Order(1)
    void servesTheDocumentOfTheStatusCommand() {
        LaunchedServer server = servers.server(1);
        awaitOnly("/package/web");

        await().untilAsserted(() -> {
            JsonObject printed = server.status();
            JsonObject served = Json.createReader(
                            new StringReader(get(server, "/status.json").body()))
                    .readObject();
            assertEquals(withoutMeasurements(printed), withoutMeasurements(served));
        });
    }

    @Test
    @Order(2)
    void isNotReadyInMaintenance() throws Exception {
        LaunchedServer running = awaitOnly("/package/web");
        LaunchedServer server = servers.server(running == servers.server(1) ? 2 : 1);

        assertEquals(
                0, server.awa("maintenance", "on", server.name(), "--for", "1h").code());
        awaitResponse(server, "/ready", "503 in maintenance");
        assertEquals("200 ready", response(running, "/ready"));

        assertEquals(0, server.awa("maintenance", "off", server.name()).code());
        awaitResponse(server, "/ready", "200 ready");
    }

    @Test
    @Order(3)
    void isAliveButNotReadyDuringCleanStop() throws Exception {
        LaunchedServer server = awaitOnly("/package/web");

        server.signal("TERM");
        awaitResponse(server, "/ready", "503 stopping");
        assertEquals("200 alive", response(server, "/health"));

        Files.writeString(home.resolve("release"), "");
        assertEquals(0, server.awaitEnd(LaunchedServer.LONGEST));
        awaitOnly("/package/web");
        servers.restore();
    }

    @Test
    @Order(4)
    void deniesBeingMasterWithItsFirstResponseAfterPause() throws Exception {
        LaunchedServer paused = awaitOnly("/master");
        List<LaunchedServer> others =
                servers.servers().stream().filter(server -> server != paused).toList();

        paused.signal("STOP");
        var first = client.sendAsync(request(paused, "/master"), HttpResponse.BodyHandlers.discarding());
        try {
            await().until(() -> others.stream()
                    .anyMatch(server -> response(server, "/master").startsWith("200")));
        } finally {
            paused.signal("CONT");
        }

        assertEquals(503, first.get().statusCode());
        servers.awaitAllOnline();
    }

    @Test
    @Order(5)
    void showsKilledNodesInBrowser() {
        try (var browser = new Browser().open(ports.get(servers.server(1)))) {
            browser.awaitText("#summary", text -> text.contains("3 of 3 online"));

            long killed = System.nanoTime();
            servers.server(3).kill9();
            browser.awaitText("#nodes", text -> text.contains("db-3\noffline"));
            System.out.println("kill shown after " + (System.nanoTime() - killed) / 1_000_000 + " ms");
            browser.awaitText("h1", "db-3 is offline"::equals);
            browser.awaitText("#events", text -> text.contains("db-3"));

            servers.server(2).kill9();
            browser.awaitText("#summary", text -> text.matches("(?s)No quorum.*Since \\d\\d:.*"));
            assertEquals(List.of(), browser.errors());
        }
    }

    @Test
    @Order(6)
    void staysReadyWithoutQuorumUntilRestarted() throws Exception {
        LaunchedServer server = servers.server(1);
        servers.servers().stream()
                .filter(other -> other != server && other.isRunning())
                .forEach(LaunchedServer::kill9);

        awaitResponse(server, "/ready?majority", "503 no quorum");
        assertEquals("200 ready", response(server, "/ready"));
        assertTrue(get(server, "/metrics").body().contains("awa_quorum{cluster=\"awa\",viewer=\"db-1\"} 0\n"));
        await().until(() -> get(server, "/metrics").body().contains("code=\"no-quorum\",severity=\"critical\"} 1\n"));
        awaitResponse(server, "/master", "503 not held by this node");

        server.kill9();
        server.start();
        awaitResponse(server, "/health", "200 alive");
        assertEquals("503 has not joined the cluster", response(server, "/ready"));
    }

    private static String withoutMeasurements(JsonObject status) {
        return status.toString()
                .replaceAll("\"(takenAt|lastSeen|latencyMillis|clockOffsetMillis|uptimeSeconds)\":[^,]*", "$1");
    }

    /** Returns the server that responds with 200, once there is one. */
    private LaunchedServer awaitOnly(String path) {
        return await().until(
                        () -> servers.servers().stream()
                                .filter(LaunchedServer::isRunning)
                                .filter(server -> response(server, path).startsWith("200"))
                                .toList(),
                        found -> found.size() == 1)
                .get(0);
    }

    private void awaitResponse(LaunchedServer server, String path, String expected) {
        await().until(() -> response(server, path), expected::equals);
    }

    private String response(LaunchedServer server, String path) {
        try {
            HttpResponse<String> response = get(server, path);
            return response.statusCode() + " " + response.body().strip();
        } catch (IOException | InterruptedException e) {
            return e.toString();
        }
    }

    private HttpResponse<String> get(LaunchedServer server, String path) throws IOException, InterruptedException {
        return client.send(request(server, path), HttpResponse.BodyHandlers.ofString(UTF_8));
    }

    private HttpRequest request(LaunchedServer server, String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(server) + path))
                .timeout(LaunchedServer.LONGEST)
                .build();
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(LaunchedServer.LONGEST);
    }
}
