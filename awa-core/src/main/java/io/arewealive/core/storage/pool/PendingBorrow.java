package io.arewealive.core.storage.pool;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import javax.sql.DataSource;

/**
 * A cancelable request for a pooled connection. A connection that arrives after {@link #close} is returned to the pool
 * at once.
 */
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

    /** Frees the thread that waits for the pool. Call only for a started HikariCP pool, which logs in on other threads. */
    void interrupt() {
        task.cancel(true);
    }

    /**
     * Cancels the request. If the pool has already provided a connection that the caller has not taken, returns the
     * connection to the pool instead. If the calling thread has been interrupted, the thread that waits for the pool is
     * interrupted too.
     */
    @Override
    public void close() {
        if (result.cancel(false)) {
            task.cancel(Thread.currentThread().isInterrupted());
        } else if (!isTaken && !result.isCompletedExceptionally()) {
            try {
                result.join().close();
            } catch (SQLException e) {
                // Ignored, because the connection was never used.
            }
        }
    }
}
