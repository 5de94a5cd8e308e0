package io.arewealive.core.storage.tiebreaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.storage.database.UnsafeTableException;
import io.arewealive.core.storage.pool.Connections;
import io.arewealive.testkit.DatabaseServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;

/** Tests of the tie-breaker in a database server. */
abstract class ServerTieBreakerContract extends TieBreakerContract {

    static final UUID SILENT = new UUID(8, 8);

    private long nanos;

    abstract DatabaseServer server();

    @BeforeEach
    void dropTable() throws SQLException {
        try (var connection = DriverManager.getConnection(server().url(), "awa", "");
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE IF EXISTS awa_witness");
        }
    }

    @Override
    TieBreaker open() {
        return TieBreakers.in(server().url(), Optional.of("awa"), Optional.empty(), () -> nanos);
    }

    @Test
    void reconnectsImmediatelyToRestartedDatabase() throws Exception {
        UUID cluster = new UUID(7, 7);
        try (TieBreaker tieBreaker = open()) {
            tieBreaker.read(cluster);
            assertTrue(tieBreaker.write(cluster, record(1, Optional.empty())));

            server().stop();
            assertThrows(SQLException.class, () -> tieBreaker.read(cluster));
            server().startServer();
            tieBreaker.read(cluster);
            server().stop();
            server().startServer();

            assertEquals(
                    Optional.of(record(1, Optional.empty())),
                    tieBreaker.read(cluster).record());
        }
    }

    @Test
    void onlyANewProcessCreatesADroppedTableAtOnce() throws Exception {
        UUID cluster = new UUID(7, 7);
        try (TieBreaker running = open();
                TieBreaker started = open()) {
            running.read(cluster);

            dropTable();

            assertThrows(SQLException.class, () -> running.read(cluster));
            TieBreaker.Reading created = started.read(cluster);
            assertEquals(created, running.read(cluster));
        }
    }

    @Test
    void createsADroppedTableAgainAfterThirtySeconds() throws Exception {
        UUID cluster = new UUID(7, 7);
        try (TieBreaker tieBreaker = open()) {
            tieBreaker.read(cluster);
            dropTable();
            assertThrows(SQLException.class, () -> tieBreaker.read(cluster));

            nanos += TimeUnit.SECONDS.toNanos(30);

            assertEquals(Optional.empty(), tieBreaker.read(cluster).record());
        }
    }

    @Test
    void neitherInsertsWithoutKeyNorChoosesAmongDuplicates() throws Exception {
        UUID cluster = new UUID(7, 7);
        try (TieBreaker tieBreaker = open();
                var connection = DriverManager.getConnection(server().url(), "awa", "");
                Statement statement = connection.createStatement()) {
            statement.execute(
                    "CREATE TABLE awa_witness (cluster_id VARCHAR(36), place_mark NUMERIC(19), record_number NUMERIC(18), content VARCHAR(400))");
            assertThrows(UnsafeTableException.class, () -> tieBreaker.read(cluster));

            statement.execute(
                    "INSERT INTO awa_witness VALUES ('" + cluster + "', 2, 0, '-'), ('" + cluster + "', 3, 0, '-')");
            assertThrows(UnsafeTableException.class, () -> tieBreaker.read(cluster));
        }
    }

    /** A host that is lost inside a transaction would keep the row locked, so that the other node could not take over. */
    @Test
    void writeDependsOnNoCommitIfThePoolDisablesAutoCommit() throws Exception {
        UUID cluster = new UUID(7, 7);
        try (TieBreaker other = open();
                Connection real = DriverManager.getConnection(server().url(), "awa", "")) {
            other.read(cluster);
            real.setAutoCommit(false);
            Connection lent = Mockito.mock(Connection.class, AdditionalAnswers.delegatesTo(real));
            Mockito.doNothing().when(lent).commit();
            Mockito.doNothing().when(lent).close();
            DataSource pool = Mockito.mock(DataSource.class);
            Mockito.when(pool.getConnection()).thenReturn(lent);

            try (TieBreaker tieBreaker = TieBreakers.in(Connections.borrowedFrom(pool), () -> nanos)) {
                assertTrue(tieBreaker.write(cluster, record(1, Optional.empty())));
            }

            assertEquals(
                    Optional.of(record(1, Optional.empty())),
                    other.read(cluster).record());
            assertFalse(real.getAutoCommit());
        }
    }

    /** The host of a database may fail before it answers a login, which then never completes. */
    @Test
    void givesUpOnDatabaseThatAcceptsConnectionsButHangs() throws Exception {
        try (TieBreaker tieBreaker = open()) {
            server().signal("STOP");

            Future<TieBreaker.Reading> answer = runInBackground(() -> tieBreaker.read(SILENT));

            ExecutionException failed = assertThrows(ExecutionException.class, () -> answer.get(1, TimeUnit.MINUTES));
            assertInstanceOf(SQLException.class, failed.getCause());
        } finally {
            server().signal("CONT");
        }
    }

    static <T> Future<T> runInBackground(Callable<T> request) {
        var task = new FutureTask<>(request);
        var thread = new Thread(task, "request");
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}
