package io.arewealive.core.storage.pool;

import io.arewealive.core.base.thread.ElasticExecutor;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.LoginLimits;
import io.arewealive.core.storage.database.LimitedConnection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Calls JDBC drivers and pools on the {@code awa-jdbc} threads, so that the caller's wait is limited even if a call
 * hangs. Thread-safe.
 *
 * <p>These threads are not interrupted while they use a connection, because an interrupt could close the files of an
 * embedded database.
 */
final class RequestThreads implements AutoCloseable {
    static final String CONNECTION_FAILURE = "08006";
    private static final String CANCELLED = "57014";
    private static final int MAX_THREADS = 16;
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);

    /** The timeout is counted in steps of this length, so that a pause of this process does not count toward it. */
    private static final Duration STEP = Duration.ofMillis(100);

    private final ElasticExecutor executor;

    RequestThreads(Threads threads) {
        this.executor = new ElasticExecutor(threads.factory("awa-jdbc-" + threads.node()), MAX_THREADS, 0);
    }

    /**
     * Runs a task, and abandons it if one of its requests gets no response in time.
     *
     * @param release releases the connection when the task finishes, even if the task was abandoned; its argument is
     *     true if the task succeeded
     */
    <T> T run(LimitedConnection connection, Connections.Work<T> work, Consumer<Boolean> release) throws SQLException {
        Future<T> result;
        try {
            result = submit(() -> {
                boolean succeeded = false;
                try {
                    T value = work.with(connection);
                    succeeded = true;
                    return value;
                } finally {
                    release.accept(succeeded);
                }
            });
        } catch (SQLException e) {
            release.accept(true);
            throw e;
        }
        try {
            return awaitProgress(connection, result);
        } catch (SQLException e) {
            throw explained(e);
        } finally {
            if (!result.isDone()) {
                connection.abandon();
            }
        }
    }

    /**
     * Adds the likely cause to the error for a canceled statement. PostgreSQL reports a statement timeout as a
     * cancellation by the user.
     */
    private static SQLException explained(SQLException e) {
        return CANCELLED.equals(e.getSQLState())
                ? new SQLException(
                        "a statement was cancelled, as happens when another session holds a lock on its table for too long: "
                                + e.getMessage(),
                        CANCELLED,
                        e.getErrorCode(),
                        e)
                : e;
    }

    private static <T> T awaitProgress(LimitedConnection connection, Future<T> result) throws SQLException {
        long limit = LoginLimits.RESPONSE_TIMEOUT.dividedBy(STEP);
        int progress = connection.progress();
        for (long silent = 0; silent < limit; silent++) {
            Optional<T> value = await(result, STEP);
            if (value.isPresent()) {
                return value.get();
            }
            if (connection.progress() != progress) {
                progress = connection.progress();
                silent = 0;
            }
        }
        throw new SQLTimeoutException(
                "the database has not answered for " + LoginLimits.RESPONSE_TIMEOUT.toSeconds() + " s",
                CONNECTION_FAILURE);
    }

    <T> Future<T> submit(Callable<T> call) throws SQLException {
        try {
            return executor.submit(call);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            throw new SQLException(
                    "earlier requests still wait for the database, or no thread can be started", CONNECTION_FAILURE, e);
        }
    }

    /** Waits for a result and returns it, or throws the task's exception. Returns empty after the timeout. */
    static <T> Optional<T> await(Future<T> result, Duration timeout) throws SQLException {
        try {
            return Optional.of(result.get(timeout.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for the database", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SQLException failure) {
                throw failure;
            }
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new SQLException(String.valueOf(e.getCause()), e);
        }
    }

    @Override
    public void close() {
        executor.shutdown();
        try {
            boolean unused = executor.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
