package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.files.Directories;
import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A single server, which cannot get data from other nodes. Whatever happens to its database, it must repair it from its own log. */
class DatabaseIT {

    private static final int WRITES = 24;

    @TempDir
    private Path home;

    private LaunchedServer host;
    private Path database;
    private Path older;

    @BeforeEach
    void start() throws Exception {
        host = new LaunchedServer(home, "db-1");
        database = host.data().resolve("db");
        older = home.resolve("older");
        host.start("--first").awaitServing();
        write("a");
        awaitWritten(Picture.of(host));
        assertEquals(0, host.stop(), host.log());
        copy(database, older);
        host.start().awaitServing();
        write("b");
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    @Tag("A19")
    @Tag("long")
    void rebuildsDamagedDeletedOrOldDatabase() throws Exception {
        Picture before = Picture.of(host).assertConsistent("before");
        awaitWritten(before);
        assertEquals(0, host.stop(), host.log());
        assertSqlShows(before);

        Directories.delete(database);
        assertSameAfterStart(before, "deleted");

        Directories.delete(database);
        copy(older, database);
        assertSameAfterStart(before, "older");

        for (String file : List.of("awa.data", "awa.script")) {
            flipBytesInTheMiddle(database.resolve(file));
            assertSameAfterStart(before, "damaged " + file);
        }
    }

    @Test
    @Tag("A19")
    @Tag("long")
    void repairsDatabaseOfKilledServer() throws Exception {
        Picture before = Picture.of(host).assertConsistent("before");
        awaitWritten(before);
        host.kill9();
        Path statements = database.resolve("awa.log");
        flipBytesInTheMiddle(statements);
        String damaged = Files.readString(statements, StandardCharsets.ISO_8859_1);

        host.start().awaitServing();
        await("the damaged file, which contains the hash too, is replaced")
                .atMost(LaunchedServer.LONGEST)
                .ignoreException(NoSuchFileException.class)
                .until(() -> !Files.readString(statements, StandardCharsets.ISO_8859_1)
                        .startsWith(damaged));

        assertSameAfterStop(before, "damaged awa.log");
    }

    /** Waits until the database has caught up with the log. Each batch that it writes contains the hash of the change list. */
    private void awaitWritten(Picture picture) {
        Path statements = database.resolve("awa.log");
        await("the database contains " + picture.hash())
                .atMost(LaunchedServer.LONGEST)
                .until(() -> Files.exists(statements)
                        && Files.readString(statements, StandardCharsets.ISO_8859_1)
                                .contains(picture.hash().toString()));
    }

    /** Adds, moves and deletes rows. */
    private void write(String prefix) {
        try (Server server = host.connect()) {
            var nodes = server.nodes();
            for (int i = 0; i < WRITES; i++) {
                String name = prefix + i / 3;
                switch (i % 3) {
                    case 0 -> nodes.add(name, "127.1.0.1", 7800 + i);
                    case 1 -> nodes.update(id(server, name), NodeEdit.none().withPort(1 + i));
                    default -> {
                        if (i % 2 == 0) {
                            nodes.delete(id(server, name), false);
                        }
                    }
                }
            }
        }
    }

    private static NodeId id(Server server, String name) {
        return server.nodes().find(name).map(Node::id).orElseThrow();
    }

    private void assertSameAfterStart(Picture before, String what) throws Exception {
        host.start().awaitServing();
        assertSameAfterStop(before, what);
    }

    private void assertSameAfterStop(Picture before, String what) throws Exception {
        Picture after = Picture.of(host).assertConsistent(what);
        assertEquals(before, after, what);
        awaitWritten(after);
        assertEquals(0, host.stop(), host.log());
        assertSqlShows(before);
    }

    private void assertSqlShows(Picture picture) throws Exception {
        Path copy = home.resolve("read");
        copy(database, copy);
        try (var sql = new Sql(copy)) {
            assertEquals(
                    picture.table().stream().map(DatabaseIT::row).sorted().toList(),
                    sql.rows("SELECT id, name, host, port FROM nodes ORDER BY id"));
            assertEquals(
                    picture.changes().stream().map(DatabaseIT::row).toList(),
                    sql.rows("SELECT id, action, node_id, command_id, hash FROM nodes_changes ORDER BY id"));
        } finally {
            Directories.delete(copy);
        }
    }

    private static String row(Node node) {
        return node.id() + " " + node.name() + " " + node.host() + " " + node.port();
    }

    private static String row(NodeChange change) {
        return change.version() + " " + change.action() + " " + change.nodeId() + " " + change.commandId() + " "
                + change.hash();
    }

    private static void flipBytesInTheMiddle(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        assertTrue(bytes.length > 200, () -> file + " has only " + bytes.length + " bytes");
        var random = new Random(1);
        for (int i = 0; i < 40; i++) {
            bytes[bytes.length / 2 - 60 + random.nextInt(120)] ^= (byte) (1 + random.nextInt(255));
        }
        Files.write(file, bytes);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }
}
