package io.arewealive.standalone.cli;

import java.io.Serial;

/** Thrown when a command fails. The message is printed, and the code is the exit code of the process. */
public final class CommandFailed extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final int exitCode;

    public CommandFailed(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
