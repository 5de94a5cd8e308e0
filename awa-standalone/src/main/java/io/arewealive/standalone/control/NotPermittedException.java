package io.arewealive.standalone.control;

import java.io.Serial;

/**
 * Thrown when this user has no access to the server of a data directory, whether or not the server is running. The
 * message names the users who have access.
 */
public final class NotPermittedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    NotPermittedException(String message, Throwable cause) {
        super(message, cause);
    }
}
