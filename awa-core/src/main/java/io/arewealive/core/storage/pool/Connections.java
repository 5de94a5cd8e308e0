package io.arewealive.core.storage.pool;

import io.arewealive.core.storage.database.LimitedConnection;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Provides a connection for a few statements. */
public interface Connections {

    /** A task that uses a connection. A task that succeeds must not leave a transaction open. */
    interface Work<T> {
        T with(LimitedConnection connection) throws SQLException;
    }

    /** Runs a task with exclusive use of a connection. */
    <T> T use(Work<T> work) throws SQLException;

    /**
     * Returns an instance that borrows a connection for each task, and afterwards returns the connection with its
     * original settings.
     */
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
