package io.arewealive.standalone.e2e;

import io.arewealive.testkit.Postgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/** Where two instances store the record of their tie-breaker, with the faults that a test can inject. */
interface TieBreakerPlaces extends AutoCloseable {

    /** The settings by which the instances find it. */
    List<String> settings();

    /** Makes it unreachable. */
    void disconnect() throws Exception;

    /** Makes it reachable again. */
    void reconnect() throws Exception;

    /** Accepts requests without a response until {@link #resume}. */
    default void hang() throws Exception {
        throw new UnsupportedOperationException();
    }

    /** Responds again, also to pending requests. */
    default void resume() throws Exception {
        throw new UnsupportedOperationException();
    }

    /** Delays each write, sometimes beyond the timeout of the instances, until {@link #speedUp}. */
    default void slowDown() throws Exception {
        throw new UnsupportedOperationException();
    }

    /** Ends the delay. */
    default void speedUp() throws Exception {
        throw new UnsupportedOperationException();
    }

    /** Creates a backup. */
    void backUp() throws Exception;

    /** Replaces the current content by the backup. */
    void restore() throws Exception;

    @Override
    void close() throws IOException;

    /** A shared directory. It cannot simulate a file server that hangs or is slow. */
    record Directory(Path mounted) implements TieBreakerPlaces {

        static Directory in(Path home) throws IOException {
            return new Directory(Files.createDirectory(home.resolve("mounted")));
        }

        @Override
        public List<String> settings() {
            return List.of("awa.tie-breaker=file:" + mounted);
        }

        private Path sibling(String name) {
            return mounted.resolveSibling(name);
        }

        @Override
        public void disconnect() throws IOException {
            Files.move(mounted, sibling("unmounted"));
        }

        @Override
        public void reconnect() throws IOException {
            Files.move(sibling("unmounted"), mounted);
        }

        @Override
        public void backUp() throws IOException {
            Path copy = sibling("backup");
            if (Files.exists(copy)) {
                remove(copy);
            }
            copy(mounted, copy);
        }

        @Override
        public void restore() throws IOException {
            copy(sibling("backup"), sibling("restored"));
            disconnect();
            Files.move(sibling("restored"), mounted);
            remove(sibling("unmounted"));
        }

        private static void copy(Path from, Path to) throws IOException {
            Files.createDirectory(to);
            for (Path file : list(from)) {
                if (!file.getFileName().toString().startsWith(".")) { // a temporary file may disappear at any moment
                    Files.copy(file, to.resolve(file.getFileName()));
                }
            }
        }

        private static void remove(Path directory) throws IOException {
            for (Path file : list(directory)) {
                Files.deleteIfExists(file);
            }
            Files.delete(directory);
        }

        private static List<Path> list(Path directory) throws IOException {
            try (Stream<Path> files = Files.list(directory)) {
                return files.toList();
            }
        }

        @Override
        public void close() {
            // JUnit deletes the files
        }
    }

    /** A real database. */
    final class Database implements TieBreakerPlaces {

        private static final String COLUMNS = "cluster_id, place_mark, record_number, content";

        private final Postgres server;

        Database(Postgres server) {
            this.server = server;
        }

        @Override
        public List<String> settings() {
            return List.of("awa.tie-breaker=" + server.url(), "awa.tie-breaker.user=awa");
        }

        @Override
        public void disconnect() throws IOException {
            server.stop();
        }

        @Override
        public void reconnect() throws IOException {
            server.startServer();
        }

        @Override
        public void hang() throws IOException {
            server.signal("STOP");
        }

        @Override
        public void resume() throws IOException {
            server.signal("CONT");
        }

        @Override
        public void slowDown() throws SQLException {
            sql(
                    "CREATE OR REPLACE FUNCTION delay_write() RETURNS trigger LANGUAGE plpgsql AS"
                            + " 'BEGIN PERFORM pg_sleep(random() * 3); RETURN NULL; END'",
                    "CREATE TRIGGER delay_write AFTER UPDATE ON awa_witness EXECUTE FUNCTION delay_write()");
        }

        @Override
        public void speedUp() throws SQLException {
            sql("DROP TRIGGER delay_write ON awa_witness");
        }

        @Override
        public void backUp() throws SQLException {
            sql("DROP TABLE IF EXISTS backup", "CREATE TABLE backup AS SELECT " + COLUMNS + " FROM awa_witness");
        }

        @Override
        public void restore() throws SQLException {
            sql(
                    "DELETE FROM awa_witness",
                    "INSERT INTO awa_witness (" + COLUMNS + ") SELECT " + COLUMNS + " FROM backup");
        }

        private void sql(String... statements) throws SQLException {
            try (Connection connection = DriverManager.getConnection(server.url(), "awa", "")) {
                connection.setAutoCommit(false);
                try (Statement statement = connection.createStatement()) {
                    for (String each : statements) {
                        statement.execute(each);
                    }
                }
                connection.commit();
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
