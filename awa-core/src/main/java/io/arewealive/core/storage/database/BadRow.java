package io.arewealive.core.storage.database;

import java.io.Serial;

/** Thrown if a row is corrupt, missing or out of order. */
final class BadRow extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    /** Creates the exception; the message names the table, the row and the problem. */
    BadRow(String message) {
        super(message);
    }

    BadRow(String message, Throwable cause) {
        super(message, cause);
    }
}
