package io.arewealive.core.storage.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Temporarily shortens {@code wait_timeout}, after which MySQL and MariaDB close an idle session and roll back its
 * transaction. These databases have no setting that lasts for only one transaction.
 */
final class WaitTimeout {
    private final Connection connection;
    private OptionalLong originalSeconds = OptionalLong.empty();

    WaitTimeout(Connection connection) {
        this.connection = connection;
    }

    /** Sets the timeout until {@link #restore} is called, unless the session's timeout is already short enough. */
    void shorten(Duration limit) throws SQLException {
        long seconds = read();
        if (seconds > limit.toSeconds()) {
            originalSeconds = OptionalLong.of(seconds);
            write(limit.toSeconds());
        }
    }

    /** Restores the session's timeout. Sends no request if the timeout has not been shortened. */
    void restore() throws SQLException {
        if (originalSeconds.isPresent()) {
            write(originalSeconds.getAsLong());
            originalSeconds = OptionalLong.empty();
        }
    }

    private long read() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT @@session.wait_timeout")) {
            row.next();
            return row.getLong(1);
        }
    }

    private void write(long seconds) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION wait_timeout = " + seconds);
        }
    }
}
