package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.security.KeyStatus;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.backup.BackupDirectory;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Operations that an operator performs once for a whole cluster of servers with keys: joining, renewal of keys, settings and backups. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OperationsIT {

    private static final String PASSWORD = "a password for the new user";

    private LaunchedCluster cluster;

    @BeforeAll
    void joinWithToken(@TempDir Path home) throws IOException {
        cluster = new LaunchedCluster(Stream.of("db-1", "db-2", "db-3")
                .map(name -> new LaunchedServer(home, name).withoutDatabase())
                .toList());
        succeed(cluster.server(1), "init", "--name", "db-1", "--host", "127.0.0.1");
        Files.writeString(cluster.server(1).directory().resolve("cluster.extra"), "added by the operator");
        append(cluster.server(1), "cluster.properties", "awa.backup.directory=backups");
        cluster.server(1).start("--first").awaitServing();
        List<String> pasted = succeed(
                        cluster.server(2),
                        "join-token",
                        "create",
                        "--data",
                        cluster.server(1).data().toString())
                .lines()
                .skip(1)
                .flatMap(line -> Stream.of(line.strip().split(" ", -1)))
                .toList();
        for (LaunchedServer node : cluster.servers().subList(1, 3)) {
            succeed(
                    node,
                    Stream.concat(pasted.stream().skip(1), Stream.of("--name", node.name(), "--host", "127.0.0.1"))
                            .toArray(String[]::new));
            node.start();
        }
        cluster.awaitAllOnline();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void joinFetchesAllFilesOfTheCluster() throws IOException {
        Path extra = cluster.server(3).directory().resolve("cluster.extra");

        assertEquals("added by the operator", Files.readString(extra));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(extra)));
    }

    @Test
    void renewsKeysOnAllNodesOrOnNone() throws Exception {
        ClusterStatus before = status(cluster.server(2));
        List<KeyStatus> old = keys(cluster.server(1));
        succeed(cluster.server(1), "init", "--renew"); // like a renewal that was interrupted in its first stage

        assertTrue(succeed(cluster.server(1), "keys", "renew").contains("all 3 nodes use a new key"));

        List<KeyStatus> renewed = keys(cluster.server(1));
        assertEquals(1, renewed.size());
        assertTrue(renewed.get(0).begins().isAfter(old.get(0).begins()));
        assertEquals(List.of(renewed, renewed), List.of(keys(cluster.server(2)), keys(cluster.server(3))));
        succeed(cluster.server(2), "kv", "set", "after-renewal", "yes", "--timeout", "60");
        assertEquals(before.voters(), status(cluster.server(2)).voters());

        cluster.server(3).stop();
        await("db-3 has left").atMost(LaunchedServer.LONGEST).untilAsserted(() -> {
            LaunchedServer.Result refused = cluster.server(2).awa("keys", "renew");
            assertTrue(refused.code() == 1 && refused.err().contains("db-3: it is not online"), refused::toString);
        });
        assertEquals(renewed, keys(cluster.server(1)));
        cluster.restore();
    }

    @Test
    void appliesSharedSettingsWithoutRestartAndStoresPasswordsEncrypted() throws Exception {
        try (var receiver = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                Server server = cluster.server(1).connect()) {
            receiver.setSoTimeout((int) LaunchedServer.LONGEST.toMillis());
            assertEquals(
                    64,
                    cluster.server(1)
                            .awa("config", "set", "awa.snmp.trap.nms.community", PASSWORD)
                            .code());
            set(server, "awa.snmp.trap.nms.community", PASSWORD);
            set(server, "awa.snmp.trap.nms.version", "v2c");
            set(server, "awa.snmp.trap.nms.inform", "false");
            set(server, "awa.snmp.enabled", "true");
            await("each node reports the incomplete receiver")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> allReport("awa.snmp.trap.nms.target", true));

            set(server, "awa.snmp.trap.nms.target", "127.0.0.1:" + receiver.getLocalPort());
            await("the settings are in effect")
                    .atMost(LaunchedServer.LONGEST)
                    .until(() -> allReport("not in effect", false));
            cluster.server(3).stop();

            var trap = new DatagramPacket(new byte[8_192], 8_192);
            receiver.receive(trap);
            assertTrue(new String(trap.getData(), StandardCharsets.ISO_8859_1).contains(PASSWORD));
            cluster.restore();
            set(server, "awa.snmp.enabled", "");
        }
        try (Stream<Path> files = Files.walk(cluster.server(2).data().resolve("log"))) {
            String log = files.filter(Files::isRegularFile)
                    .map(OperationsIT::content)
                    .collect(Collectors.joining());
            assertTrue(log.contains("awa.snmp.trap.nms.community"));
            assertFalse(
                    (log + cluster.server(2).log() + succeed(cluster.server(2), "config", "show")).contains(PASSWORD));
        }
    }

    @Test
    void writesScheduledBackupsThatCanBeRestoredAndReportsFailures() throws Exception {
        LaunchedServer node = cluster.server(2);
        var backups = new BackupDirectory(node.directory().resolve("backups"));
        await("the first backup")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> backups.list().size() == 1);
        Path first = backups.list().get(0).file();
        succeed(node, "config", "set", "awa.backup.keep", "2");
        succeed(node, "config", "set", "awa.backup.interval", "1s");
        await("the oldest backup is deleted").atMost(LaunchedServer.LONGEST).until(() -> !Files.exists(first));

        Path away = Files.move(backups.path(), node.directory().resolve("away"));
        await("a file is in the way").atMost(LaunchedServer.LONGEST).until(() -> {
            if (Files.isDirectory(backups.path())) { // the server has created it again
                Files.move(
                        backups.path(),
                        Files.createTempDirectory(node.directory(), "again").resolve("backups"));
            }
            return Files.exists(backups.path()) || backups.path().toFile().createNewFile();
        });
        await("the failure is reported")
                .atMost(LaunchedServer.LONGEST)
                .until(() -> reports(node, "the scheduled backup"));
        succeed(node, "config", "set", "awa.backup.interval", "");
        Files.delete(backups.path());
        Files.move(away, backups.path());

        assertTrue(succeed(node, "restore", "--verify").contains("can be restored"));
        Path damaged = Files.writeString(
                node.directory().resolve("damaged"),
                content(backups.list().get(0).file()) + "x",
                StandardCharsets.ISO_8859_1);
        assertEquals(65, node.awa("restore", "--verify", damaged.toString()).code());
    }

    private boolean allReport(String text, boolean expected) {
        return cluster.servers().stream().allMatch(node -> reports(node, text) == expected);
    }

    private static boolean reports(LaunchedServer node, String text) {
        return status(node).problems().stream()
                .anyMatch(problem -> problem.message().contains(text));
    }

    private static ClusterStatus status(LaunchedServer node) {
        try (Server server = node.connect()) {
            return server.status();
        }
    }

    private static void set(Server server, String key, String value) {
        server.settings()
                .set(server.settings().newCommandId(), key, value, Duration.ofSeconds(10))
                .orElseThrow();
    }

    private static List<KeyStatus> keys(LaunchedServer node) {
        return KeyStatus.read(
                node.directory().resolve("cluster.p12"),
                content(node.directory().resolve("cluster.password")).strip());
    }

    private static void append(LaunchedServer node, String file, String line) throws IOException {
        Files.writeString(node.directory().resolve(file), line + "\n", StandardOpenOption.APPEND);
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String succeed(LaunchedServer node, String... arguments) {
        LaunchedServer.Result result = node.awa(arguments);
        assertEquals(0, result.code(), result::toString);
        return result.out();
    }
}
