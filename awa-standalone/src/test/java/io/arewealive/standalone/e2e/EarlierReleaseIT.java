package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the data directories, backups and discovery tables of earlier releases. The files of each release were written once, by
 * {@code src/test/resources/earlier/make}, and are never changed.
 */
class EarlierReleaseIT {

    @TempDir
    private Path home;

    /** Returns the directories of the releases. The first one is from commit e6389bd, and the last one from 13aaea89. */
    static Stream<String> releases() {
        return Stream.of(1, 2, 8, 12, 14, 19, 20, 21).map(protocol -> "protocol-" + protocol);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void opensDataDirectoryOfEarlierRelease(String release) throws Exception {
        try (LaunchedServer server = new LaunchedServer(home, "db-1")) {
            unpack(release, "data.zip", server.data());
            Readers.prepare(server);
            Readers.add(server, "awa.cluster=orders");
            server.start().awaitServing();

            assertEquals(
                    List.of("1", "2", "3", "4"),
                    server.awa("kv", "list", "jobs").out().lines().toList());
            assertHas(server.awa("kv", "get", "jobs/2"), "größer als 2");
            assertHas(server.awa("kv", "get", "jobs/4"), "after the backup");
            assertHas(server.awa("node", "list"), "db-2");
            assertFalse(server.awa("node", "list").out().contains("db-3"));
            assertHas(server.awa("changes"), "db-3");
            assertHas(server.awa("config", "show"), "awa.profile=fast");
            if (!release.equals("protocol-1")) { // that release has neither a master nor checks
                assertHas(server.awa("events"), "db-1 is the master");
                assertHas(server.awa("check", "list"), "disk");
            }
            Readers.assertAllWork(server);
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void restoresBackupOfEarlierRelease(String release) throws Exception {
        try (LaunchedServer server = new LaunchedServer(home, "db-1")) {
            Path backup = server.directory().resolve("orders.backup");
            Files.write(backup, stored(release, "orders.backup"));
            Readers.prepare(server);
            Readers.add(server, "awa.cluster=orders");

            LaunchedServer.Result restored = server.awa("restore", backup.toString());
            assertEquals(0, restored.code(), restored::toString);
            server.start().awaitServing();

            assertHas(server.awa("kv", "get", "jobs/3"), "größer als 3");
            assertHas(server.awa("node", "list"), "db-2");
            assertHas(server.awa("config", "show"), "awa.profile=fast");
            Readers.assertAllWork(server);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol-8", "protocol-12", "protocol-14", "protocol-19", "protocol-20", "protocol-21"})
    void runsPackageOfEarlierRelease(String release) throws Exception {
        try (LaunchedServer server = new LaunchedServer(home, "db-1")) {
            unpack(release, "data.zip", server.data());
            MarkerPackage.configure(server, home, "awa.cluster=orders");
            Files.write(home.resolve("packages/disk.properties"), stored(release, "disk.properties"));
            server.start().awaitServing();

            new MarkerPackage(home, "disk").awaitState(server, "running on db-1");
        }
    }

    /** The first instance returns with its data directory. The second one has only the table, which holds the log from protocol 12 on. */
    @ParameterizedTest
    @CsvSource({
        "protocol-8, web-1, web-1",
        "protocol-8, web-2, none",
        "protocol-12, web-1, web-1",
        "protocol-12, web-2, web-1",
        "protocol-14, web-1, web-1",
        "protocol-14, web-2, web-1",
        "protocol-19, web-1, web-1",
        "protocol-19, web-2, web-1",
        "protocol-20, web-1, web-1",
        "protocol-20, web-2, web-1",
        "protocol-21, web-1, web-1",
        "protocol-21, web-2, web-1"
    })
    void continuesWithDiscoveryTableOfEarlierRelease(String release, String instance, String value) throws Exception {
        unpack(release, "instance.zip", home);
        long previousToken = token(Files.readString(home.resolve("output")));

        LaunchedServer.Result ran = runInstance(instance);

        assertHas(ran, "value " + value);
        if (!release.equals("protocol-8")) {
            assertHas(ran, "job nightly PAUSED");
        }
        assertTrue(token(ran.out()) > previousToken, ran::toString);
    }

    private static long token(String output) {
        return Long.parseLong(output.replaceFirst("(?sm).*^token (\\d+)$.*", "$1"));
    }

    private LaunchedServer.Result runInstance(String name) {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Path.of("src/test/resources/earlier/Instance.java")
                        .toAbsolutePath()
                        .toString(),
                name,
                Integer.toString(Ports.free()));
        LaunchedServer.Result ran = Launcher.run(home, LoopbackOnly.confine(command));
        assertEquals(0, ran.code(), ran::toString);
        return ran;
    }

    private static void assertHas(LaunchedServer.Result result, String text) {
        assertTrue(result.out().contains(text), () -> text + " is missing: " + result);
    }

    private static void unpack(String release, String archive, Path to) throws IOException {
        try (var zip = new ZipInputStream(open(release, archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = to.resolve(entry.getName()).normalize();
                if (entry.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.getParent());
                    Files.copy(zip, file);
                }
            }
        }
    }

    private static byte[] stored(String release, String file) throws IOException {
        try (InputStream in = open(release, file)) {
            return in.readAllBytes();
        }
    }

    private static InputStream open(String release, String file) {
        return Objects.requireNonNull(
                EarlierReleaseIT.class.getResourceAsStream("/earlier/" + release + "/" + file), file);
    }
}
