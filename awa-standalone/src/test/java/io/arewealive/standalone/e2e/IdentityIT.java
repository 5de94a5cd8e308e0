package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Identities of nodes: names in use, rows that were added in advance, copies of a data directory, and deleted nodes. */
class IdentityIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    private Path home;

    private final List<LaunchedServer> servers = new ArrayList<>();
    private LaunchedServer first;

    @BeforeEach
    void startFirstNode() {
        first = server("db-1").start("--first").awaitServing();
    }

    @AfterEach
    void close() {
        servers.forEach(LaunchedServer::close);
    }

    @Test
    void ignoresOptionFirstOnExistingNode() throws Exception {
        String before = identity(first);
        first.kill9();

        first.start("--first").awaitServing();

        assertEquals(before, identity(first));
        assertTrue(first.log().contains("awa.first no longer has any effect"), first.log());
    }

    @Test
    @Tag("long")
    void rejectsNameInUseAndReplacesOfflineNodeOnRequest() {
        LaunchedServer old = server("db-2").start("--join", first.address()).awaitServing();
        awaitRow("db-2", old.address());
        LaunchedServer other = server("db-3");

        other.start("--join", first.address(), "--name", "db-2");
        assertEquals(77, other.awaitEnd(TIMEOUT), other::log);
        assertTrue(
                other.log().contains(old.address())
                        && other.log().contains(other.address())
                        && other.log().contains("--replace"),
                other.log());

        old.kill9();
        await().atMost(TIMEOUT).until(() -> first.awa("status").out().contains("Offline"));
        other.start("--join", first.address(), "--name", "db-2", "--replace").awaitServing();
        awaitRow("db-2", other.address());

        old.start();
        assertEquals(77, old.awaitEnd(TIMEOUT), old::log);
        assertTrue(old.log().contains("replaced"), old.log());
    }

    @Test
    @Tag("A14")
    void serverAdoptsRowThatWasAddedInAdvance() throws Exception {
        LaunchedServer web = server("web-1");
        assertEquals(0, first.awa("node", "add", "web-1", "127.0.0.1", "7999").code());
        String id = first.awa("node", "show", "web-1", "--json").out();

        web.start("--join", first.address()).awaitServing();

        awaitRow("web-1", web.address());
        String shown = first.awa("node", "show", "web-1", "--json").out();
        assertEquals(idIn(id), idIn(shown));
        assertTrue(identity(web).contains(idIn(id)), identity(web));
        List<String> changes = first.awa("changes").out().lines().toList();
        assertEquals(3, changes.size(), changes::toString);
    }

    @Test
    @Tag("long")
    void expelsOnlineNodeOnlyByForceUntilItIsAddedAgain() {
        LaunchedServer server = server("db-2").start("--join", first.address()).awaitServing();
        awaitRow("db-2", server.address());

        assertEquals(1, first.awa("node", "delete", "db-2").code());
        assertEquals(0, first.awa("node", "delete", "db-2", "--force").code());
        assertEquals(77, server.awaitEnd(TIMEOUT), server::log);
        assertTrue(server.log().contains("expelled") && server.log().contains("awa node add db-2"), server.log());

        server.start();
        assertEquals(77, server.awaitEnd(TIMEOUT), server::log);

        String port = server.address().substring(server.address().indexOf(':') + 1);
        LaunchedServer.Result added = first.awa("node", "add", "db-2", "127.0.0.1", port);
        assertEquals(0, added.code(), added::toString);
        server.start().awaitServing();
        awaitRow("db-2", server.address());
        await().atMost(TIMEOUT).until(() -> first.awa("status").code() <= 1);
        assertTrue(server.isRunning(), server::log);
    }

    @Test
    @Tag("C13")
    @Tag("long")
    void rejectsCopyOfDataDirectoryAndKeepsOriginal() throws Exception {
        LaunchedServer original =
                server("db-2").start("--join", first.address()).awaitServing();
        awaitRow("db-2", original.address());
        LaunchedServer copy = server("db-3");
        copy(original.data(), copy.data());

        copy.start("--join", first.address(), "--name", "db-2");

        assertEquals(77, copy.awaitEnd(TIMEOUT), copy::log);
        assertTrue(copy.log().contains(original.address()) && copy.log().contains(copy.address()), copy::log);
        assertTrue(original.isRunning());
        original.awaitHealthy();
        awaitRow("db-2", original.address());
    }

    private LaunchedServer server(String name) {
        var server = new LaunchedServer(home, name).withoutDatabase();
        servers.add(server);
        return server;
    }

    private void awaitRow(String name, String address) {
        await(name + " at " + address)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> {
                    String out = first.awa("status").out();
                    String port = address.substring(address.lastIndexOf(':') + 1);
                    return out.lines().anyMatch(l -> l.contains(name) && l.contains(port) && l.contains("Online"));
                });
    }

    private static String identity(LaunchedServer server) throws IOException {
        return Files.readAllLines(server.data().resolve("identity")).stream()
                .filter(line -> line.startsWith("node") || line.startsWith("cluster.id"))
                .toList()
                .toString();
    }

    private static String idIn(String json) {
        int at = json.indexOf("\"id\"");
        int from = json.indexOf('"', json.indexOf(':', at)) + 1;
        return json.substring(from, json.indexOf('"', from));
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                if (!file.getFileName().toString().startsWith("lock")
                        && !file.toString().contains("/run")) {
                    Path target = to.resolve(from.relativize(file).toString());
                    if (Files.isDirectory(file)) {
                        Files.createDirectories(target);
                    } else {
                        Files.copy(file, target);
                    }
                }
            }
        }
    }
}
