package io.arewealive.core.storage.database;

import java.io.Serial;

/** Thrown if the host application's database cannot be used, although its content is not damaged. */
final class UnfitDatabaseException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    UnfitDatabaseException(String message, Throwable cause) {
        super(message, cause);
    }
}
