package io.arewealive.core.storage.database;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.hsqldb.lib.SimpleLog;
import org.jspecify.annotations.Nullable;

/**
 * Records the errors that HSQLDB logs without throwing an exception.
 *
 * <p>For example, if the transaction log cannot be written or synced, HSQLDB reports the commit as successful, but the
 * data is missing after the next startup.
 */
final class StoreErrors extends SimpleLog {

    private final AtomicReference<@Nullable String> first = new AtomicReference<>();

    StoreErrors() {
        super(null, LOG_NONE, false);
    }

    /** Returns the first error since the database was opened. */
    Optional<String> first() {
        return Optional.ofNullable(first.get());
    }

    @Override
    public synchronized void logContext(int level, String message) {
        record(level, message);
    }

    @Override
    public synchronized void logContext(Throwable failure, String message, int level) {
        record(level, message + ": " + failure.getMessage());
    }

    private void record(int level, String message) {
        if (level == LOG_ERROR || level == LOG_WARNING) {
            first.compareAndSet(null, message);
        }
    }
}
