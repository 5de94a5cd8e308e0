package io.arewealive.core.storage.log;

import java.io.Serial;

/**
 * Thrown if a file is not a restorable backup; the message gives the reason. Another backup file may still be usable.
 */
public final class BadBackupException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    /** Creates the exception with the reason. */
    public BadBackupException(String message) {
        super(message);
    }
}
