package io.arewealive.core.storage.pool;

import io.arewealive.core.storage.database.LimitedConnection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Provides a connection for a few statements. */
public interface Connections {

    /** A task that uses a connection, and leaves no transaction open unless it fails. */
    interface Work<T> {
        T with(LimitedConnection connection) throws SQLException;
    }

    /** Runs a task, which is the only user of its connection. */
    <T> T use(Work<T> work) throws SQLException;

    /** Borrows a connection for each task, and returns it as it was. */
    static Connections borrowedFrom(DataSource source) {
        return new Connections() {
            @Override
            public <T> T use(Work<T> work) throws SQLException {
                try (var borrowed = new LimitedConnection(source.getConnection())) {
                    return work.with(borrowed);
                }
            }
        };
    }
}
