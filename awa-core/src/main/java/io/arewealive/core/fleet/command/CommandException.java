package io.arewealive.core.fleet.command;

import io.arewealive.heartbeat.StateCode;

/** Thrown when a command is invalid or refused. The code and the message become the response to the command. */
final class CommandException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final StateCode code;

    private CommandException(StateCode code, String message) {
        super(message);
        this.code = code;
    }

    /** Creates an exception for an invalid command. */
    static CommandException notUnderstood(String message) {
        return new CommandException(StateCode.NOT_UNDERSTOOD, message);
    }

    /** Creates an exception for a valid command that was refused. */
    static CommandException refused(String message) {
        return new CommandException(StateCode.REFUSED, message);
    }

    StateCode code() {
        return code;
    }
}
