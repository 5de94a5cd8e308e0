package io.arewealive.core.storage.pool;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.LoginLimits;
import io.arewealive.core.storage.database.LimitedConnection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * One connection outside of the application's pool. The thread {@code awa-connection} opens and renews it, so that no request waits for a
 * slow login, and ends together with it when it is no longer demanded. Thread-safe.
 *
 * <p>A renewal opens the new connection beside the former one, and so shows whether the database has one to spare. If not, this may be the
 * connection that an application needs, and it is closed as soon as requests can do without it. Until a renewal succeeds again, it is kept only
 * while the pool has none to lend.
 */
final class OwnConnection implements AutoCloseable {
    private static final long MAX_WAIT_NANOS = LoginLimits.RESPONSE_TIMEOUT.toNanos();
    private static final long TEST_AFTER_NANOS = Duration.ofMillis(500).toNanos();
    private static final Duration MIN_RECONNECT_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_RECONNECT_PAUSE = Duration.ofSeconds(2);

    /** The pause between two attempts to reconnect is the duration of the outage divided by this. */
    private static final int OUTAGE_PER_PAUSE = 20;

    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);
    private static final int REFUSALS_PER_LIFETIME = 3;
    private static final long MIN_RENEWAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final Threads threads;
    private final Logins logins;
    private final HikariPool pool;
    private final BooleanSupplier hasLeases;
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
    private boolean hasGivenWay;
    private long attemptNanos;

    /** The refusal that has shown that the database has no connection to spare. */
    private Optional<SQLException> limit = Optional.empty();

    /** When the connection was last taken or released, or its opening began. */
    private long changedNanos;

    private OptionalLong outageSinceNanos = OptionalLong.empty();

    interface Opener {
        LimitedConnection open() throws SQLException;
    }

    /** @param hasLeases whether work would be lost without the database */
    OwnConnection(Threads threads, Opener opener, HikariPool pool, BooleanSupplier hasLeases, Duration lifetime) {
        this.threads = threads;
        this.logins = new Logins(threads, opener);
        this.pool = pool;
        this.hasLeases = hasLeases;
        this.lifetime = lifetime;
    }

    /** Has the connection opened, or renewed once more. */
    synchronized void demand() {
        isDemanded = true;
        if ((limit.isPresent() || pool.needsToGrow()) && mayGiveWay()) {
            renewEarly();
        }
        if (thread.filter(Thread::isAlive).isEmpty() && !isClosed) {
            var started = threads.single("awa-connection-" + threads.node(), this::keepOpen);
            try {
                started.start();
            } catch (OutOfMemoryError e) {
                return; // the process can start no further thread, so the caller borrows
            }
            thread = Optional.of(started);
            beginOpening();
        }
    }

    /** Like {@link #demand}, but also takes back a connection that was given up, because the pool has none to lend. */
    synchronized void demandUrgently() {
        demand();
        if (limit.isPresent() && current.isEmpty() && !isOpening && !mayGiveWay() && (hasGivenWay || mayAttempt())) {
            beginOpening();
        }
    }

    /** Finds out whether the database has a connection to spare. */
    synchronized void renewEarly() {
        if (current.isPresent() && mayAttempt()) {
            beginOpening();
        }
    }

    private synchronized boolean mayAttempt() {
        return threads.nowNanos() - attemptNanos > MIN_RENEWAL_NANOS;
    }

    private synchronized void beginOpening() {
        isOpening = true;
        changedNanos = current.isPresent() ? changedNanos : threads.nowNanos();
        notifyAll();
    }

    /** Without a lease at stake, an application that waits for its pool to grow comes first even if requests then have to wait. */
    private boolean mayGiveWay() {
        return pool.hasIdleConnection() || (pool.needsToGrow() && !hasLeases.getAsBoolean());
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
            if (succeeded && current.equals(Optional.of(taken))) {
                isTaken = false;
                changedNanos = threads.nowNanos();
                notifyAll();
                return;
            }
        }
        retire(taken);
        taken.close();
    }

    /** Replaces a connection without waiting for its {@link #release}. */
    synchronized void retire(LimitedConnection taken) {
        if (current.equals(Optional.of(taken))) {
            current = Optional.empty();
            isTaken = false;
            beginOpening();
        }
    }

    /** Returns the refusal that has shown that the database is at its limit of connections. */
    synchronized Optional<SQLException> limit() {
        return limit;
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
        return failure().filter(cause -> LoginFailure.of(cause) == LoginFailure.UNREACHABLE);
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
            opened(logins.open()).ifPresent(LimitedConnection::discard);
            return limit().isPresent() && pool.hasIdleConnection() ? Duration.ZERO : lifetime;
        } catch (SQLException cause) {
            LoginFailure kind = LoginFailure.of(cause);
            boolean isAtLimit = kind == LoginFailure.LIMIT || (kind == LoginFailure.OTHER && pool.needsToGrow());
            if (isAtLimit) {
                refusedAtLimit(cause).ifPresent(LimitedConnection::discard);
                return lifetime;
            }
            return failed(cause, kind == LoginFailure.UNREACHABLE);
        }
    }

    /** Keeps the former connection, and returns the time until the next attempt. */
    private synchronized Duration failed(SQLException cause, boolean isOutage) {
        OptionalLong since = outageSinceNanos;
        endAttempt(Optional.of(cause));
        limit = Optional.empty();
        if (current.isPresent()) {
            return lifetime;
        }
        if (!isOutage) {
            return lifetime.dividedBy(REFUSALS_PER_LIFETIME);
        }
        outageSinceNanos = OptionalLong.of(since.orElse(attemptNanos));
        long pauseNanos = (attemptNanos - outageSinceNanos.getAsLong()) / OUTAGE_PER_PAUSE;
        return Duration.ofNanos(
                Math.max(MIN_RECONNECT_PAUSE.toNanos(), Math.min(pauseNanos, MAX_RECONNECT_PAUSE.toNanos())));
    }

    /** Returns the connection to close. */
    private synchronized Optional<LimitedConnection> refusedAtLimit(SQLException cause) {
        endAttempt(Optional.of(cause));
        limit = Optional.of(cause);
        hasGivenWay = current.isPresent() && mayGiveWay();
        return hasGivenWay ? replace(Optional.empty()) : Optional.empty();
    }

    /** Returns the connection to close. */
    private synchronized Optional<LimitedConnection> opened(LimitedConnection next) {
        endAttempt(Optional.empty());
        hasConnected = true;
        if (current.isPresent()) {
            limit = Optional.empty();
        }
        return isClosed ? Optional.of(next) : replace(Optional.of(next));
    }

    private synchronized void endAttempt(Optional<SQLException> cause) {
        failure = cause;
        attemptNanos = threads.nowNanos();
        outageSinceNanos = OptionalLong.empty();
        hasGivenWay = false;
        isOpening = false;
        notifyAll();
    }

    private boolean awaitRenewal(Duration pause) {
        Optional<LimitedConnection> unneeded;
        synchronized (this) {
            try {
                awaitUntil(() -> isOpening, threads.nowNanos() + pause.toNanos());
                isOpening = !isClosed && (isOpening || isDemanded || pause.isZero());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                isOpening = false;
            }
            isDemanded &= pause.isZero();
            if (isOpening) {
                changedNanos = current.isPresent() ? changedNanos : threads.nowNanos();
                return true;
            }
            thread = Optional.empty();
            limit = Optional.empty();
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
