package io.arewealive.core.storage.database;

import io.arewealive.core.base.files.BusyFiles;
import io.arewealive.core.base.files.Directories;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.storage.log.DataPermissions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Stores the database in files under {@code DATA/db}.
 *
 * <p>A new database is filled in {@code db.new} and then renamed to replace the old database, so a crash leaves either
 * the old or the new database, never a mixture. A damaged database is kept as {@code db.damaged-N}.
 */
final class FileBackend implements StoreBackend {

    /** How many damaged databases are kept for inspection. */
    static final int MAX_DAMAGED = 2;

    private static final long INITIAL_MAX_LOG_BYTES = 8 << 20;
    private static final long MIN_DEFRAGMENT_BYTES = 4 << 20;

    private static final AsyncLogger log = AsyncLogger.of(FileBackend.class);
    private static final String DAMAGED = "db.damaged-";

    private final Path data;
    private final Path present;
    private final Path next;
    private long maxLogBytes = INITIAL_MAX_LOG_BYTES;
    /** The number of events deleted since the data file was last defragmented. */
    private long deleted;
    /**
     * The size of HSQLDB's transaction log after the last successful commit; {@code Long.MAX_VALUE} until a database is
     * open.
     */
    private long committedLogBytes = Long.MAX_VALUE;

    /**
     * True if the damaged database cannot be closed. HSQLDB then keeps the damaged database's path in use until this
     * process exits, so the new database cannot be renamed and stays in {@code db.new}.
     */
    private boolean cannotClose;

    FileBackend(Path data) {
        this.data = data;
        present = data.resolve("db");
        next = data.resolve("db.new");
    }

    @Override
    public Opened open() throws SQLException {
        try {
            Files.createDirectories(data);
            release();
            if (cannotClose) {
                throw StoreException.later(
                        present
                                + " is still in use by an earlier instance in this process, which reads its damaged files in an endless loop");
            }
            if (Files.notExists(present) && Files.exists(next)) {
                BusyFiles.move(next, present);
            }
            Directories.delete(next);
            boolean fresh = isEmpty(present);
            committedLogBytes = Long.MAX_VALUE;
            var opened = new Opened(open(present, fresh), fresh);
            noteCommit();
            return opened;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Database createNew() throws SQLException {
        try {
            Hsql.release(next);
            Directories.delete(next);
            return open(next, true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Database replaceWith(Database filled, boolean keep) throws SQLException {
        filled.sql(Hsql::shutDown);
        filled.requireNoError();
        filled.close();
        release();
        try {
            if (cannotClose) {
                keepDamaged();
                // Keep using db.new, because HSQLDB still occupies the path db. The next startup renames db.new to db.
                return open(next, false);
            }
            if (keep) {
                keepDamaged();
            } else {
                Directories.delete(present);
            }
            BusyFiles.move(next, present);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Database replaced = open(present, false);
        noteCommit();
        return replaced;
    }

    @Override
    public void written(Database database) {
        noteCommit();
        if (committedLogBytes < maxLogBytes) {
            return;
        }
        try {
            database.sql(Hsql::checkpoint);
            maxLogBytes = INITIAL_MAX_LOG_BYTES;
        } catch (SQLException e) {
            maxLogBytes = 2 * committedLogBytes;
            log.warn(
                    "store={} the transaction log could not be truncated; retrying when the log has doubled in size",
                    present,
                    e);
        }
        noteCommit();
    }

    /**
     * Defragments a large data file when the deleted events outnumber the remaining events. HSQLDB reuses the space of
     * deleted rows, but does not shrink the file by itself.
     */
    @Override
    public void deleted(Database database, long events, long left) throws SQLException {
        deleted += events;
        if (deleted > left && Hsql.dataBytes(cannotClose ? next : present) > MIN_DEFRAGMENT_BYTES) {
            database.sql(Hsql::defragment);
            deleted = 0;
        }
        noteCommit();
    }

    @Override
    public void close(Database database) {
        try {
            database.sql(Hsql::shutDown);
        } catch (SQLException e) {
            log.warn("store={} could not be shut down cleanly; it is recovered at the next startup", present, e);
        }
        database.close();
        release();
    }

    /**
     * {@inheritDoc}
     *
     * <p>This method also truncates the transaction log to the last successful commit. Without the truncation, a
     * transaction that failed on a full disk could be partly committed: if disk space has become available again,
     * closing the database writes the rest of the failed transaction to the log. The log may then contain the
     * transaction's COMMIT but not all of its rows.
     */
    @Override
    public void abandon(Database database) {
        release();
        if (!cannotClose) {
            database.close();
            truncateLog();
        }
    }

    /** Records the current size of the transaction log, which contains only complete transactions at this point. */
    private void noteCommit() {
        committedLogBytes = Hsql.logBytes(cannotClose ? next : present);
    }

    private void truncateLog() {
        try {
            Hsql.truncateLog(present, committedLogBytes);
        } catch (IOException e) {
            log.warn("store={} the rest of a failed transaction could not be removed from its log", present, e);
        }
    }

    @Override
    public String toString() {
        return "the database in " + present;
    }

    private static Database open(Path directory, boolean fresh) throws SQLException {
        DataSource source = Hsql.inFiles(directory);
        boolean usable = false;
        StoreErrors errors;
        try (var connection = source.getConnection()) {
            // The data directory may be a volume whose permissions AWA cannot change.
            DataPermissions.restrict(directory);
            if (fresh) {
                Hsql.SCHEMA.create(connection);
            } else {
                Hsql.applySettings(connection);
            }
            errors = Hsql.recordErrors(directory);
            usable = true;
        } finally {
            if (!usable) {
                Hsql.release(directory);
            }
        }
        return new Database(source, "", "HSQL", errors::first);
    }

    /** Removes the current and the new database from HSQLDB's list of open databases, whatever their state. */
    private void release() {
        if (!cannotClose && !Hsql.release(present)) {
            cannotClose = true;
            log.error(
                    "store={} cannot be closed: a thread reads its damaged files in an endless loop and uses a processor core until this"
                            + " process is restarted; everything else continues",
                    present);
        }
        Hsql.release(next);
    }

    private void keepDamaged() throws IOException {
        List<Path> kept = damaged();
        for (Path old : kept.subList(0, Math.max(0, kept.size() - MAX_DAMAGED + 1))) {
            Directories.delete(old);
        }
        if (Files.exists(present)) {
            int number = kept.isEmpty() ? 1 : number(kept.get(kept.size() - 1)) + 1;
            Path aside = data.resolve(DAMAGED + number);
            BusyFiles.move(present, aside);
            log.warn("store={} was damaged and is kept as {}", present, aside.getFileName());
        }
    }

    /** Returns the damaged databases, oldest first. */
    private List<Path> damaged() throws IOException {
        try (Stream<Path> entries = Files.list(data)) {
            return entries.filter(entry -> number(entry) > 0)
                    .sorted(Comparator.comparingInt(FileBackend::number))
                    .toList();
        }
    }

    private static int number(Path entry) {
        String name = entry.getFileName().toString();
        try {
            return name.startsWith(DAMAGED) ? Integer.parseInt(name.substring(DAMAGED.length())) : 0;
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return true;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.findAny().isEmpty();
        }
    }
}
