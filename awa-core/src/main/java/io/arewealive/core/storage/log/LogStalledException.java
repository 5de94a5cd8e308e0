package io.arewealive.core.storage.log;

import java.io.Serial;

/**
 * Thrown if the log cannot be written at the moment, most likely because the disk is full. Nothing was written and no
 * state is uncertain, so the same call can be repeated until it succeeds.
 */
public final class LogStalledException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    LogStalledException(String message, Throwable cause) {
        super(message, cause);
    }
}
