package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.WebhookServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Replaces three servers of the previous release by current ones, one after the other, while commands of both versions write.
 */
@Tag("long")
@Timeout(900)
class RollingUpgradeIT {

    private static final int NODES = 3;
    private static final int WRITES_BETWEEN = 20;

    /** No leader, no quorum, or an unknown outcome: a client tries again. */
    private static final Set<Integer> RETRYABLE = Set.of(106, 107, 124);

    private static EarlierRelease earlier;

    @TempDir
    private Path home;

    private final List<LaunchedServer> servers = new ArrayList<>();
    private int written;

    @BeforeAll
    static void buildPreviousRelease() throws Exception {
        earlier = EarlierRelease.previous();
    }

    /** After the installation of a new version, its commands meet the server that has not been restarted yet. */
    @Test
    void newCommandsWorkAtEarlierServer() throws Exception {
        try (LaunchedServer server = new LaunchedServer(home, "db-1")) {
            MarkerPackage.configure(server, home, "");
            earlier.start(server, server);
            var disk = new MarkerPackage(home, "disk");

            assertDone(server.awa("package", "init", disk.write("stop_timeout=3")));
            disk.awaitState(server, "running on db-1");
            assertDone(server.awa("package", "init", disk.write("stop_timeout=4")));
            assertDone(server.awa("package", "stop", "disk"));
            disk.awaitState(server, "halted .*");
            assertDone(server.awa("package", "run", "disk"));
            assertDone(server.awa("package", "move", "disk", "db-1", "--once"));
            assertDone(server.awa("package", "delete", "disk"));
            disk.awaitState(server, "");
        }
    }

    private static void assertDone(LaunchedServer.Result result) {
        assertEquals(0, result.code(), result::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void losesNoWriteDuringRollingUpgrade(boolean tls) throws Exception {
        try {
            for (int i = 1; i <= NODES; i++) {
                servers.add(new LaunchedServer(home, "db-" + i));
            }
            for (LaunchedServer server : servers) {
                if (tls) {
                    createKeys(server);
                }
                earlier.start(server, servers.get(0));
            }
            awaitAllOnline();

            for (LaunchedServer next : servers) {
                write(WRITES_BETWEEN);
                next.stop();
                next.start().awaitServing();
                awaitAllOnline();
            }
            write(WRITES_BETWEEN);

            assertAllHaveTheWrites();
        } finally {
            servers.forEach(LaunchedServer::close);
        }
    }

    /** The recipe of docs/upgrading.md. The nodes have a lease in their configuration that the cluster does not use. */
    @Test
    void goesBackNodeByNodeUntilTheLastOneIsUpgradedAndThenByTheBackup() throws Exception {
        Path backup = home.resolve("before.backup");
        try {
            for (int i = 1; i <= NODES; i++) {
                servers.add(new LaunchedServer(home, "db-" + i));
                earlier.start(servers.get(i - 1), servers.get(0));
                Files.writeString(servers.get(i - 1).directory().resolve("awa.properties"), "awa.lease=10s\n");
            }
            awaitAllOnline();
            write(NODES);
            assertDone(earlier.awa(servers.get(0), "backup", backup.toString()));

            List<LaunchedServer> allButOne = servers.subList(0, NODES - 1);
            replace(allButOne, server -> server.start().awaitServing());
            replace(allButOne, earlier::startWith);
            assertAllHaveTheWrites();

            replace(servers, server -> server.start().awaitServing());
            for (LaunchedServer server : servers) {
                server.stop();
                Files.move(server.data(), server.directory().resolve("upgraded"));
            }
            assertDone(earlier.awa(servers.get(0), "restore", backup.toString()));
            earlier.startWith(servers.get(0));
            servers.subList(1, NODES).forEach(server -> earlier.start(server, servers.get(0)));
            written = NODES;
            assertAllHaveTheWrites();
        } finally {
            servers.forEach(LaunchedServer::close);
        }
    }

    @Test
    void upgradeRaisesNoAlertButACrashUnderTheEarlierLeaderRaisesOne() throws Exception {
        try (var chat = new WebhookServer()) {
            for (int i = 1; i <= NODES; i++) {
                servers.add(new LaunchedServer(home, "db-" + i));
                earlier.start(servers.get(i - 1), servers.get(0));
            }
            awaitAllOnline();
            Consumer<LaunchedServer> withReceiver = server -> startWithReceiver(server, chat.url());
            replace(servers.subList(1, NODES), withReceiver);

            servers.get(2).kill9();
            awaitAlerts(chat, 1);
            servers.get(2).start().awaitServing();
            awaitAlerts(chat, 2);

            replace(servers.subList(0, 1), earlier::startWith);
            LaunchedServer.Result events = earlier.awa(servers.get(0), "events");
            assertEquals(
                    1,
                    events.out()
                            .lines()
                            .filter(line -> line.contains("critical"))
                            .count(),
                    events::toString);
            replace(servers.subList(0, 1), withReceiver);
            assertEquals(List.of("raised node-offline db-3", "cleared node-offline db-3"), chat.alerts());
        } finally {
            servers.forEach(LaunchedServer::close);
        }
    }

    private void awaitAlerts(WebhookServer chat, int count) {
        await().atMost(LaunchedServer.LONGEST)
                .untilAsserted(() -> assertTrue(
                        chat.alerts().size() >= count,
                        () -> chat.alerts() + "\n" + servers.get(1).log()));
    }

    private static void startWithReceiver(LaunchedServer server, String url) {
        try {
            Path file = Files.writeString(
                    server.directory().resolve("awa.properties"),
                    "awa.receivers.ops.kind=webhook\nawa.receivers.ops.url=" + url);
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.start().awaitServing();
    }

    private void replace(List<LaunchedServer> some, Consumer<LaunchedServer> start) throws Exception {
        for (LaunchedServer server : some) {
            server.stop();
            start.accept(server);
            awaitAllOnline();
            write(NODES);
        }
    }

    private void assertAllHaveTheWrites() {
        for (LaunchedServer server : servers) {
            await().atMost(LaunchedServer.LONGEST)
                    .untilAsserted(() -> assertEquals(
                            written,
                            server.awa("kv", "list", "app").out().lines().count()));
        }
    }

    /** Writes with commands of the current and of the earlier release in turn, to each server in turn. */
    private void write(int count) {
        for (int i = 0; i < count; i++) {
            written++;
            LaunchedServer server = servers.get(i % NODES);
            String[] command = {"kv", "set", "app/" + written, "value " + written};
            await().atMost(LaunchedServer.LONGEST).until(() -> {
                LaunchedServer.Result result = written % 2 == 0 ? server.awa(command) : earlier.awa(server, command);
                assertTrue(result.code() == 0 || RETRYABLE.contains(result.code()), result::toString);
                return result.code() == 0;
            });
        }
    }

    private void createKeys(LaunchedServer server) throws IOException {
        LaunchedServer first = servers.get(0);
        LaunchedServer.Result made = server.equals(first)
                ? earlier.awa(server, "init", "--cluster", "orders", "--name", server.name(), "--host", "127.0.0.1")
                : earlier.awa(
                        server,
                        "init",
                        "--from",
                        first.directory().toString(),
                        "--name",
                        server.name(),
                        "--host",
                        "127.0.0.1");
        assertEquals(0, made.code(), made::toString);
        Files.writeString(
                server.directory().resolve("node.properties"),
                "awa.node.name=" + server.name() + "\nawa.node.host=127.0.0.1\nawa.node.port=" + server.port() + "\n");
    }

    private void awaitAllOnline() {
        for (LaunchedServer server : servers) {
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> server.status().getJsonObject("summary").getInt("online") == NODES);
        }
    }
}
