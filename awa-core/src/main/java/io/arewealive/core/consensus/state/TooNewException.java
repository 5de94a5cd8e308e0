package io.arewealive.core.consensus.state;

/** Thrown if the replicated state was written by a newer version of AWA that this one does not support. */
public final class TooNewException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param what a human-readable name of the data that the newer version wrote
     * @param cause why the data cannot be read
     */
    public TooNewException(String what, Throwable cause) {
        super(what + " was written by a newer version of AWA: " + cause.getMessage(), cause);
    }
}
