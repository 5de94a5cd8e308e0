package io.arewealive.core.storage.pool;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.LoginLimits;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.PoolEviction;
import io.arewealive.core.storage.database.WrappedDataSource;
import io.arewealive.internal.show.FailureText;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/**
 * Provides a node's connections to one {@code DataSource} of the application. With a HikariCP pool, the node can use a
 * dedicated connection outside the pool ({@link OwnConnection}); otherwise it borrows a connection for each task. It
 * never keeps a pooled connection, because the application may need the whole pool. Thread-safe.
 */
public final class HostConnections implements Connections, AutoCloseable {
    /** The setting that allows a dedicated connection outside the pool. */
    public static final String SETTING = "awa.datasource.own-connection";

    /** The lifetime of a dedicated connection, which equals the shortest {@code maxLifetime} that HikariCP accepts. */
    public static final Duration LIFETIME = Duration.ofSeconds(30);

    /**
     * How long a request waits for the pool. After this time, the request takes the dedicated connection instead, if
     * that connection is available. A database delay can pause leader tasks, but only if the delay is far longer than
     * this wait.
     */
    private static final Duration PATIENCE = Duration.ofMillis(100);

    /**
     * The network timeout for borrowed connections that cannot be evicted from their pool. When a network timeout
     * expires, the driver closes the connection, and such a pool might then hand out the closed connection again. A
     * long timeout makes that less likely.
     *
     * <p>The caller does not wait this long for a slow request. Only the request's connection stays open until this
     * timeout.
     */
    private static final Duration TIMEOUT_WITHOUT_EVICTION = Duration.ofSeconds(30);

    /** How long borrowed connections are validated after a request has failed. */
    private static final Duration DOUBT = Duration.ofSeconds(30);

    private static final Duration MAX_EVICTION_TIME = Duration.ofSeconds(1);

    /** How long a request waits for a pool that cannot log in either, before it reports the refused login. */
    private static final Duration DENIAL_PATIENCE = Duration.ofSeconds(2);

    private final Threads threads;
    private final DataSource source;
    private final Options options;
    private final Optional<Class<?>> hikari;
    private final PoolWaits waits;
    private final RequestThreads requests;

    /**
     * The session settings of a borrowed connection, such as its schema; empty until they have been read. If the
     * application's data source is a wrapper around the pool, these settings are copied to the dedicated connection.
     */
    private volatile Optional<SessionState> session = Optional.empty();

    private volatile Optional<Derived> derived = Optional.empty(); // writes guarded by this
    private volatile OptionalLong failedNanos = OptionalLong.empty();
    private boolean isClosed; // guarded by this

    /**
     * The options that determine how connections are obtained.
     *
     * @param subject the subject of the reported problems
     * @param isNeeded returns true if the quorum may depend on the next request, so that the node needs a dedicated
     *     connection. While it returns false, the node requests a dedicated connection only if the pool is exhausted
     * @param masking removes secrets from a message
     */
    public record Options(
            boolean allowsOwn,
            Duration lifetime,
            String subject,
            BooleanSupplier isNeeded,
            Supplier<Dependence> dependence,
            UnaryOperator<String> masking) {}

    private record Derived(HikariPool pool, OwnConnection own) {}

    /**
     * A connection for one task: the dedicated connection of {@code owner}, or a borrowed connection if {@code owner}
     * is empty.
     */
    private record Taken(LimitedConnection connection, Optional<OwnConnection> owner) {}

    public HostConnections(Threads threads, DataSource source, Options options) {
        this.threads = threads;
        this.source = source;
        this.options = options;
        this.hikari = HikariPool.typeFor(source);
        this.waits = new PoolWaits(threads, () -> derived.isPresent());
        this.requests = new RequestThreads(threads);
    }

    @Override
    public <T> T use(Work<T> work) throws SQLException {
        try {
            return useOwnOrBorrowed(work);
        } catch (RuntimeException e) {
            throw new SQLException(WrappedDataSource.advice(e).orElseThrow(() -> e), e);
        }
    }

    private <T> T useOwnOrBorrowed(Work<T> work) throws SQLException {
        Optional<Taken> own = takeOwn(false);
        Taken taken = own.isPresent() ? own.get() : borrowLive();
        LimitedConnection connection = taken.connection();
        if (taken.owner().isEmpty()) {
            return runBorrowed(connection, work);
        }
        OwnConnection owner = taken.owner().get();
        try {
            return requests.run(connection, work, succeeded -> owner.release(connection, succeeded));
        } catch (SQLException e) {
            owner.retire(connection); // an abandoned task may still hold the connection
            throw e;
        }
    }

    private <T> T runBorrowed(LimitedConnection connection, Work<T> work) throws SQLException {
        try {
            return requests.run(connection, borrowed -> useBorrowed(borrowed, work), succeeded -> connection.close());
        } catch (SQLException e) {
            failedNanos = OptionalLong.of(threads.nowNanos());
            throw e;
        }
    }

    /**
     * Borrows a connection. After a recent failure, dead connections are evicted first, because a restart of the
     * database kills all of them, and some pools do not validate a connection before they lend it.
     */
    private Taken borrowLive() throws SQLException {
        long start = threads.nowNanos();
        boolean isInDoubt = failedNanos.stream().anyMatch(failed -> start - failed < DOUBT.toNanos());
        while (true) {
            Taken taken = borrow();
            LimitedConnection connection = taken.connection();
            if (!isInDoubt || taken.owner().isPresent() || !canEvict(connection.jdbc()) || connection.isValid()) {
                return taken;
            }
            connection.evictOnClose();
            connection.close();
            if (threads.nowNanos() - start > MAX_EVICTION_TIME.toNanos()) {
                throw new SQLException("the connections of the pool do not respond", RequestThreads.CONNECTION_FAILURE);
            }
        }
    }

    /** Returns a problem while this node waits for the pool, and shortly afterwards. */
    public Optional<Problem> problem() {
        return waits.problem();
    }

    /**
     * Returns the message of the login failure that revealed the database's connection limit; see
     * {@link OwnConnection#limit}.
     */
    public Optional<String> limit() {
        return derived.flatMap(each -> each.own().limit()).map(this::describe);
    }

    /** Returns true if the pool needs to grow or is below its minimum size. Does not block. */
    public boolean poolLacksConnections() {
        return derived.filter(each -> each.pool().lacksConnections()).isPresent();
    }

    /**
     * Starts a test of the database's connection limit. The dedicated connection is closed if the limit has been
     * reached and this node can borrow instead. Does not block.
     */
    public void testLimit() {
        derived.ifPresent(each -> each.own().testLimit());
    }

    /**
     * Takes the dedicated connection; empty if the request should borrow from the pool instead.
     *
     * @param isLate true if this request has already been waiting for the pool
     */
    private Optional<Taken> takeOwn(boolean isLate) throws SQLException {
        Optional<Derived> found = derive();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        HikariPool pool = found.get().pool();
        OwnConnection own = found.get().own();
        boolean poolWouldWait = !pool.hasIdleConnection();
        if (wantsOwn(pool) && poolWouldWait) {
            own.demandUrgently();
        } else {
            demand(found.get());
        }
        if (pool.allowsSuspension() && !poolWouldWait && !isLate) {
            // Borrow the pool's idle connection instead. A suspended pool can be switched to another database and
            // resumed so quickly that this node does not notice. The dedicated connection would then still point to the
            // previous database.
            return Optional.empty();
        }
        try {
            Optional<LimitedConnection> taken = own.take(poolWouldWait && !isLate);
            Optional<SQLException> down = own.outage();
            if (taken.isEmpty() && poolWouldWait && !isLate && down.isPresent() && wantsOwn(pool)) {
                // The database is down, so fail now instead of borrowing. A request in the pool's queue would keep
                // waiting even after the database is back.
                throw new SQLException(down.get().getMessage(), down.get().getSQLState(), down.get());
            }
            return taken.map(connection -> new Taken(connection, Optional.of(own)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for a connection", e);
        }
    }

    /**
     * Borrows a connection and measures the wait. If the pool has not started yet, the wait is not reported as a
     * problem. Such a wait is caused by the database, not by the application's load.
     */
    private Taken borrow() throws SQLException {
        boolean isUnstarted = derived.isEmpty()
                && hikari.filter(type -> HikariPool.isUnstarted(source, type)).isPresent();
        return waits.measure(
                this::awaitConnection, () -> isUnstarted && derived.isEmpty() ? Optional.empty() : describeWait());
    }

    /**
     * Waits for a pooled connection or the dedicated connection, whichever becomes available first. Waiting for the
     * pool alone is not enough, because the application may have taken the pool's last idle connection a moment ago.
     */
    private Taken awaitConnection() throws SQLException {
        // Never borrow on an application thread: the pool might enlist the connection in the caller's transaction.
        if (!threads.owns(Thread.currentThread())) {
            resolveSource();
        } else if (hikari.isEmpty() || !options.allowsOwn()) {
            return borrowed(source.getConnection());
        }
        try (var pending = new PendingBorrow(source, requests)) {
            Optional<Taken> taken = Optional.empty();
            long start = threads.nowNanos();
            while (taken.isEmpty()) {
                if (threads.nowNanos() - start > DENIAL_PATIENCE.toNanos()) {
                    rejectDeniedLogin(pending);
                }
                Optional<Connection> lent = pending.await(PATIENCE);
                taken = lent.isPresent() ? lent.map(this::borrowed) : takeOwn(true);
            }
            return taken.get();
        }
    }

    /**
     * Throws the failure of the dedicated connection if the database has refused its credentials, and the pool fails to
     * grow as well. The pool would report the cause only after its own timeout.
     */
    private void rejectDeniedLogin(PendingBorrow pending) throws SQLException {
        Optional<SQLException> denial = derived.filter(each -> each.pool().needsToGrow())
                .flatMap(each -> each.own().failure())
                .filter(cause -> LoginFailure.of(cause) == LoginFailure.AUTHORIZATION);
        if (denial.isPresent()) {
            pending.interrupt();
            throw new SQLException(denial.get().getMessage(), denial.get().getSQLState(), denial.get());
        }
    }

    /**
     * Makes a harmless call to the data source on the current thread, so that a lazy proxy is initialized on this
     * thread instead of an AWA thread. Such a proxy may create its pool at the first call, and may need a lock that the
     * application holds during its startup.
     */
    private void resolveSource() {
        try {
            boolean unused = source.isWrapperFor(DataSource.class);
        } catch (SQLException | RuntimeException | AbstractMethodError e) {
            // Ignored: the following request for a connection reports any real problem.
        }
    }

    private Taken borrowed(Connection connection) {
        Duration timeout = canEvict(connection) ? LoginLimits.RESPONSE_TIMEOUT : TIMEOUT_WITHOUT_EVICTION;
        return new Taken(new LimitedConnection(connection, timeout), Optional.empty());
    }

    private boolean canEvict(Connection connection) {
        return derived.isPresent() || PoolEviction.isSupported(connection);
    }

    private <T> T useBorrowed(LimitedConnection borrowed, Work<T> work) throws SQLException {
        if (options.allowsOwn()
                && (session.isEmpty()
                        || ownFailure()
                                .filter(e -> LoginFailure.of(e) != LoginFailure.LIMIT)
                                .isPresent())) {
            // Look up the pool again, because the first request may have started it.
            derive().ifPresent(started -> learnSession(borrowed, started));
        }
        try {
            return work.with(borrowed);
        } catch (SQLException e) {
            // After a failover, a connection to the demoted server still passes the pool's validation. An unknown pool
            // keeps the connection, because that pool might hand it to the application even after it was aborted.
            if (ReadOnlyErrors.isReadOnly(e) && canEvict(borrowed.jdbc())) {
                borrowed.evictOnClose();
            }
            throw e;
        }
    }

    private Optional<SQLException> ownFailure() {
        return derived.flatMap(each -> each.own().failure());
    }

    private void learnSession(LimitedConnection borrowed, Derived from) {
        try {
            session = Optional.of(SessionState.of(borrowed));
            if (options.isNeeded().getAsBoolean()) {
                demand(from);
            }
        } catch (SQLException | AbstractMethodError e) {
            // The session settings could not be read, so this node continues to borrow connections.
        }
    }

    private void demand(Derived from) {
        if (wantsOwn(from.pool())) {
            from.own().demand();
        }
    }

    private boolean wantsOwn(HikariPool pool) {
        return options.allowsOwn()
                && session.map(SessionState::allowsFurtherConnection).orElse(!isWrapped(pool))
                && (options.isNeeded().getAsBoolean() || pool.isExhausted());
    }

    private boolean isWrapped(HikariPool pool) {
        return !source.getClass().equals(pool.type());
    }

    /**
     * Returns the current pool with its dedicated connection; empty if there is no usable pool.
     *
     * <p>If the pool has changed, this method closes the previous pool's dedicated connection. The new pool, if there
     * is one, gets its own dedicated connection. The pool counts as changed when the data source routes to another
     * pool, replaces its pool, suspends its pool, or is closed.
     */
    private Optional<Derived> derive() {
        Optional<HikariPool> pool = currentPool().filter(each -> !each.isSuspended());
        synchronized (this) {
            if (!isClosed && !pool.equals(derived.map(Derived::pool))) {
                derived.ifPresent(previous -> previous.own().close());
                session = Optional.empty();
                derived = pool.map(each -> new Derived(each, ownConnectionBeside(each)));
            }
            return derived;
        }
    }

    private Optional<HikariPool> currentPool() {
        return hikari.flatMap(type -> HikariPool.behind(source, type));
    }

    private OwnConnection ownConnectionBeside(HikariPool pool) {
        var login = new PoolLogin(pool, threads::nowNanos);
        return new OwnConnection(threads, () -> open(pool, login), pool, options.dependence(), options.lifetime());
    }

    private LimitedConnection open(HikariPool pool, PoolLogin login) throws SQLException {
        var connection = new LimitedConnection(login.connect());
        try {
            pool.initialize(connection);
            if (isWrapped(pool)) {
                session.orElseThrow().applyTo(connection);
            } else if (!SessionState.of(connection).allowsFurtherConnection()) {
                throw new SQLException("this database does not support an additional connection");
            }
            return connection;
        } catch (SQLException | RuntimeException | LinkageError e) {
            connection.discard();
            throw e;
        }
    }

    private Optional<Problem> describeWait() {
        Optional<Derived> found = derived;
        if (found.filter(each -> !each.pool().isExhausted()).isPresent()) {
            return Optional.empty();
        }
        String pool = found.map(each -> "the pool " + each.pool().name() + ", which the application has exhausted")
                .orElse(source.getClass().getName()
                        + ": that pool is exhausted or suspended, or does not reach the database");
        String cause = ownFailure()
                .map(e -> "; its dedicated connection has failed: " + describe(e))
                .orElse("");
        return Optional.of(
                new Problem(
                        ProblemCode.POOL_EXHAUSTED,
                        Severity.WARNING,
                        options.subject(),
                        "AWA is waiting for a connection from " + pool + cause,
                        (found.isPresent() && !options.allowsOwn() ? "remove " + SETTING + "=false, " : "")
                                + "enlarge the pool, or give AWA a dedicated DataSource; work that depends on the database pauses while AWA waits"));
    }

    private String describe(SQLException e) {
        return options.masking().apply(FailureText.firstLine(e));
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            derived.ifPresent(each -> each.own().close());
            derived = Optional.empty();
        }
        requests.close();
    }
}
