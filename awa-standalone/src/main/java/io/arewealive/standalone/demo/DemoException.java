package io.arewealive.standalone.demo;

import java.io.Serial;

/**
 * Thrown when the demo fails. After a timeout or an unexpected exit, the message ends with the last log lines of the
 * servers.
 */
public final class DemoException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    DemoException(String message) {
        super(message);
    }

    DemoException(String message, Throwable cause) {
        super(message, cause);
    }
}
