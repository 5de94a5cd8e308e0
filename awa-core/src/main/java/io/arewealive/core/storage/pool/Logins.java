package io.arewealive.core.storage.pool;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.internal.show.FailureText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Opens connections with a login timeout. A driver may otherwise wait forever for a hung server, even after a failover
 * to another server. Used by one thread at a time.
 */
final class Logins {

    /** The SQL state for an unreachable server. */
    private static final String NO_CONNECTION = "08001";

    /**
     * The base login timeout. It doubles with each login that is still pending, so that a slow login eventually
     * succeeds.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int MAX_PENDING = 8;

    private final Threads threads;
    private final OwnConnection.Opener opener;
    private final AtomicInteger pending = new AtomicInteger();

    Logins(Threads threads, OwnConnection.Opener opener) {
        this.threads = threads;
        this.opener = opener;
    }

    LimitedConnection open() throws SQLException {
        if (pending.get() >= MAX_PENDING) {
            throw unanswered();
        }
        long timeoutNanos = TIMEOUT.toNanos() << pending.get();
        var result = new CompletableFuture<LimitedConnection>();
        try {
            threads.single("awa-login-" + threads.node(), () -> logIn(result)).start();
            result.get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw cause instanceof SQLException sql ? sql : new SQLException(FailureText.of(cause), cause);
        } catch (OutOfMemoryError e) {
            throw new SQLException("no thread can be started for a login", e);
        } catch (TimeoutException e) {
            // If the login succeeds later, its thread closes the connection.
        }
        result.cancel(false);
        if (result.isCompletedExceptionally()) {
            throw unanswered();
        }
        return result.join();
    }

    private void logIn(CompletableFuture<LimitedConnection> result) {
        pending.incrementAndGet();
        try {
            LimitedConnection connection = opener.open();
            if (!result.complete(connection)) {
                connection.discard();
            }
        } catch (SQLException | RuntimeException | LinkageError e) {
            result.completeExceptionally(e);
        } finally {
            pending.decrementAndGet();
        }
    }

    static SQLException unanswered() {
        return new SQLException("the database does not respond to login attempts", NO_CONNECTION);
    }
}
