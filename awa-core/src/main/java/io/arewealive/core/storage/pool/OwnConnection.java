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
import java.util.function.Supplier;

/**
 * A dedicated connection outside the application's pool. The thread {@code awa-connection} opens and renews the
 * connection, so that no request waits for a slow login. When the connection is no longer needed, the thread closes the
 * connection and exits. Thread-safe.
 *
 * <p>A renewal opens the new connection before it closes the old connection. Each renewal therefore also tests whether
 * the database has a connection to spare.
 *
 * <p>If the database is at its connection limit, an application may need the slot that the dedicated connection
 * occupies. The dedicated connection is then closed if {@link #mayGiveWay} allows it. After that, the dedicated
 * connection is reopened only when the pool has no idle connection. This restriction lasts until a renewal succeeds
 * again.
 */
final class OwnConnection implements AutoCloseable {
    private static final long MAX_WAIT_NANOS = LoginLimits.RESPONSE_TIMEOUT.toNanos();
    private static final long TEST_AFTER_NANOS = Duration.ofMillis(500).toNanos();
    private static final Duration MIN_RECONNECT_PAUSE = Duration.ofMillis(200);
    private static final Duration MAX_RECONNECT_PAUSE = Duration.ofSeconds(2);

    /**
     * Determines the pause between two reconnect attempts, which is the duration of the outage so far divided by this
     * number. For example, the pause is 1 s after an outage of 20 s.
     */
    private static final int OUTAGE_PER_PAUSE = 20;

    private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(500);
    private static final int REFUSALS_PER_LIFETIME = 3;
    private static final long MIN_RENEWAL_NANOS = Duration.ofSeconds(2).toNanos();

    private final Threads threads;
    private final Logins logins;
    private final HikariPool pool;
    private final Supplier<Dependence> dependence;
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
    private boolean isTesting;

    /** True if the pool of any instance has lacked a connection since the connection limit was reached. */
    private boolean isContended;

    private long attemptNanos;

    /** The login failure that showed that the database is at its connection limit. */
    private Optional<SQLException> limit = Optional.empty();

    /**
     * When the connection was last taken, released or replaced. While no connection is open, the start of a login also
     * updates this time.
     */
    private long changedNanos;

    private OptionalLong outageSinceNanos = OptionalLong.empty();

    interface Opener {
        LimitedConnection open() throws SQLException;
    }

    OwnConnection(Threads threads, Opener opener, HikariPool pool, Supplier<Dependence> dependence, Duration lifetime) {
        this.threads = threads;
        this.logins = new Logins(threads, opener);
        this.pool = pool;
        this.dependence = dependence;
        this.lifetime = lifetime;
    }

    /**
     * Signals that the dedicated connection is needed, and starts the connection thread if that thread is not running.
     * The thread exits if there was no such signal since the last renewal. Each signal therefore keeps the connection
     * open for one more renewal.
     */
    synchronized void demand() {
        isDemanded = true;
        if (pool.needsToGrow() && mayGiveWay()) {
            testLimit();
        }
        if (thread.filter(Thread::isAlive).isEmpty() && !isClosed) {
            var started = threads.single("awa-connection-" + threads.node(), this::keepOpen);
            try {
                started.start();
            } catch (OutOfMemoryError e) {
                return; // no thread can be started, so the caller borrows instead
            }
            thread = Optional.of(started);
            beginOpening();
        }
    }

    /**
     * Like {@link #demand}, but called when the pool has no idle connection. Also reopens the dedicated connection if
     * it was closed because the database was at its connection limit.
     */
    synchronized void demandUrgently() {
        demand();
        if (limit.isPresent() && current.isEmpty() && !isOpening && !mayGiveWay() && (hasGivenWay || mayAttempt())) {
            beginOpening();
        }
    }

    /**
     * Starts an early renewal to test whether the database has a connection to spare. Called when the pool of any
     * instance lacks a connection.
     */
    synchronized void testLimit() {
        if (current.isPresent() && mayAttempt()) {
            isTesting = true;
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

    /**
     * Returns true if the dedicated connection may be closed to free a slot when the database is at its connection
     * limit. That is allowed in three cases:
     *
     * <ul>
     *   <li>The pool has an idle connection that this node can borrow instead, and no work depends on this node having
     *       a connection.
     *   <li>The pool has an idle connection, and the pool of some instance is known to lack a connection.
     *   <li>The pool has no idle connection, the local application is waiting for the pool to grow, and no lease
     *       depends on this node having a connection.
     * </ul>
     *
     * <p>In all other cases this node keeps the dedicated connection, because any database client could take the freed
     * slot.
     */
    private synchronized boolean mayGiveWay() {
        if (pool.hasIdleConnection()) {
            return isContended || dependence.get() == Dependence.NONE;
        }
        return pool.needsToGrow() && dependence.get() != Dependence.LEASES;
    }

    /**
     * Takes the connection, which the caller must {@link #release}; empty if it is not available. A connection that has
     * been idle is validated first.
     *
     * @param waits whether to wait a limited time if the connection is being opened or is in use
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

    /**
     * Makes a taken connection available again. After any failure the connection is replaced instead, because a
     * failover may have left it connected to a read-only server.
     */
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

    /** Stops using a taken connection and starts to open a new connection, without waiting for {@link #release}. */
    synchronized void retire(LimitedConnection taken) {
        if (current.equals(Optional.of(taken))) {
            current = Optional.empty();
            isTaken = false;
            beginOpening();
        }
    }

    /**
     * Returns the login failure that revealed that the database is at its connection limit; empty if there was no such
     * failure.
     *
     * <p>The result is also empty while the limit does no harm, which requires all of these conditions:
     * <ul>
     *   <li>The dedicated connection is open.
     *   <li>Work depends on the dedicated connection.
     *   <li>No pool has lacked a connection.
     * </ul>
     */
    synchronized Optional<SQLException> limit() {
        if (limit.isPresent() && (isContended || current.isEmpty() || dependence.get() == Dependence.NONE)) {
            return limit;
        }
        return Optional.empty();
    }

    /** Returns the failure of the last login; empty while a connection is open. */
    synchronized Optional<SQLException> failure() {
        return current.isEmpty() ? failure : Optional.empty();
    }

    /**
     * Returns why the database counts as down: it is unreachable, or a lost connection has not been replaced yet.
     * Returns empty otherwise.
     */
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

    /** Tries once to open or renew the connection, and returns the time until the next attempt. */
    private Duration open() {
        try {
            opened(logins.open()).ifPresent(LimitedConnection::discard);
            return isOnTrial() ? Duration.ZERO : lifetime;
        } catch (SQLException cause) {
            LoginFailure kind = LoginFailure.of(cause);
            boolean isAtLimit = kind == LoginFailure.LIMIT || (kind == LoginFailure.OTHER && pool.needsToGrow());
            if (isAtLimit) {
                refusedAtLimit(cause).ifPresent(LimitedConnection::discard);
                return lifetime;
            }
            if (kind == LoginFailure.UNREACHABLE && dependence.get() == Dependence.NONE) {
                // Close the old connection too, in case a connection pooler is being paused. Such a pooler accepts no
                // logins, and cannot finish pausing until the old connection is closed.
                replace(Optional.empty()).ifPresent(LimitedConnection::discard);
            }
            return failed(cause, kind == LoginFailure.UNREACHABLE);
        }
    }

    /**
     * Returns true if a newly opened connection must be renewed immediately. That is the case if the database was at
     * its connection limit and {@link #mayGiveWay} is true.
     *
     * <p>The renewal tests whether the database has a connection to spare, because a renewal briefly needs two
     * connections. If the limit makes the renewal fail, the newly opened connection is closed again.
     */
    private synchronized boolean isOnTrial() {
        return limit.isPresent() && mayGiveWay();
    }

    /** Records a failed login and returns the time until the next attempt. An existing connection is kept. */
    private synchronized Duration failed(SQLException cause, boolean isOutage) {
        OptionalLong since = outageSinceNanos;
        endAttempt(Optional.of(cause));
        forgetLimit();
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

    /**
     * Records that a login was refused at the connection limit, and gives up the current connection if that is allowed.
     * Returns the connection that the caller must close.
     */
    private synchronized Optional<LimitedConnection> refusedAtLimit(SQLException cause) {
        isContended |= isTesting;
        endAttempt(Optional.of(cause));
        limit = Optional.of(cause);
        hasGivenWay = current.isPresent() && mayGiveWay();
        return hasGivenWay ? replace(Optional.empty()) : Optional.empty();
    }

    /**
     * Records a successful login and installs the new connection. Returns the connection that the caller must close:
     * the previous connection, or the new one if this object is closed.
     */
    private synchronized Optional<LimitedConnection> opened(LimitedConnection next) {
        endAttempt(Optional.empty());
        hasConnected = true;
        if (current.isPresent()) {
            forgetLimit();
        }
        return isClosed ? Optional.of(next) : replace(Optional.of(next));
    }

    private synchronized void forgetLimit() {
        limit = Optional.empty();
        isContended = false;
    }

    private synchronized void endAttempt(Optional<SQLException> cause) {
        failure = cause;
        attemptNanos = threads.nowNanos();
        outageSinceNanos = OptionalLong.empty();
        hasGivenWay = false;
        isTesting = false;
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
            forgetLimit();
            unneeded = replace(Optional.empty());
        }
        unneeded.ifPresent(LimitedConnection::discard);
        return false;
    }

    /**
     * Replaces the current connection, and returns the previous connection for the caller to close. Returns empty if
     * the previous connection is in use, because {@link #release} closes it later.
     */
    private synchronized Optional<LimitedConnection> replace(Optional<LimitedConnection> next) {
        Optional<LimitedConnection> previous = isTaken ? Optional.empty() : current;
        current = next;
        isTaken = false;
        changedNanos = threads.nowNanos();
        notifyAll();
        return previous;
    }

    private synchronized void awaitUntil(BooleanSupplier condition, long deadlineNanos) throws InterruptedException {
        while (!isClosed && !condition.getAsBoolean() && deadlineNanos - threads.nowNanos() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - threads.nowNanos());
        }
    }

    /**
     * Closes the connection and waits briefly for the thread to exit. A running login is not interrupted, because an
     * interrupt could close the files of an embedded database.
     */
    @Override
    public void close() {
        Optional<Thread> ending;
        Optional<LimitedConnection> previous;
        synchronized (this) {
            isClosed = true;
            ending = thread;
            previous = replace(Optional.empty());
        }
        previous.ifPresent(LimitedConnection::discard);
        ending.ifPresent(each -> Threads.join(each, CLOSE_TIMEOUT));
    }
}
