package io.arewealive.core.storage.database;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.sql.Timestamp;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges timestamps with the JDBC driver in UTC. EclipseLink passes them as a {@link Timestamp}, which some drivers
 * convert to and from local time. In a time zone with daylight saving time, that would make one hour each fall
 * ambiguous.
 */
final class ExactTimes {

    private final SqlDialect dialect;

    private ExactTimes(SqlDialect dialect) {
        this.dialect = dialect;
    }

    /** Wraps a {@code DataSource} so that times are exchanged in UTC. */
    static DataSource over(DataSource source, SqlDialect dialect) {
        var times = new ExactTimes(dialect);
        return proxy(DataSource.class, (proxy, method, arguments) -> {
            Object result = invoke(source, method, arguments);
            return result instanceof Connection connection ? times.over(connection) : result;
        });
    }

    private Connection over(Connection connection) {
        return proxy(Connection.class, (proxy, method, arguments) -> {
            Object result = invoke(connection, method, arguments);
            if (result instanceof PreparedStatement statement) {
                return over(PreparedStatement.class, statement);
            }
            return result instanceof Statement statement ? over(Statement.class, statement) : result;
        });
    }

    private <S extends Statement> S over(Class<S> type, S statement) {
        return proxy(type, (proxy, method, arguments) -> {
            if (method.getName().equals("setTimestamp") && arguments[1] instanceof Timestamp time) {
                dialect.setTime((PreparedStatement) statement, (int) arguments[0], time);
                return null;
            }
            Object result = invoke(statement, method, arguments);
            return result instanceof ResultSet rows && dialect == SqlDialect.MYSQL ? over(rows) : result;
        });
    }

    private static ResultSet over(ResultSet rows) {
        return proxy(
                ResultSet.class,
                (proxy, method, arguments) -> method.getName().equals("getTimestamp")
                        ? rows.getTimestamp((int) arguments[0], SqlDialect.utc())
                        : invoke(rows, method, arguments));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(ExactTimes.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object invoke(Object target, Method method, Object @Nullable [] arguments)
            throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() == null ? e : e.getCause();
        }
    }
}
