package io.arewealive.core.storage.pool;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import javax.sql.DataSource;

/** A place in the queue of a pool, which the caller can leave. A connection that arrives after {@link #close} is returned at once. */
final class PendingBorrow implements AutoCloseable {
    private final CompletableFuture<Connection> result = new CompletableFuture<>();
    private final Future<?> task;
    private boolean isTaken;

    PendingBorrow(DataSource source, RequestThreads threads) throws SQLException {
        task = threads.submit(() -> {
            try {
                Connection connection = source.getConnection();
                if (!result.complete(connection)) {
                    connection.close();
                }
            } catch (SQLException | RuntimeException | Error e) {
                result.completeExceptionally(e);
            }
            return true;
        });
    }

    /** Returns the connection, which the caller must close; empty if the pool has not provided one in time. */
    Optional<Connection> await(Duration timeout) throws SQLException {
        Optional<Connection> connection = RequestThreads.await(result, timeout);
        isTaken = connection.isPresent();
        return connection;
    }

    /** Passes an interruption of the caller on to the wait for the pool. */
    @Override
    public void close() {
        if (result.cancel(false)) {
            task.cancel(Thread.currentThread().isInterrupted());
        } else if (!isTaken && !result.isCompletedExceptionally()) {
            try {
                result.join().close();
            } catch (SQLException e) {
                // it was not used
            }
        }
    }
}
