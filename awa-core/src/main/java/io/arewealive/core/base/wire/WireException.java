package io.arewealive.core.base.wire;

import java.io.Serial;

/**
 * Thrown if received data is malformed. This is an expected condition for data from a peer, which is then counted and
 * dropped.
 */
public final class WireException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    /** Creates an exception whose message states what was expected and what was found. */
    public WireException(String message) {
        super(message);
    }
}
