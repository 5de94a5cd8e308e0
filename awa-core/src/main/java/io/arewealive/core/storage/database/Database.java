package io.arewealive.core.storage.database;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.eclipse.persistence.internal.helper.DatabaseTable;
import org.eclipse.persistence.jpa.PersistenceProvider;
import org.eclipse.persistence.logging.SessionLog;
import org.eclipse.persistence.sessions.DatabaseLogin;
import org.eclipse.persistence.sessions.SessionCustomizer;

/**
 * An open database, accessed through EclipseLink. Each operation uses a new {@code EntityManager}, so that a failed
 * operation leaves no state behind. Used by one thread at a time.
 */
final class Database {

    /** The number of rows that are read or written at once. */
    static final int PAGE = 1_000;

    private final DataSource source;
    private final EntityManagerFactory factory;
    private final Supplier<Optional<String>> errors;

    /**
     * Opens the database.
     *
     * @param source provides the connections
     * @param prefix the prefix of all table names
     * @param platform EclipseLink's name for the type of database; {@code Auto} to detect it
     * @param firstError returns the first error that the database has logged since it was opened. HSQLDB logs some
     *     errors without throwing an exception
     */
    Database(DataSource source, String prefix, String platform, Supplier<Optional<String>> firstError) {
        this.source = source;
        this.errors = firstError;
        String name = "awa-" + UUID.randomUUID();
        factory = new PersistenceProvider()
                .createContainerEntityManagerFactory(
                        new PersistenceUnit(name, source), settings(name, source, prefix, platform));
    }

    /**
     * Returns the EclipseLink settings. EclipseLink falls back to system properties for settings that are not given.
     * This method sets each such setting explicitly, so that the host application's system properties cannot change it.
     */
    private static Map<String, Object> settings(String name, DataSource source, String prefix, String platform) {
        Map<String, Object> settings = new HashMap<>();
        settings.put("jakarta.persistence.nonJtaDataSource", source);
        settings.put("jakarta.persistence.schema-generation.database.action", "none");
        settings.put("jakarta.persistence.schema-generation.scripts.action", "none");
        settings.put("eclipselink.ddl-generation", "none");
        settings.put("eclipselink.session-name", name);
        settings.put("eclipselink.weaving", "false");
        settings.put("eclipselink.exclude-eclipselink-orm", "true");
        settings.put("eclipselink.target-database", platform);
        settings.put("eclipselink.target-server", "None");
        settings.put("eclipselink.jdbc.batch-writing", "JDBC");
        settings.put("eclipselink.jdbc.batch-writing.size", Integer.toString(PAGE));
        SessionCustomizer customizer = session -> {
            session.getSessionLog().setLevel(SessionLog.OFF);
            if (session.getDatasourceLogin() instanceof DatabaseLogin login) {
                // Disable EclipseLink's retries. The store's writer does its own retries, and can be closed between two
                // attempts.
                login.setQueryRetryAttemptCount(0);
            }
            session.getDescriptors()
                    .values()
                    .forEach(descriptor -> rename(descriptor.getTable(descriptor.getTableName()), prefix));
        };
        settings.put("eclipselink.session.customizer", customizer);
        return settings;
    }

    private static void rename(DatabaseTable table, String prefix) {
        if (!table.getName().startsWith(prefix)) {
            table.setName(prefix + table.getName());
        }
    }

    /** Runs a transaction, which is atomic and is durable when this method returns. */
    void transaction(Consumer<EntityManager> work) {
        use(manager -> {
            manager.getTransaction().begin();
            try {
                work.accept(manager);
                manager.getTransaction().commit();
            } finally {
                if (manager.getTransaction().isActive()) {
                    manager.getTransaction().rollback();
                }
            }
            return true;
        });
        requireNoError();
    }

    /**
     * Throws if the database has logged an error, because data that was reported as committed may then be missing from
     * the disk.
     */
    void requireNoError() {
        errors.get().ifPresent(what -> {
            throw new UncheckedIOException(new IOException(what));
        });
    }

    /** Runs a query. The results are not cached. */
    <T> T read(Function<EntityManager, T> question) {
        return use(question);
    }

    /** Executes plain SQL, for operations that JPA does not support. */
    void sql(SqlWork work) throws SQLException {
        try (Connection connection = source.getConnection()) {
            work.on(connection);
        }
    }

    /** Releases the resources of EclipseLink. The connections belong to the {@code DataSource} and are not closed. */
    void close() {
        factory.close();
    }

    private <T> T use(Function<EntityManager, T> work) {
        EntityManager manager = factory.createEntityManager();
        try {
            return work.apply(manager);
        } finally {
            manager.close();
        }
    }

    /** An operation on a connection. */
    @FunctionalInterface
    interface SqlWork {
        void on(Connection connection) throws SQLException;
    }
}
