package io.arewealive.core.storage.database;

import java.sql.SQLException;

/** Opens, creates and replaces databases. */
interface StoreBackend {

    /** Opens the existing database. If there is none, creates empty tables, and {@link Opened#fresh} is true. */
    Opened open() throws SQLException;

    /** Creates an empty database to be filled, next to the current one if possible. */
    Database createNew() throws SQLException;

    /**
     * Replaces the current database, which must already be closed, with the filled database, and returns the
     * replacement, open for use.
     *
     * @param filled the result of {@link #createNew}
     * @param keep whether the current database is damaged and should be kept for inspection
     */
    Database replaceWith(Database filled, boolean keep) throws SQLException;

    /**
     * Called after each successful transaction, so that the backend can limit how much the next startup has to replay.
     * After a deletion of events, {@link #deleted} is called instead.
     */
    default void written(Database database) throws SQLException {}

    /**
     * Called after old events were deleted. Lets the backend shrink files that are mostly empty.
     *
     * @param left the number of remaining events
     */
    default void deleted(Database database, long events, long left) throws SQLException {}

    /** Closes a database cleanly. */
    void close(Database database);

    /** Releases a database that may be unresponsive, without writing to it. */
    void abandon(Database database);

    /** Returns a description for messages. */
    @Override
    String toString();

    /**
     * An open database.
     *
     * @param fresh whether it was just created
     */
    record Opened(Database database, boolean fresh) {}
}
