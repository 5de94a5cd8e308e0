package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.pool.Connections;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** An unpooled connection that stays open until a task fails. Used by one thread at a time. */
final class KeptConnection implements Connections {
    private final Opener opener;
    private @Nullable LimitedConnection open;

    interface Opener {
        Connection open() throws SQLException;
    }

    KeptConnection(Opener opener) {
        this.opener = opener;
    }

    boolean isOpen() {
        return open != null;
    }

    @Override
    public <T> T use(Connections.Work<T> work) throws SQLException {
        LimitedConnection connection = open;
        if (connection == null) {
            connection = new LimitedConnection(opener.open());
            open = connection;
        }
        boolean succeeded = false;
        try {
            T result = work.with(connection);
            succeeded = true;
            return result;
        } finally {
            if (!succeeded) {
                close();
            }
        }
    }

    void close() {
        LimitedConnection connection = open;
        open = null;
        if (connection != null) {
            connection.discard();
        }
    }
}
