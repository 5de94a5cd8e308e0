package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.storage.log.KnownNodes;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three servers with keys from {@code awa init}, and {@code awa status} beside one that is down. Each test continues from the state that
 * the previous one left.
 */
@TestInstance(Lifecycle.PER_CLASS)
class PeerStatusIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final List<String> outputs = new ArrayList<>();
    private Path home;
    private LaunchedCluster cluster;

    @BeforeAll
    void start(@TempDir Path place) throws IOException {
        home = place;
        cluster = LaunchedCluster.withKeys(home, 3);
    }

    @AfterAll
    void close() {
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Each step continues with the servers of the previous one. */
    @Test
    @Tag("A17")
    @Tag("A20")
    @Tag("long")
    void statusComesFromOtherNodesOrIsUnknown() throws Exception {
        logsOneLinePerEventAtStartWithKeys();
        statusBesideKilledServerComesFromPeer();
        reportsMissingForeignAndUnreadableKeys();
        showsLastKnownTableWhenNoNodeResponds();
        logsEachEventOnceAndRevealsNoPassword();
    }

    private void logsOneLinePerEventAtStartWithKeys() {
        for (LaunchedServer server : cluster.servers()) {
            LogLines.assertOneLinePerEvent(server);
            assertEquals(List.of(), LogLines.alerts(server));
        }
    }

    private void statusBesideKilledServerComesFromPeer() throws Exception {
        LaunchedServer down = cluster.server(3);
        await().atMost(TIMEOUT)
                .until(() -> KnownNodes.read(down.data())
                        .filter(known -> known.nodes().size() == 3)
                        .isPresent());
        down.kill9();
        await().atMost(TIMEOUT).until(() -> cluster.server(1).awa("status").code() == 2);
        List<String> before = filesOf(down);

        LaunchedServer.Result shown = status(down.directory());

        assertEquals(2, shown.code(), shown::toString);
        assertTrue(shown.err().contains("has exited; start it with: awa server"), shown::toString);
        assertTrue(shown.err().matches("(?s).*awa: asked db-[12] at 127.0.0.1:\\d+\n"), shown::toString);
        assertTrue(shown.out().matches("(?s)Cluster awa: 2 of 3 online, .*; seen by db-[12] at .*"), shown::toString);
        assertTrue(shown.out().lines().anyMatch(line -> line.matches("db-3 .* Offline .*")), shown::toString);
        assertTrue(shown.out().contains("WARNING db-3: the local server does not respond; db-"), shown::toString);
        assertEquals(before, filesOf(down), "nothing was written");
        JsonObject json = json(status(down.directory(), "--json"));
        assertTrue(json.getBoolean("quorum"));
        assertEquals("tls", json.getString("security"));
        assertEquals(2, json.getJsonObject("summary").getInt("online"));
        assertTrue(json.getString("viewer").matches("db-[12]"));
    }

    private void reportsMissingForeignAndUnreadableKeys() throws Exception {
        Path without = Files.createDirectory(home.resolve("without"));
        assertStatusUnknown(
                without, "awa: the other nodes were not queried: they use TLS, but no keys are configured here");

        Path foreign = Files.createDirectory(home.resolve("foreign"));
        assertEquals(
                0,
                Launcher.run(foreign, Launcher.command("init", "--name", "x")).code());
        LaunchedServer.Result refused = assertStatusUnknown(foreign, "awa: none of the 2 other nodes responds");
        assertEquals(
                2,
                refused.out()
                        .lines()
                        .filter(line ->
                                line.matches("db-[12] .*keys: its certificate is not trusted by this cluster.*"))
                        .count(),
                refused::toString);
        assertTrue(refused.out().contains("awa.security.keystore"), refused::toString);

        Files.writeString(foreign.resolve("cluster.password"), "another\n");
        assertStatusUnknown(foreign, "awa.security.keystore: ");

        assertEquals(2, status(cluster.server(3).directory()).code(), "with the right keys, the other nodes respond");
    }

    private void showsLastKnownTableWhenNoNodeResponds() throws Exception {
        cluster.server(1).kill9();
        cluster.server(2).kill9();

        LaunchedServer.Result shown =
                assertStatusUnknown(cluster.server(3).directory(), "awa: none of the 2 other nodes responds");
        assertTrue(
                shown.out().startsWith("Cluster awa: NOT KNOWN; version 3 of the table, as db-3 had it at "),
                shown::toString);
        assertEquals(
                2,
                shown.out()
                        .lines()
                        .filter(line -> line.matches("db-[12] .* Unknown .* connection refused: .*"))
                        .count(),
                shown::toString);
        assertFalse(shown.out().contains("QUORUM"), shown::toString);
        JsonObject json = json(status(cluster.server(3).directory(), "--json"));
        assertEquals(JsonValue.NULL, json.get("quorum"));
        assertEquals(3, json.getJsonObject("summary").getInt("unknown"));
    }

    private void logsEachEventOnceAndRevealsNoPassword() throws Exception {
        for (LaunchedServer server : cluster.servers()) {
            LogLines.assertOneLinePerEvent(server);
            outputs.add(server.log());
        }
        outputs.add(Files.readString(cluster.server(3).data().resolve("known-nodes")));
        String password = Files.readString(cluster.server(1).directory().resolve("cluster.password"))
                .strip();

        assertTrue(password.length() > 10);
        assertTrue(outputs.size() > 8, outputs::toString);
        outputs.forEach(text -> assertFalse(text.contains(password), text));
    }

    private LaunchedServer.Result assertStatusUnknown(Path directory, String why) {
        LaunchedServer.Result shown = status(directory);
        assertEquals(3, shown.code(), shown::toString);
        assertTrue(shown.err().contains(why), shown::toString);
        assertEquals(
                3,
                shown.out()
                        .lines()
                        .filter(line -> line.matches("db-\\d .* Unknown .*"))
                        .count(),
                shown::toString);
        return shown;
    }

    /** Runs {@code awa status} with the settings of this directory and the data of the server that is down. */
    private LaunchedServer.Result status(Path directory, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("status", "--data", cluster.server(3).data().toString()));
        arguments.addAll(List.of(options));
        LaunchedServer.Result shown = Launcher.run(directory, Launcher.command(arguments.toArray(String[]::new)));
        outputs.add(shown.toString());
        return shown;
    }

    private static JsonObject json(LaunchedServer.Result shown) {
        return Json.createReader(new StringReader(shown.out())).readObject();
    }

    private static List<String> filesOf(LaunchedServer server) throws IOException {
        try (Stream<Path> files = Files.walk(server.data())) {
            return files.map(Path::toString).sorted().toList();
        }
    }
}
