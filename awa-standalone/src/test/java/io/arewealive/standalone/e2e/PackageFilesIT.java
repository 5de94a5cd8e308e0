package io.arewealive.standalone.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.MarkerAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Control files that earlier versions accepted, and ones that cannot be used. Each server has its own copy. */
class PackageFilesIT {
    private static final String FILE = """
            # Größe
            start = touch on
            stop = rm -f on
            status = test -e on
            stop_timeout = 1
            stop_timeout = 2
            preferred_owner = db-1
            """;
    private static final String QUOTES = "start= with quotes around the whole line";

    @TempDir
    private Path home;

    @Test
    void runsWithWarningsOrNamesTheCause() throws IOException {
        try (LaunchedCluster servers = LaunchedCluster.of(home, 2, PackageFilesIT::configure)) {
            LaunchedServer first = servers.server(1);
            LaunchedServer second = servers.server(2);
            write(second, "start = true\n");
            LaunchedServer.Result created =
                    first.awa("package", "init", write(first, FILE).toString());
            assertEquals(0, created.code(), created::toString);
            assertTrue(created.err().contains("stop_timeout=2 applies"), created::toString);
            awaitText(() -> first.awa("package", "status").out(), "running");
            awaitText(first::log, "stop_timeout=2 applies");

            String cause = "db-2 does not start it: " + second.directory();
            awaitText(() -> first.awa("status").out(), cause);
            awaitText(() -> second.awa("status").out(), cause);
            LaunchedServer.Result refused = second.awa("config", "check");
            assertEquals(78, refused.code(), refused::toString);
            assertTrue(refused.err().contains("web.properties does not contain stop="), refused::toString);

            write(second, FILE.replace("touch on", "'touch on'"));
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertFalse(first.awa("status").out().contains("does not start it")));
            LaunchedServer.Result checked = second.awa("config", "check");
            assertEquals(0, checked.code(), checked::toString);
            assertTrue(checked.err().contains(QUOTES), checked::toString);
            awaitText(() -> second.awa("doctor").out(), QUOTES);

            assertEquals(0, first.awa("package", "ban", "web", "db-1").code());
            awaitText(() -> first.awa("events").out(), QUOTES);
        }
    }

    @Test
    void cancelledMoveRestoresTheBindingAndTheBan() throws IOException {
        try (LaunchedCluster servers = LaunchedCluster.of(home, 2, PackageFilesIT::configure)) {
            LaunchedServer first = servers.server(1);
            Path file = write(first, FILE + "start_timeout = 2\n");
            assertEquals(0, first.awa("package", "init", file.toString()).code());
            awaitText(() -> first.awa("package", "status").out(), "running");
            assertEquals(0, first.awa("package", "move", "web", "db-1").code());
            assertEquals(0, first.awa("package", "ban", "web", "db-2").code());

            LaunchedServer.Result moved = first.awa("package", "move", "web", "db-2", "--once");

            assertTrue(moved.err().contains("the move is canceled"), moved::toString);
            String desired = first.awa("kv", "get", "awa/package/web/wish").out();
            assertTrue(desired.contains("\"move\":\"db-1\"") && desired.contains("\"ban\":{\"db-2\""), desired);
        }
    }

    @Test
    void moveThatALaterOneReplacesEndsAndUndoesNothing() throws Exception {
        try (LaunchedCluster servers = LaunchedCluster.of(home, 2, PackageFilesIT::configure)) {
            LaunchedServer first = servers.server(1);
            assertEquals(
                    0,
                    first.awa(
                                    "package",
                                    "init",
                                    write(first, FILE + "start_timeout = 45\n").toString())
                            .code());
            awaitText(() -> first.awa("package", "status").out(), "running");
            var waiting = CompletableFuture.supplyAsync(
                    () -> first.runInOwnProcess("package", "move", "web", "db-2", "--once"));
            awaitText(() -> first.awa("kv", "get", "awa/package/web/wish").out(), "\"move\":\"db-2\"");

            assertEquals(0, first.awa("package", "move", "web", "db-1").code());

            LaunchedServer.Result replaced = waiting.get();
            assertTrue(replaced.err().contains("a later command has bound it to db-1"), replaced::toString);
            assertTrue(first.awa("kv", "get", "awa/package/web/wish").out().contains("\"move\":\"db-1\""));
        }
    }

    @Test
    void warnsOfFilesThatDifferInTheirResources() throws IOException {
        MarkerAgent agent = MarkerAgent.in(home);
        try (LaunchedCluster servers = LaunchedCluster.of(home, 2, PackageFilesIT::configure)) {
            LaunchedServer first = servers.server(1);
            write(servers.server(2), agent.resources("disk"));
            assertEquals(
                    0,
                    first.awa(
                                    "package",
                                    "init",
                                    write(first, agent.resources("disk", "db")).toString())
                            .code());
            awaitText(() -> first.awa("doctor").out(), "its files define different resources");

            write(servers.server(2), agent.resources("disk", "db port=1"));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> !first.awa("status").out().contains("its files define different"));
        }
    }

    @Test
    void namesMistakesBeforeTheyMatter() throws IOException {
        try (LaunchedCluster servers = LaunchedCluster.of(home, 1, PackageFilesIT::configure)) {
            LaunchedServer server = servers.server(1);
            write(server, "start = true\nstop = true\nstatus = true\nressource_2 = systemd:db\n");
            Path script = Files.writeString(
                    server.directory().resolve("packages/feed"),
                    "#!/bin/sh\ncase $1 in start) touch on ;; stop) rm -f on ;; status) test -e on ;; *) exit 2 ;; esac\n");
            assertTrue(script.toFile().setExecutable(true));

            LaunchedServer.Result checked = server.awa("config", "check");
            String findings = server.awa("doctor").out();
            assertEquals(0, checked.code(), checked::toString);
            for (String hint : List.of("fence) exit 0 ;;", "ressource_2=, which is not", "test -e /run/awa/web")) {
                assertTrue(checked.err().contains(hint) && findings.contains(hint), hint + " in " + checked + findings);
            }

            assertEquals(0, server.awa("package", "init", script.toString()).code());
            awaitText(() -> server.awa("status").out(), "fence) exit 0 ;;");
        }
    }

    @Test
    void packageContinuesWhileADeploymentReplacesItsScript() throws IOException {
        try (LaunchedCluster servers =
                LaunchedCluster.of(home, 1, node -> MarkerPackage.configure(node, home, "awa.lease=30s\n"))) {
            LaunchedServer server = servers.server(1);
            var feed = new MarkerPackage(home, "feed");
            Path script = Path.of(feed.write("status_interval=1"));
            assertEquals(0, server.awa("package", "init", script.toString()).code());
            feed.awaitState(server, "running on db-1");

            Path away = Files.move(script, home.resolve("away"));
            feed.awaitState(server, "degraded on db-1");
            Files.move(away, script);

            feed.awaitState(server, "running on db-1");
            assertEquals(List.of(), feed.calls("stopping.*"));
        }
    }

    @Test
    void warnsThatNewAddressesApplyFromTheNextStart() throws IOException {
        try (LaunchedCluster servers = LaunchedCluster.of(home, 1, PackageFilesIT::configure)) {
            List<LaunchedServer.Result> results = Stream.of("192.0.2.1", "192.0.2.1", "192.0.2.2", "nonsense")
                    .map(address -> servers.server(1).awa("package", "address", "vip", address))
                    .toList();

            assertEquals(
                    List.of(false, false, true, false),
                    results.stream()
                            .map(each -> each.err().contains("when the package restarts"))
                            .toList());
            LaunchedServer.Result ofNewPackage = servers.server(1).awa("package", "address", "other", "nonsense");
            assertEquals(ofNewPackage.code(), results.get(3).code());
        }
    }

    @Test
    void packageThatIsRestrictedToANodeFollowsItsRename() throws IOException {
        try (LaunchedCluster servers = LaunchedCluster.of(home, 1, PackageFilesIT::configure)) {
            LaunchedServer server = servers.server(1);
            assertEquals(
                    0,
                    server.awa("package", "address", "vip", "192.0.2.1", "--nodes", "db-1")
                            .code());
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> server.awa("kv", "get", "awa/package/vip/nodes")
                            .out()
                            .contains("db-1"));

            LaunchedServer.Result renamed = server.awa("node", "update", "db-1", "--name", "web-1");

            assertEquals(0, renamed.code(), renamed::toString);
            assertFalse(renamed.err().contains("package vip"), renamed::toString);
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> server.awa("kv", "get", "awa/package/vip/plan")
                            .out()
                            .contains("\"nodes\":[\"web-1\"]"));
        }
    }

    private static void configure(LaunchedServer server) {
        MarkerPackage.configure(server, server.directory(), "");
    }

    private static Path write(LaunchedServer server, String text) throws IOException {
        return Files.write(server.directory().resolve("packages/web.properties"), text.getBytes(ISO_8859_1));
    }

    private static void awaitText(Supplier<String> source, String expected) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            String text = source.get();
            assertTrue(text.contains(expected), text);
        });
    }
}
