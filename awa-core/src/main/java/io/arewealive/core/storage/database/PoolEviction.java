package io.arewealive.core.storage.database;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Evicts a connection from its pool. This is needed because several pools hand out a returned connection again without
 * validating it.
 */
public final class PoolEviction {

    private static final String OF_C3P0 = "com.mchange.v2.c3p0.";

    /** The packages of the pools that are known to discard an aborted connection. */
    private static final List<String> DISCARD_ABORTED =
            List.of("com.zaxxer.hikari.", "org.apache.commons.dbcp2.", "org.apache.tomcat.dbcp.", OF_C3P0);

    // The connection classes of Agroal and of Tomcat's JDBC pool. These pools would hand out an aborted connection
    // again, so AWA calls their own eviction methods. The calls use reflection, because the pools are not dependencies
    // of AWA.
    private static final String OF_AGROAL = "io.agroal.pool.wrapper.ConnectionWrapper";
    private static final String OF_TOMCAT = "org.apache.tomcat.jdbc.pool.PooledConnection";

    /** The class that identifies a DBCP2 connection behind a wrapper. */
    private static final String OF_DBCP = "org.apache.commons.dbcp2.DelegatingConnection";

    private PoolEviction() {}

    /** Returns whether {@link #evict} is known to work for a connection. */
    public static boolean isSupported(Connection connection) {
        return DISCARD_ABORTED.stream().anyMatch(connection.getClass().getName()::startsWith)
                || isOfAgroal(connection)
                || inTomcat(connection).isPresent()
                || unwrap(connection, OF_DBCP).isPresent();
    }

    /** Makes the pool discard the connection when the connection is closed. */
    static void evict(Connection connection) {
        try {
            if (isOfAgroal(connection)) {
                Object handler = connection.getClass().getMethod("getHandler").invoke(connection);
                handler.getClass().getMethod("setFlushOnly").invoke(handler);
                return; // Do not abort: before version 3.2, Agroal permanently loses the slot of an aborted connection.
            }
            Optional<Object> pooled = inTomcat(connection);
            if (pooled.isPresent()) {
                pooled.get().getClass().getMethod("setDiscarded", boolean.class).invoke(pooled.get(), true);
            }
            // Abort the driver's connection behind c3p0's proxy, because c3p0 permanently loses the slot of an aborted
            // proxy.
            boolean isOfC3p0 = connection.getClass().getName().startsWith(OF_C3P0);
            (isOfC3p0 ? connection.unwrap(Connection.class) : connection).abort(Runnable::run);
            // Provoke a failure, because some pools notice a dead connection only when a call fails.
            connection.createStatement().close();
        } catch (SQLException | ReflectiveOperationException | RuntimeException | AbstractMethodError e) {
            // createStatement() is expected to fail. If an earlier call failed instead, the pool's own validation has
            // to detect the broken connection.
        }
    }

    /** Recent versions of Tomcat's pool unwrap only to their proxy, whose last interceptor has the pooled connection. */
    private static Optional<Object> inTomcat(Connection connection) {
        return unwrap(connection, OF_TOMCAT)
                .or(() -> unwrap(connection, "javax.sql.PooledConnection")
                        .filter(proxy -> Proxy.isProxyClass(proxy.getClass()))
                        .flatMap(proxy -> behindInterceptors(Proxy.getInvocationHandler(proxy))));
    }

    private static Optional<Object> behindInterceptors(Object interceptor) {
        try {
            Object next = interceptor.getClass().getMethod("getNext").invoke(interceptor);
            return next != null
                    ? behindInterceptors(next)
                    : Optional.ofNullable(interceptor
                                    .getClass()
                                    .getMethod("getConnection")
                                    .invoke(interceptor))
                            .filter(pooled -> pooled.getClass().getName().equals(OF_TOMCAT));
        } catch (ReflectiveOperationException e) {
            return Optional.empty(); // the proxy belongs to another library
        }
    }

    private static boolean isOfAgroal(Connection connection) {
        return connection.getClass().getName().equals(OF_AGROAL);
    }

    private static Optional<Object> unwrap(Connection connection, String className) {
        for (Class<?> known : List.of(connection.getClass(), PoolEviction.class)) {
            try {
                Class<?> type = Class.forName(className, false, known.getClassLoader());
                return Optional.<Object>ofNullable(connection.unwrap(type)).filter(type::isInstance);
            } catch (ClassNotFoundException | LinkageError e) {
                // try the next class loader
            } catch (SQLException | RuntimeException e) {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }
}
