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

    private Boxes cluster;

    @BeforeAll
    void joinWithToken(@TempDir Path home) throws IOException {
        cluster = new Boxes(Stream.of("db-1", "db-2", "db-3")
                .map(name -> new Box(home, name).withoutDatabase())
                .toList());
        succeed(cluster.box(1), "init", "--name", "db-1", "--host", "127.0.0.1");
        Files.writeString(cluster.box(1).directory().resolve("cluster.extra"), "added by the operator");
        append(cluster.box(1), "cluster.properties", "awa.backup.directory=backups");
        cluster.box(1).start("--first").awaitServing();
        List<String> pasted = succeed(
                        cluster.box(2),
                        "join-token",
                        "create",
                        "--data",
                        cluster.box(1).data().toString())
                .lines()
                .skip(1)
                .flatMap(line -> Stream.of(line.strip().split(" ", -1)))
                .toList();
        for (Box box : cluster.boxes().subList(1, 3)) {
            succeed(
                    box,
                    Stream.concat(pasted.stream().skip(1), Stream.of("--name", box.name(), "--host", "127.0.0.1"))
                            .toArray(String[]::new));
            box.start();
        }
        cluster.awaitAllOnline();
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    void joinFetchesAllFilesOfTheCluster() throws IOException {
        Path extra = cluster.box(3).directory().resolve("cluster.extra");

        assertEquals("added by the operator", Files.readString(extra));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(extra)));
    }

    @Test
    void renewsKeysOnAllNodesOrOnNone() throws Exception {
        ClusterStatus before = status(cluster.box(2));
        List<KeyStatus> old = keys(cluster.box(1));
        succeed(cluster.box(1), "init", "--renew"); // like a renewal that was interrupted in its first stage

        assertTrue(succeed(cluster.box(1), "keys", "renew").contains("all 3 nodes use a new key"));

        List<KeyStatus> renewed = keys(cluster.box(1));
        assertEquals(1, renewed.size());
        assertTrue(renewed.get(0).begins().isAfter(old.get(0).begins()));
        assertEquals(List.of(renewed, renewed), List.of(keys(cluster.box(2)), keys(cluster.box(3))));
        succeed(cluster.box(2), "kv", "set", "after-renewal", "yes", "--timeout", "60");
        assertEquals(before.voters(), status(cluster.box(2)).voters());

        cluster.box(3).stop();
        await("db-3 has left").atMost(Box.LONGEST).untilAsserted(() -> {
            Box.Result refused = cluster.box(2).awa("keys", "renew");
            assertTrue(refused.code() == 1 && refused.err().contains("db-3: it is not online"), refused::toString);
        });
        assertEquals(renewed, keys(cluster.box(1)));
        cluster.restore();
    }

    @Test
    void appliesSharedSettingsWithoutRestartAndStoresPasswordsEncrypted() throws Exception {
        try (var receiver = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                Server server = cluster.box(1).connect()) {
            receiver.setSoTimeout((int) Box.LONGEST.toMillis());
            assertEquals(
                    64,
                    cluster.box(1)
                            .awa("config", "set", "awa.snmp.trap.nms.community", PASSWORD)
                            .code());
            set(server, "awa.snmp.trap.nms.community", PASSWORD);
            set(server, "awa.snmp.trap.nms.version", "v2c");
            set(server, "awa.snmp.trap.nms.inform", "false");
            set(server, "awa.snmp.enabled", "true");
            await("each node reports the incomplete receiver")
                    .atMost(Box.LONGEST)
                    .until(() -> allReport("awa.snmp.trap.nms.target", true));

            set(server, "awa.snmp.trap.nms.target", "127.0.0.1:" + receiver.getLocalPort());
            await("the settings are in effect").atMost(Box.LONGEST).until(() -> allReport("not in effect", false));
            cluster.box(3).stop();

            var trap = new DatagramPacket(new byte[8_192], 8_192);
            receiver.receive(trap);
            assertTrue(new String(trap.getData(), StandardCharsets.ISO_8859_1).contains(PASSWORD));
            cluster.restore();
            set(server, "awa.snmp.enabled", "");
        }
        try (Stream<Path> files = Files.walk(cluster.box(2).data().resolve("log"))) {
            String log = files.filter(Files::isRegularFile)
                    .map(OperationsIT::content)
                    .collect(Collectors.joining());
            assertTrue(log.contains("awa.snmp.trap.nms.community"));
            assertFalse((log + cluster.box(2).log() + succeed(cluster.box(2), "config", "show")).contains(PASSWORD));
        }
    }

    @Test
    void writesScheduledBackupsThatCanBeRestoredAndReportsFailures() throws Exception {
        Box box = cluster.box(2);
        var backups = new BackupDirectory(box.directory().resolve("backups"));
        await("the first backup").atMost(Box.LONGEST).until(() -> backups.list().size() == 1);
        Path first = backups.list().get(0).file();
        succeed(box, "config", "set", "awa.backup.keep", "2");
        succeed(box, "config", "set", "awa.backup.interval", "1s");
        await("the oldest backup is deleted").atMost(Box.LONGEST).until(() -> !Files.exists(first));

        Path away = Files.move(backups.path(), box.directory().resolve("away"));
        await("a file is in the way").atMost(Box.LONGEST).until(() -> {
            if (Files.isDirectory(backups.path())) { // the server has created it again
                Files.move(
                        backups.path(),
                        Files.createTempDirectory(box.directory(), "again").resolve("backups"));
            }
            return Files.exists(backups.path()) || backups.path().toFile().createNewFile();
        });
        await("the failure is reported").atMost(Box.LONGEST).until(() -> reports(box, "the scheduled backup"));
        succeed(box, "config", "set", "awa.backup.interval", "");
        Files.delete(backups.path());
        Files.move(away, backups.path());

        assertTrue(succeed(box, "restore", "--verify").contains("can be restored"));
        Path damaged = Files.writeString(
                box.directory().resolve("damaged"),
                content(backups.list().get(0).file()) + "x",
                StandardCharsets.ISO_8859_1);
        assertEquals(65, box.awa("restore", "--verify", damaged.toString()).code());
    }

    private boolean allReport(String text, boolean expected) {
        return cluster.boxes().stream().allMatch(box -> reports(box, text) == expected);
    }

    private static boolean reports(Box box, String text) {
        return status(box).problems().stream()
                .anyMatch(problem -> problem.message().contains(text));
    }

    private static ClusterStatus status(Box box) {
        try (Server server = box.connect()) {
            return server.status();
        }
    }

    private static void set(Server server, String key, String value) {
        server.settings()
                .set(server.settings().newCommandId(), key, value, Duration.ofSeconds(10))
                .orElseThrow();
    }

    private static List<KeyStatus> keys(Box box) {
        return KeyStatus.read(
                box.directory().resolve("cluster.p12"),
                content(box.directory().resolve("cluster.password")).strip());
    }

    private static void append(Box box, String file, String line) throws IOException {
        Files.writeString(box.directory().resolve(file), line + "\n", StandardOpenOption.APPEND);
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String succeed(Box box, String... arguments) {
        Box.Result result = box.awa(arguments);
        assertEquals(0, result.code(), result::toString);
        return result.out();
    }
}
