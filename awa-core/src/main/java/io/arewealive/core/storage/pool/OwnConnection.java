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
 * One connection outside of the application's pool. The thread {@code awa-connection} opens and renews it, so that no request waits for a
 * slow login, and ends together with it when it is no longer demanded. Thread-safe.
 *
 * <p>A renewal opens the new connection beside the former one, and so shows whether the database has one to spare. If not, this may be the
 * connection that an application needs, and it is closed if {@link #mayGiveWay} allows that. Until a renewal succeeds again, it is opened only
 * when the pool has none to lend.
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

    /** Whether the pool of an instance has lacked a connection at the present limit. */
    private boolean isContended;

    private long attemptNanos;

    /** The refusal that has shown that the database has no connection to spare. */
    private Optional<SQLException> limit = Optional.empty();

    /** When the connection was last taken or released, or its opening began. */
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

    /** Has the connection opened, or renewed once more. */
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

    /** Finds out whether the database has a connection to spare, because the pool of an instance lacks one. */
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
     * Any client of the database can take a connection that was given up. If work depends on it, it is therefore given up only for an instance
     * that is known to lack one. An application that waits for its own pool to grow comes first unless a lease is at stake.
     */
    private synchronized boolean mayGiveWay() {
        if (pool.hasIdleConnection()) {
            return isContended || dependence.get() == Dependence.NONE;
        }
        return pool.needsToGrow() && dependence.get() != Dependence.LEASES;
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

    /** Returns the refusal that has shown that the database is at its limit of connections, if that has an effect. */
    synchronized Optional<SQLException> limit() {
        return limit.filter(any -> isContended || current.isEmpty() || dependence.get() == Dependence.NONE);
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
            return isOnTrial() ? Duration.ZERO : lifetime;
        } catch (SQLException cause) {
            LoginFailure kind = LoginFailure.of(cause);
            boolean isAtLimit = kind == LoginFailure.LIMIT || (kind == LoginFailure.OTHER && pool.needsToGrow());
            if (isAtLimit) {
                refusedAtLimit(cause).ifPresent(LimitedConnection::discard);
                return lifetime;
            }
            if (kind == LoginFailure.UNREACHABLE && dependence.get() == Dependence.NONE) {
                // A pooler that pauses answers no login, and waits for the end of this session.
                replace(Optional.empty()).ifPresent(LimitedConnection::discard);
            }
            return failed(cause, kind == LoginFailure.UNREACHABLE);
        }
    }

    /** Returns whether a connection that was opened at the limit needs a successful renewal to stay open. */
    private synchronized boolean isOnTrial() {
        return limit.isPresent() && mayGiveWay();
    }

    /** Keeps the former connection, and returns the time until the next attempt. */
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

    /** Returns the connection to close. */
    private synchronized Optional<LimitedConnection> refusedAtLimit(SQLException cause) {
        isContended |= isTesting;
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

    /** Returns the former connection, unless it is in use and will be closed by its release. */
    private synchronized Optional<LimitedConnection> replace(Optional<LimitedConnection> next) {
        Optional<LimitedConnection> previous = current.filter(any -> !isTaken);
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

    /** Does not interrupt a login, because that could close the files of an embedded database. */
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
