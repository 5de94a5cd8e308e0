package io.arewealive.core.storage.database;

import java.io.Serial;

/**
 * Thrown if a database operation fails. A batch is written completely or not at all, and the same write can be repeated
 * safely.
 *
 * <p>If {@link #wantsRebuild} is true, a retry fails again, and only {@link TableStore#rebuild} helps.
 */
public final class StoreException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final boolean rebuild;

    /** Creates the exception; the message names the failed operation. */
    public StoreException(String message, Throwable cause) {
        super(message, cause);
        rebuild = false;
    }

    private StoreException(String message, boolean rebuild) {
        super(message);
        this.rebuild = rebuild;
    }

    /** Returns an exception for a failure after which the same call may succeed later. */
    static StoreException later(String message) {
        return new StoreException(message, false);
    }

    /** Returns an exception for a failure that only a rebuild resolves. */
    static StoreException untilRebuilt(String message) {
        return new StoreException(message, true);
    }

    /** Returns whether the database must be rebuilt before it accepts further writes. */
    public boolean wantsRebuild() {
        return rebuild;
    }
}
