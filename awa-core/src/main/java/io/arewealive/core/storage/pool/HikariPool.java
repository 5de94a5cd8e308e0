package io.arewealive.core.storage.pool;

import io.arewealive.core.storage.database.LimitedConnection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;

/**
 * A running HikariCP pool. AWA does not depend on HikariCP, so it calls the pool's public methods by reflection.
 *
 * @param type the class {@code HikariDataSource}
 * @param config the {@code HikariDataSource} instance
 * @param pool the instance's {@code HikariPoolMXBean}
 */
record HikariPool(Class<?> type, Object config, Object pool) {
    private static final int SUSPENDED = 1;

    record Credentials(Optional<String> user, Optional<String> password) {
        @Override
        public String toString() {
            return user.orElse("");
        }
    }

    /** Returns the class {@code HikariDataSource}; empty if it is not on the application's class path. */
    static Optional<Class<?>> typeFor(DataSource source) {
        for (Class<?> known : List.of(source.getClass(), HikariPool.class)) {
            try {
                return Optional.of(Class.forName("com.zaxxer.hikari.HikariDataSource", false, known.getClassLoader()));
            } catch (ClassNotFoundException | LinkageError e) {
                // try the next class loader
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the HikariCP pool behind a data source, which may be a wrapper; empty if there is no such pool or the
     * pool is not running.
     */
    static Optional<HikariPool> behind(DataSource source, Class<?> type) {
        try {
            if (!source.isWrapperFor(type)) {
                return Optional.empty();
            }
            Object config = source.unwrap(type);
            return get(type, config, "isClosed").equals(Optional.of(false))
                    ? get(type, config, "getHikariPoolMXBean").map(pool -> new HikariPool(type, config, pool))
                    : Optional.empty();
        } catch (SQLException | RuntimeException e) {
            return Optional.empty(); // a wrapper that does not expose its pool
        }
    }

    /**
     * Returns true if the data source has a HikariCP pool that has not started, and so has never obtained a connection.
     */
    static boolean isUnstarted(DataSource source, Class<?> type) {
        try {
            return source.isWrapperFor(type)
                    && get(type, source.unwrap(type), "getHikariPoolMXBean").isEmpty();
        } catch (SQLException | RuntimeException e) {
            return false; // a wrapper that does not expose its pool
        }
    }

    String name() {
        return text("getPoolName").orElse("");
    }

    boolean hasIdleConnection() {
        return count("getIdleConnections") > 0;
    }

    boolean isExhausted() {
        return count("getActiveConnections") >= maxSize();
    }

    /** Returns true if a thread is waiting for a connection while the pool is below its maximum size. */
    boolean needsToGrow() {
        return count("getThreadsAwaitingConnection") > 0 && count("getTotalConnections") < maxSize();
    }

    private int maxSize() {
        return (int) get(type, config, "getMaximumPoolSize").orElse(Integer.MAX_VALUE);
    }

    /**
     * Returns true if {@link #needsToGrow} is true, or if the pool is below its minimum size. The second case applies
     * even if no thread is waiting yet.
     */
    boolean lacksConnections() {
        return needsToGrow()
                || count("getTotalConnections")
                        < Math.min(maxSize(), (int)
                                get(type, config, "getMinimumIdle").orElse(0));
    }

    boolean allowsSuspension() {
        return get(type, config, "isAllowPoolSuspension").equals(Optional.of(true));
    }

    boolean isSuspended() {
        try {
            return pool.getClass().getField("poolState").getInt(pool) == SUSPENDED;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }

    /** Returns the credentials that the pool would use now. */
    Credentials credentials() {
        Optional<Object> provided = providedCredentials();
        Function<String, Optional<String>> login = getter -> provided.isPresent()
                ? get(provided.get().getClass(), provided.get(), getter).map(String::valueOf)
                : text(getter);
        return new Credentials(login.apply("getUsername"), login.apply("getPassword"));
    }

    /** Opens a connection outside the pool, using the pool's underlying data source. */
    Connection connect(Credentials credentials) throws SQLException {
        var driver = (DataSource) get(pool.getClass(), pool, "getUnwrappedDataSource")
                .orElseThrow(() -> new SQLException("this version of HikariCP does not expose its driver"));
        return credentials.user().isEmpty()
                ? driver.getConnection()
                : driver.getConnection(
                        credentials.user().get(), credentials.password().orElse(null));
    }

    /**
     * Applies the pool's read-only flag, catalog, schema and init SQL to a connection, as the pool does for its own
     * connections.
     */
    void initialize(LimitedConnection connection) throws SQLException {
        connection.setAutoCommit(true);
        if (get(type, config, "isReadOnly").equals(Optional.of(true))) {
            connection.jdbc().setReadOnly(true);
        }
        Optional<String> catalog = text("getCatalog");
        if (catalog.isPresent()) {
            connection.jdbc().setCatalog(catalog.get());
        }
        Optional<String> schema = text("getSchema");
        if (schema.isPresent()) {
            connection.jdbc().setSchema(schema.get());
        }
        Optional<String> sql = text("getConnectionInitSql");
        if (sql.isPresent()) {
            try (Statement statement = connection.jdbc().createStatement()) {
                statement.execute(sql.get());
            }
        }
    }

    /**
     * Returns the current credentials object; empty if the caller should use {@code getUsername} and
     * {@code getPassword} instead. Depending on the HikariCP version, short-lived passwords come from a credentials
     * provider, or from a subclass that overrides {@code getCredentials} or {@code getPassword}.
     */
    private Optional<Object> providedCredentials() {
        boolean overridesPassword = method(config.getClass(), "getPassword")
                .filter(getter -> !getter.getDeclaringClass().isAssignableFrom(type))
                .isPresent();
        return method(type, "getCredentialsProvider")
                .flatMap(getter -> call(getter, config)
                        .flatMap(provider -> get(getter.getReturnType(), provider, "getCredentials")))
                .or(() -> overridesPassword ? Optional.empty() : get(type, config, "getCredentials"));
    }

    private Optional<String> text(String getter) {
        return get(type, config, getter).map(String::valueOf);
    }

    private int count(String getter) {
        return (int) get(pool.getClass(), pool, getter).orElse(0);
    }

    /**
     * Calls a getter and returns its result; empty if the result is null or this HikariCP version has no such method.
     */
    private static Optional<Object> get(Class<?> type, Object target, String getter) {
        return method(type, getter).flatMap(method -> call(method, target));
    }

    private static Optional<Method> method(Class<?> type, String name) {
        try {
            return Optional.of(type.getMethod(name));
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }

    private static Optional<Object> call(Method getter, Object target) {
        try {
            return Optional.ofNullable(getter.invoke(target));
        } catch (IllegalAccessException e) {
            return Optional.empty();
        } catch (InvocationTargetException e) {
            throw new IllegalStateException(getter.getName() + " of the pool has failed: " + e.getCause(), e);
        }
    }
}
