package io.arewealive.core.storage.database;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.step.StoreBatch;
import io.arewealive.core.consensus.step.StoreImage;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.internal.show.FailureText;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TableStore} that uses EclipseLink. A lock admits one caller at a time; only {@link #close} may be called by
 * another thread.
 */
final class JpaStore implements TableStore {

    /** The maximum number of local events that a rebuild preserves. */
    static final int MAX_SAVED_EVENTS = 10_000;

    private static final AsyncLogger log = AsyncLogger.of(JpaStore.class);
    private static final long CLOSE_TIMEOUT_SECONDS = 4;

    private final StoreBackend backend;
    private final Duration stallTimeout;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean closed;

    @Nullable private Database database;

    /**
     * A description of the damage to the database, or null if none is known. A damaged database is kept for inspection
     * when it is replaced.
     */
    private @Nullable String damage;

    /** True if reading the database made no progress, so another attempt would hang too. */
    private boolean readingHangs;

    /**
     * True if an operation failed, which leaves the content of the files unknown. The database is reopened and verified
     * before the next operation.
     */
    private boolean uncertain;

    /**
     * The local events that were read from the database before a rebuild that then failed. The next attempt uses this
     * copy, because the failed rebuild may have dropped the tables.
     */
    private List<Event> savedEvents = List.of();

    JpaStore(StoreBackend backend, Duration timeout) {
        this.backend = backend;
        this.stallTimeout = timeout;
    }

    static JpaStore at(StorePlace place, Duration timeout) {
        if (place instanceof StorePlace.Files files) {
            return new JpaStore(new FileBackend(files.data()), timeout);
        }
        if (place instanceof StorePlace.Memory) {
            return new JpaStore(new MemoryBackend(), timeout);
        }
        if (place instanceof StorePlace.Host host) {
            return new JpaStore(new HostBackend(host), timeout);
        }
        throw new AssertionError("unhandled " + place);
    }

    @Override
    public StoreState open() {
        return withLock(() -> {
            release();
            uncertain = false;
            try {
                StoreState.Sound sound = openAndVerify();
                damage = null;
                return sound;
            } catch (RuntimeException e) {
                requireOpen();
                if (Thread.currentThread().isInterrupted() || isLinkage(e) || e instanceof UnfitDatabaseException) {
                    throw e;
                }
                damage = reason(e);
                return new StoreState.Damaged(backend + ": " + damage);
            }
        });
    }

    @Override
    public void write(StoreBatch batch) {
        String what = "write the batch of log index " + batch.lastApplied() + " ("
                + batch.changes().size() + " changes, " + batch.events().size() + " events)";
        withLock(() -> use(what, present -> {
            present.transaction(manager -> {
                var writing = new WriteTransaction(manager, WriteTransaction.totals(manager));
                writing.apply(batch);
                writing.finish();
            });
            try {
                backend.written(present);
            } catch (SQLException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
            return true;
        }));
    }

    @Override
    public void rebuild(StoreImage image) {
        withLock(() -> {
            List<Event> local = readLocalEvents();
            savedEvents = local.isEmpty() ? savedEvents : local;
            try {
                replace(image, savedEvents);
            } catch (StoreException e) {
                throw e;
            } catch (SQLException | RuntimeException e) {
                throw new StoreException(
                        "could not rebuild " + backend + " for log index " + image.lastApplied() + ": "
                                + e.getMessage(),
                        e);
            }
            savedEvents = List.of();
            damage = null;
            uncertain = false;
            readingHangs = false;
            return true;
        });
    }

    @Override
    public List<Event> events(EventStream stream, long after, int limit) {
        return withLock(() -> use("read events", present -> EventTable.events(present, stream, after, limit)));
    }

    @Override
    public long lastEvent(EventStream stream) {
        return withLock(() -> use(
                "read the state",
                present -> present.read(WriteTransaction::totals).last(stream)));
    }

    @Override
    public void expireEvents(Instant oldest, int keep) {
        withLock(() -> use("delete old events", present -> {
            long before = countEvents(present);
            for (EventStream stream : EventStream.values()) {
                EventTable.expire(present, stream, oldest, keep);
            }
            long left = countEvents(present);
            try {
                backend.deleted(present, before - left, left);
            } catch (SQLException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
            return true;
        }));
    }

    private static long countEvents(Database present) {
        RowTotals totals = present.read(WriteTransaction::totals);
        return totals.cluster().count() + totals.local().count();
    }

    @Override
    public void close() {
        closed = true;
        boolean mine = false;
        try {
            mine = lock.tryLock(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (mine) {
                release();
            } else {
                log.warn("store={} is still busy and is not closed; it is recovered at the next startup", backend);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            if (mine) {
                lock.unlock();
            }
        }
    }

    private <T> T withLock(java.util.function.Supplier<T> work) {
        lock.lock();
        try {
            requireOpen();
            return work.get();
        } catch (LinkageError e) {
            throw unfit(e);
        } catch (UnfitDatabaseException e) {
            throw new StoreException(String.valueOf(e.getMessage()), e);
        } catch (RuntimeException e) {
            throw isLinkage(e) ? unfit(e) : e;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the exception for incompatible libraries on the class path. The database itself is not damaged in this
     * case.
     */
    private static StoreException unfit(Throwable failure) {
        return StoreException.later(
                "EclipseLink, the JDBC driver and jakarta.persistence-api on the class path are not compatible ("
                        + reason(failure)
                        + "); use EclipseLink 4.0 or 5.0 with the API version that it requires, or set awa.store=none");
    }

    private static boolean isLinkage(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).anyMatch(LinkageError.class::isInstance);
    }

    private void requireOpen() {
        if (closed) {
            throw StoreException.later(backend + " is closed");
        }
    }

    private <T> T use(String what, Function<Database, T> work) {
        Database present = present(what);
        try {
            return work.apply(present);
        } catch (StoreException e) {
            throw e;
        } catch (BadRow e) {
            damage = reason(e);
            throw untilRebuilt(what, damage);
        } catch (RuntimeException e) {
            uncertain = true;
            throw new StoreException("could not " + what + " in " + backend + ": " + reason(e), e);
        }
    }

    /**
     * Returns the open database. After a failure, the database is first reopened and verified, because its state in
     * memory may differ from its files.
     */
    private Database present(String what) {
        if (uncertain) {
            release();
            try {
                openAndVerify();
                uncertain = false;
            } catch (BadRow e) {
                damage = reason(e);
                uncertain = false;
            } catch (RuntimeException e) {
                throw new StoreException(
                        "could not " + what + ": after a failure " + backend + " cannot be opened yet: " + reason(e),
                        e);
            }
        }
        Database present = database;
        if (damage != null) {
            throw untilRebuilt(what, damage);
        }
        if (present == null) {
            throw StoreException.untilRebuilt("could not " + what + ": " + backend + " is not open");
        }
        return present;
    }

    private StoreException untilRebuilt(String what, String reason) {
        return StoreException.untilRebuilt("could not " + what + ": " + backend + " is damaged: " + reason);
    }

    /**
     * Opens and verifies the database. Any exception means that the database cannot be trusted; a {@link BadRow} proves
     * that it is damaged.
     */
    private StoreState.Sound openAndVerify() {
        var watch = new ProgressWatchdog(stallTimeout, this::requireOpen);
        var opened = new AtomicReference<@Nullable Database>();
        try {
            return watch.run(() -> {
                StoreBackend.Opened found = backend.open();
                opened.set(found.database());
                watch.heartbeat();
                if (found.fresh()) {
                    DatabaseFill.empty(found.database());
                    backend.written(found.database());
                }
                RowTotals totals = new DatabaseInspection(found.database(), watch::heartbeat).run();
                return new StoreState.Sound(totals.lastApplied(), totals.version(), totals.hash());
            });
        } finally {
            database = opened.get();
            readingHangs = watch.isAbandoned();
        }
    }

    /**
     * Returns the local events that are still readable. Tries to open the database again if an earlier attempt has
     * failed.
     */
    private List<Event> readLocalEvents() {
        if (readingHangs) {
            log.warn("store={} local events could not be saved: reading the database does not complete", backend);
            return List.of();
        }
        try {
            var watch = new ProgressWatchdog(stallTimeout, this::requireOpen);
            Database known = database;
            return watch.run(() -> {
                Database present = known == null ? backend.open().database() : known;
                try {
                    return EventTable.readable(present, EventStream.LOCAL, MAX_SAVED_EVENTS);
                } finally {
                    if (known == null) {
                        backend.abandon(present);
                    }
                }
            });
        } catch (RuntimeException e) {
            requireOpen();
            log.warn("store={} local events could not be saved: {}", backend, reason(e));
            return List.of();
        }
    }

    private void replace(StoreImage image, List<Event> local) throws SQLException {
        Database next = backend.createNew();
        try {
            DatabaseFill.from(image, local, next);
        } catch (RuntimeException e) {
            backend.abandon(next);
            throw e;
        }
        release();
        database = backend.replaceWith(next, damage != null);
    }

    private void release() {
        Database present = database;
        database = null;
        if (present == null) {
            return;
        }
        if (damage != null || uncertain) {
            backend.abandon(present);
        } else {
            backend.close(present);
        }
    }

    /**
     * Returns the message of the first {@link BadRow} in the cause chain, or else the message of the root cause. The
     * outer exceptions only repeat that message.
     */
    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (!(cause instanceof BadRow) && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return FailureText.of(cause);
    }
}
