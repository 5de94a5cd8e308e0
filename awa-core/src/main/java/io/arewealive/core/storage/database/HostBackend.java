package io.arewealive.core.storage.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Stores the tables in the host application's database. AWA never shuts that database down. */
final class HostBackend implements StoreBackend {

    private static final String NO_RIGHT_IN_H2 = "90096";

    private final StorePlace.Host place;
    private final TableSlots slots;
    private Schema schema;

    HostBackend(StorePlace.Host place) {
        this.place = place;
        this.slots = new TableSlots(place);
        this.schema = new Schema(place.prefix(), "CREATE TABLE", SqlDialect.STANDARD);
    }

    @Override
    public Opened open() throws SQLException {
        boolean fresh = withTables(connection -> {
            boolean isMissing = !schema.isPresent(connection);
            if (isMissing) {
                schema.create(connection);
            }
            return isMissing;
        });
        return new Opened(database(), fresh);
    }

    /**
     * Drops and recreates this node's tables. New tables cannot be created next to the current tables, because each
     * node has only one set of tables in the host's database.
     */
    @Override
    public Database createNew() throws SQLException {
        withTables(connection -> {
            schema.drop(connection);
            schema.create(connection);
            return true;
        });
        return database();
    }

    private interface Work {
        boolean with(Connection connection) throws SQLException;
    }

    /**
     * Claims a set of tables for this node and then runs a task. Every call claims the tables again, because another
     * node may have taken over the set that this node used before.
     */
    private boolean withTables(Work work) throws SQLException {
        try (Connection connection = connect()) {
            schema = new Schema(slots.claim(connection), "CREATE TABLE", SqlDialect.of(connection));
            return work.with(connection);
        } catch (SQLException e) {
            if (Schema.isOfClass(e, Schema.SYNTAX_OR_NAME) || Schema.isOfClass(e, NO_RIGHT_IN_H2)) {
                throw new UnfitDatabaseException(
                        "cannot create " + this + " (" + e.getMessage() + "); AWA needs H2, HSQLDB, MariaDB, MySQL or"
                                + " PostgreSQL and a user who may create tables; or set awa.store=none",
                        e);
            }
            throw e;
        } catch (RuntimeException e) {
            throw new UnfitDatabaseException(WrappedDataSource.advice(e).orElseThrow(() -> e), e);
        }
    }

    private Connection connect() {
        try {
            return place.source().getConnection();
        } catch (SQLException e) {
            throw new UnfitDatabaseException(
                    "the application's database cannot be reached: " + e.getMessage() + "; AWA retries automatically",
                    e);
        }
    }

    @Override
    public Database replaceWith(Database filled, boolean keep) {
        return filled;
    }

    @Override
    public void written(Database database) throws SQLException {
        slots.renew();
    }

    @Override
    public void close(Database database) {
        database.close();
    }

    @Override
    public void abandon(Database database) {
        database.close();
    }

    @Override
    public String toString() {
        return "the tables " + schema.prefix() + "* in the application's database";
    }

    private Database database() {
        return new Database(
                ExactTimes.over(place.source(), schema.dialect()), schema.prefix(), "Auto", Optional::empty);
    }
}
