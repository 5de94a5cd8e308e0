package io.arewealive.core.storage.database;

import io.arewealive.core.base.thread.Threads;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import javax.sql.DataSource;
import org.hsqldb.Database;
import org.hsqldb.DatabaseManager;
import org.hsqldb.DatabaseType;
import org.hsqldb.jdbc.JDBCDataSource;

/** Access to HSQLDB, configured for durable commits and low heap usage, without a lock file or an application log. */
final class Hsql {

    /** The schema of a file database. Its cached tables keep their rows on disk instead of on the heap. */
    static final Schema SCHEMA = new Schema("", "CREATE CACHED TABLE", SqlDialect.STANDARD);

    private static final String NAME = "awa";

    /**
     * The settings of a file database. Commits are on disk when they return. HSQLDB's lock file is disabled because the
     * data directory lock is sufficient.
     *
     * <p>Automatic checkpoints are disabled too. HSQLDB would run them on a background thread, and a database that is
     * closed during a checkpoint hangs or loses its tables. See {@link #checkpoint}.
     */
    private static final String SETTINGS = ";hsqldb.write_delay=false"
            + ";hsqldb.lock_file=false"
            + ";hsqldb.default_table_type=cached"
            + ";hsqldb.nio_data_file=false"
            + ";hsqldb.log_size=0"
            + ";hsqldb.cache_rows=4000"
            + ";hsqldb.cache_size=4000"
            + ";hsqldb.tx_timestamp=0";

    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(3);

    private Hsql() {}

    static DataSource inFiles(Path directory) {
        return at("jdbc:hsqldb:file:" + path(directory) + SETTINGS);
    }

    static DataSource inMemory(String name) {
        return at("jdbc:hsqldb:mem:" + name);
    }

    private static DataSource at(String url) {
        var source = new JDBCDataSource();
        source.setUrl(url);
        source.setUser("SA");
        source.setPassword("");
        return source;
    }

    /**
     * Reapplies the settings at each startup, because HSQLDB stores them in a file that may be damaged or come from an
     * older version.
     */
    static void applySettings(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET FILES WRITE DELAY FALSE");
            if (shortensItsLog(statement)) {
                // Run this only if needed: it writes to the transaction log, and the disk may be full.
                statement.execute("SET FILES LOG SIZE 0");
            }
        }
    }

    private static boolean shortensItsLog(Statement statement) throws SQLException {
        try (var size = statement.executeQuery("SELECT property_value FROM information_schema.system_properties"
                + " WHERE property_name = 'hsqldb.log_size'")) {
            return size.next() && !"0".equals(size.getString(1));
        }
    }

    /**
     * Starts recording the errors that HSQLDB logs for the open database in this directory, and returns the recorder.
     */
    static StoreErrors recordErrors(Path directory) {
        var errors = new StoreErrors();
        DatabaseManager.lookupDatabaseObject(DatabaseType.DB_FILE, path(directory)).logger.appLog = errors;
        return errors;
    }

    /**
     * Writes a checkpoint, so that the next startup need not replay the transaction log. The database must not be used
     * during the checkpoint.
     */
    static void checkpoint(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CHECKPOINT");
        }
    }

    /** Rewrites the data file to release the space of deleted rows. */
    static void defragment(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("CHECKPOINT DEFRAG");
        }
    }

    /** Returns the size of the data file. */
    static long dataBytes(Path directory) {
        return directory.resolve(NAME + ".data").toFile().length();
    }

    /** Returns the size of the transaction log, which the next startup would have to replay. */
    static long logBytes(Path directory) {
        return directory.resolve(NAME + ".log").toFile().length();
    }

    /** Truncates the transaction log to the given size. The database must be closed. */
    static void truncateLog(Path directory, long bytes) throws IOException {
        Path log = directory.resolve(NAME + ".log");
        if (Files.exists(log)) {
            try (var channel = FileChannel.open(log, StandardOpenOption.WRITE)) {
                channel.truncate(bytes);
            }
        }
    }

    /** Flushes all data and closes the database, so that the next startup has nothing to replay. */
    static void shutDown(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SHUTDOWN");
        }
    }

    /**
     * Closes the database files without writing to them, if HSQLDB still has them open.
     *
     * <p>This also closes a damaged database that HSQLDB has opened but that accepts no connections. HSQLDB tracks open
     * databases by path, so another database can use the path only after this call. The wait is limited, because a
     * thread that loops endlessly over damaged files never releases the lock that closing needs.
     *
     * @return true if the path is free
     */
    static boolean release(Path directory) {
        Database open = DatabaseManager.lookupDatabaseObject(DatabaseType.DB_FILE, path(directory));
        if (open == null) {
            return true;
        }
        Thread closing = Threads.helper("awa-store-release", () -> open.close(Database.CLOSEMODE_IMMEDIATELY));
        closing.start();
        Threads.join(closing, RELEASE_TIMEOUT);
        return !closing.isAlive();
    }

    /** Deletes an in-memory database. */
    static void drop(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SHUTDOWN IMMEDIATELY");
        }
    }

    private static String path(Path directory) {
        return directory.resolve(NAME).toString();
    }
}
