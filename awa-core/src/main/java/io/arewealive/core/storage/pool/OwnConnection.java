package io.arewealive.core.storage.pool;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.LoginLimits;
import io.arewealive.core.storage.database.LimitedConnection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One connection outside of the application's pool. The thread {@code awa-connection} opens and renews it, so that no request waits for a
 * slow login, and ends together with it when it is no longer demanded. Thread-safe.
 */
final class OwnConnection implements AutoCloseable {
    private static final long MAX_WAIT_NANOS = LoginLimits.RESPONSE_TIMEOUT.toNanos();
    private static final long TEST_AFTER_NANOS = Duration.ofMillis(500).toNanos();
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(200);
    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);
    private static final int REFUSALS_PER_LIFETIME = 3;
    private static final long MIN_RENEWAL_NANOS = Duration.ofSeconds(2).toNanos();

    /** The class of SQL states for a wrong user or password. */
    private static final String INVALID_AUTHORIZATION = "28";

    /** The SQL states of a server that is down or starting, unlike one that refuses a login. */
    private static final Set<String> UNREACHABLE = Set.of("08000", "08001", "08006", "08S01", "57P03");

    private final Threads threads;
    private final Logins logins;
    private final BooleanSupplier poolNeedsToGrow;
    private final Duration lifetime;

    // guarded by this
    private Optional<Thread> thread = Optional.empty();
    private Optional<LimitedConnection> current = Optional.empty();
    private Optional<SQLException> failure = Optional.empty();
    private boolean isTaken;
    private boolean isOpening;
    private boolean isDemanded;
    private boolean isClosed;
    private boolean hasConnected;
    private long attemptNanos;

    /** When the connection was last taken or released, or its opening began. */
    private long changedNanos;

    interface Opener {
        LimitedConnection open() throws SQLException;
    }

    OwnConnection(Threads threads, Opener opener, BooleanSupplier poolNeedsToGrow, Duration lifetime) {
        this.threads = threads;
        this.logins = new Logins(threads, opener);
        this.poolNeedsToGrow = poolNeedsToGrow;
        this.lifetime = lifetime;
    }

    /** Has the connection opened, or renewed once more. An early renewal shows whether it keeps the pool from growing. */
    synchronized void demand() {
        isDemanded = true;
        if (current.isPresent()
                && threads.nowNanos() - attemptNanos > MIN_RENEWAL_NANOS
                && poolNeedsToGrow.getAsBoolean()) {
            isOpening = true;
            notifyAll();
        }
        if (thread.filter(Thread::isAlive).isEmpty() && !isClosed) {
            var started = threads.single("awa-connection-" + threads.node(), this::keepOpen);
            try {
                started.start();
            } catch (OutOfMemoryError e) {
                return; // the process can start no further thread, so the caller borrows
            }
            thread = Optional.of(started);
            isOpening = true;
            changedNanos = threads.nowNanos();
        }
    }

    /**
     * Returns the connection, which the caller must {@link #release}. One that has been idle is tested first.
     *
     * @param waits whether to wait a limited time while it is being opened or used
     */
    Optional<LimitedConnection> take(boolean waits) throws InterruptedException {
        for (int attempt = 0; attempt < 2; attempt++) {
            LimitedConnection taken;
            boolean wasIdle;
            synchronized (this) {
                awaitUntil(
                        () -> !waits || (current.isPresent() ? !isTaken : !isOpening), changedNanos + MAX_WAIT_NANOS);
                if (current.isEmpty() || isTaken) {
                    break;
                }
                taken = current.get();
                wasIdle = threads.nowNanos() - changedNanos > TEST_AFTER_NANOS;
                isTaken = true;
                changedNanos = threads.nowNanos();
            }
            if (!wasIdle || taken.isValid()) {
                return Optional.of(taken);
            }
            release(taken, false);
        }
        return Optional.empty();
    }

    /** Any failure replaces the connection: after a failover, it may lead to a server that only answers reads. */
    void release(LimitedConnection taken, boolean succeeded) {
        synchronized (this) {
            if (current.equals(Optional.of(taken))) {
                isTaken = false;
                changedNanos = threads.nowNanos();
                notifyAll();
                if (succeeded) {
                    return;
                }
                current = Optional.empty();
                isOpening = true;
            }
        }
        taken.close();
    }

    /** Returns why there is no connection. */
    synchronized Optional<SQLException> failure() {
        return failure.filter(any -> current.isEmpty());
    }

    /** Returns why the database counts as down: it cannot be reached, or a lost connection is not replaced yet. */
    synchronized Optional<SQLException> outage() {
        if (hasConnected && isOpening && current.isEmpty() && failure.isEmpty()) {
            return Optional.of(Logins.unanswered());
        }
        return failure().filter(OwnConnection::isUnreachable);
    }

    private static boolean isUnreachable(SQLException e) {
        return UNREACHABLE.contains(String.valueOf(e.getSQLState()));
    }

    private void keepOpen() {
        boolean continues = true;
        while (continues) {
            continues = awaitRenewal(open());
        }
    }

    /** Returns the time until the next attempt. */
    private Duration open() {
        try {
            opened(Optional.of(logins.open()), Optional.empty()).ifPresent(LimitedConnection::discard);
            return lifetime;
        } catch (SQLException cause) {
            if (isUnreachable(cause)) {
                return keepFormer(cause, RECONNECT_PAUSE);
            }
            Duration pause = lifetime.dividedBy(REFUSALS_PER_LIFETIME);
            if (String.valueOf(cause.getSQLState()).startsWith(INVALID_AUTHORIZATION)
                    || !poolNeedsToGrow.getAsBoolean()) {
                return keepFormer(cause, pause);
            }
            // The server has no connection to spare, and the application needs this one.
            opened(Optional.empty(), Optional.of(cause)).ifPresent(LimitedConnection::discard);
            return pause;
        }
    }

    private synchronized Duration keepFormer(SQLException cause, Duration pause) {
        attemptNanos = threads.nowNanos();
        failure = Optional.of(cause);
        isOpening = false;
        notifyAll();
        return current.isPresent() ? lifetime : pause;
    }

    /** Returns the connection to close. */
    private synchronized Optional<LimitedConnection> opened(
            Optional<LimitedConnection> next, Optional<SQLException> cause) {
        failure = cause;
        hasConnected |= next.isPresent();
        attemptNanos = threads.nowNanos();
        isOpening = false;
        return isClosed ? next : replace(next);
    }

    private boolean awaitRenewal(Duration pause) {
        Optional<LimitedConnection> unneeded;
        synchronized (this) {
            try {
                awaitUntil(() -> isOpening, threads.nowNanos() + pause.toNanos());
                isOpening = !isClosed && (isOpening || isDemanded);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                isOpening = false;
            }
            isDemanded = false;
            if (isOpening) {
                changedNanos = current.isPresent() ? changedNanos : threads.nowNanos();
                return true;
            }
            thread = Optional.empty();
            unneeded = replace(Optional.empty());
        }
        unneeded.ifPresent(LimitedConnection::discard);
        return false;
    }

    /** Returns the former connection, unless it is in use and will be closed by its release. */
    private synchronized Optional<LimitedConnection> replace(Optional<LimitedConnection> next) {
        Optional<LimitedConnection> former = current.filter(any -> !isTaken);
        current = next;
        isTaken = false;
        changedNanos = threads.nowNanos();
        notifyAll();
        return former;
    }

    private synchronized void awaitUntil(BooleanSupplier condition, long deadlineNanos) throws InterruptedException {
        while (!isClosed && !condition.getAsBoolean() && deadlineNanos - threads.nowNanos() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - threads.nowNanos());
        }
    }

    /** Does not interrupt a login, because that could close the files of an embedded database. */
    @Override
    public void close() {
        Optional<Thread> ending;
        Optional<LimitedConnection> former;
        synchronized (this) {
            isClosed = true;
            ending = thread;
            former = replace(Optional.empty());
        }
        former.ifPresent(LimitedConnection::discard);
        ending.ifPresent(each -> Threads.join(each, CLOSE_TIMEOUT));
    }
}
