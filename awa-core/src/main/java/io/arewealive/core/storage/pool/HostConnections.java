package io.arewealive.core.storage.pool;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.show.FailureText;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;

/**
 * The connections of a node to one {@code DataSource} of the application: its {@link OwnConnection} beside a pool of HikariCP, and borrowed
 * ones otherwise. It never keeps a connection of the pool, which the application may need completely. Thread-safe.
 */
public final class HostConnections implements Connections, AutoCloseable {
    /** The setting that allows a connection outside of the pool. */
    public static final String SETTING = "awa.datasource.own-connection";

    /** The shortest {@code maxLifetime} that HikariCP accepts. */
    public static final Duration LIFETIME = Duration.ofSeconds(30);

    private final Threads threads;
    private final DataSource source;
    private final Options options;
    private final Optional<Class<?>> hikari;
    private final PoolWaits waits;

    /** The state of a borrowed connection. */
    private volatile Optional<SessionState> session = Optional.empty();

    // guarded by this
    private Optional<Derived> derived = Optional.empty();
    private boolean isClosed;

    /**
     * How connections are obtained.
     *
     * @param subject the subject of problems
     * @param isNeeded whether the quorum may depend on the next request. Other nodes borrow unless the pool is exhausted
     * @param masking removes secrets from a message
     */
    public record Options(
            boolean allowsOwn,
            Duration lifetime,
            String subject,
            BooleanSupplier isNeeded,
            UnaryOperator<String> masking) {}

    private record Derived(HikariPool pool, OwnConnection own) {}

    public HostConnections(Threads threads, DataSource source, Options options) {
        this.threads = threads;
        this.source = source;
        this.options = options;
        this.hikari = HikariPool.typeFor(source);
        this.waits = new PoolWaits(threads);
    }

    @Override
    public <T> T use(Work<T> work) throws SQLException {
        Optional<Derived> found = derive();
        Optional<LimitedConnection> own = found.isPresent() ? take(found.get()) : Optional.empty();
        if (own.isEmpty()) {
            return borrow(work, found);
        }
        boolean succeeded = false;
        try {
            T result = work.with(own.get());
            succeeded = true;
            return result;
        } finally {
            found.orElseThrow().own().release(own.get(), succeeded);
        }
    }

    /** Returns a problem while this node waits for the pool, and shortly afterwards. */
    public Optional<Problem> problem() {
        return waits.problem();
    }

    private Optional<LimitedConnection> take(Derived from) throws SQLException {
        demand(from);
        boolean poolWouldWait = !from.pool().hasIdleConnection();
        try {
            Optional<LimitedConnection> own = from.own().take(poolWouldWait);
            Optional<SQLException> down = from.own().outage();
            if (own.isEmpty() && poolWouldWait && down.isPresent() && wantsOwn(from.pool())) {
                // Waiting in the queue of the pool would outlast the return of the database.
                throw new SQLException(down.get().getMessage(), down.get().getSQLState(), down.get());
            }
            return own;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted while waiting for a connection", e);
        }
    }

    private <T> T borrow(Work<T> work, Optional<Derived> found) throws SQLException {
        try (var borrowed = new LimitedConnection(waits.borrow(source, () -> describeWait(found)))) {
            if (options.allowsOwn()
                    && (session.isEmpty()
                            || found.flatMap(each -> each.own().failure()).isPresent())) {
                derive().ifPresent(started ->
                        learnSession(borrowed, started)); // the first request may have started the pool
            }
            return work.with(borrowed);
        }
    }

    private void learnSession(LimitedConnection borrowed, Derived from) {
        try {
            session = Optional.of(SessionState.of(borrowed));
            if (options.isNeeded().getAsBoolean()) {
                demand(from);
            }
        } catch (SQLException | AbstractMethodError e) {
            // this node continues to borrow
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

    /** Follows a data source that routes to another pool, replaces its pool, or is closed. */
    private Optional<Derived> derive() {
        Optional<HikariPool> pool = hikari.flatMap(type -> HikariPool.behind(source, type));
        synchronized (this) {
            if (!isClosed && !pool.equals(derived.map(Derived::pool))) {
                derived.ifPresent(former -> former.own().close());
                session = Optional.empty();
                derived = pool.map(each -> new Derived(
                        each, new OwnConnection(threads, () -> open(each), each::needsToGrow, options.lifetime())));
            }
            return derived;
        }
    }

    private LimitedConnection open(HikariPool pool) throws SQLException {
        var connection = new LimitedConnection(pool.connect());
        try {
            pool.initialize(connection);
            if (isWrapped(pool)) {
                session.orElseThrow().applyTo(connection);
            } else if (!SessionState.of(connection).allowsFurtherConnection()) {
                throw new SQLException("this database is not made for a further connection");
            }
            return connection;
        } catch (SQLException | RuntimeException | LinkageError e) {
            connection.discard();
            throw e;
        }
    }

    private Optional<Problem> describeWait(Optional<Derived> found) {
        if (found.filter(each -> !each.pool().isExhausted()).isPresent()) {
            return Optional.empty();
        }
        String pool = found.map(each -> "the pool " + each.pool().name() + ", which the application has exhausted")
                .orElse(source.getClass().getName() + ": that pool is exhausted, or does not reach the database");
        String cause = found.flatMap(each -> each.own().failure())
                .map(e -> "; a connection of its own has failed: "
                        + options.masking().apply(FailureText.firstLine(e)))
                .orElse("");
        return Optional.of(
                new Problem(
                        ProblemCode.POOL_EXHAUSTED,
                        Severity.WARNING,
                        options.subject(),
                        "AWA waits for a connection of " + pool + cause,
                        (found.isPresent() && !options.allowsOwn() ? "remove " + SETTING + "=false, " : "")
                                + "enlarge the pool, or give AWA a DataSource of its own; work that depends on the database pauses during a wait"));
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        derived.ifPresent(each -> each.own().close());
        derived = Optional.empty();
    }
}
