package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts that must fail with a clear message, and commands that must work with few permissions. */
class RefusedStartIT {

    @TempDir
    private Path home;

    private LaunchedServer server;

    @BeforeEach
    void prepare() {
        server = new LaunchedServer(home, "db-1").withoutDatabase();
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void reportsDataDirectoryThatIsNotWritable() throws Exception {
        Files.createDirectory(server.data());
        Files.setPosixFilePermissions(server.data(), PosixFilePermissions.fromString("r-xr-xr-x"));
        try {
            LaunchedServer.Result refused = Launcher.run(server.directory(), unprivileged("server", "--first"));

            assertEquals(73, refused.code(), refused::toString);
            assertEquals(1, refused.err().lines().count(), refused::toString);
            assertTrue(refused.err().contains("data"), refused::toString);
        } finally {
            Files.setPosixFilePermissions(server.data(), PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @Test
    void reportsAllConfigurationProblemsAtOnce() throws Exception {
        Files.writeString(
                server.directory().resolve("cluster_info.json"),
                "{\"my_name\": \"a b\", \"my_host\": \"127.0.0.1\", \"my_port\": \"many\"}");
        Files.writeString(server.directory().resolve("awa.properties"), """
                awa.voters.max=2
                awa.nod.name=x
                awa.lease=soon
                awa.snmp.enabled=true
                awa.snmp.trap.nms.target=127.1.0.1
                awa.snmp.trap.nms.version=v2c
                """);
        List<String> expected = List.of(
                "a b",
                "many",
                "awa.voters.max",
                "awa.nod.name",
                "awa.lease",
                "awa.properties:2",
                "awa.snmp.trap.nms.target (awa.properties:5)",
                "awa.snmp.trap.nms.community");

        LaunchedServer.Result refused = server.awa("server", "--first");

        assertEquals(78, refused.code(), refused::toString);
        LaunchedServer.Result checked = server.awa("config", "check");
        assertEquals(78, checked.code(), checked::toString);
        for (String problem : expected) {
            assertTrue(refused.err().contains(problem), () -> problem + " is missing in " + refused);
            assertTrue(checked.err().contains(problem), () -> problem + " is missing in " + checked);
        }
        assertFalse(Files.exists(server.data()), "a failed start creates no files");
    }

    /** Runs in its own process, with the same heap as a server. */
    @Test
    void configCheckFindsStoreLargerThanHeap() throws Exception {
        Files.writeString(server.directory().resolve("awa.properties"), "awa.kv.max-bytes=128MiB\n");

        LaunchedServer.Result checked = server.runInOwnProcess("config", "check");

        assertEquals(78, checked.code(), checked::toString);
        assertTrue(
                checked.err().contains("awa.kv.max-bytes (awa.properties:1): \"128MiB\" is more than the heap"),
                checked::toString);
    }

    @Test
    @Tag("A17")
    void statusNeedsNoWriteAccess() throws Exception {
        server.start("--first").awaitServing();
        Path run = server.data().resolve("run");
        List<Path> closed = new ArrayList<>();
        try (Stream<Path> files = Files.list(run)) {
            files.forEach(closed::add);
        }
        closed.addAll(List.of(run, server.data()));
        Files.setPosixFilePermissions(run.resolve("operator.properties"), PosixFilePermissions.fromString("---------"));
        Files.setPosixFilePermissions(run, PosixFilePermissions.fromString("r-x------"));
        Files.setPosixFilePermissions(server.data(), PosixFilePermissions.fromString("r-x------"));
        try {
            LaunchedServer.Result shown = Launcher.run(server.directory(), unprivileged("status"));
            assertEquals(0, shown.code(), shown::toString);
            assertTrue(shown.out().contains("Online"), shown::toString);

            LaunchedServer.Result json = Launcher.run(server.directory(), unprivileged("status", "--json"));
            assertEquals(0, json.code(), json::toString);
            assertTrue(json.out().startsWith("{"), json::toString);

            LaunchedServer.Result edit =
                    Launcher.run(server.directory(), unprivileged("node", "add", "x", "127.1.0.1", "7800"));
            assertEquals(77, edit.code(), edit::toString);
        } finally {
            Files.setPosixFilePermissions(server.data(), PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.setPosixFilePermissions(run, PosixFilePermissions.fromString("rwxr-x---"));
        }
    }

    /** Root may write everywhere, unless it gives up that capability. */
    private static List<String> unprivileged(String... arguments) {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search"));
        }
        command.addAll(Launcher.command(arguments));
        return command;
    }
}
