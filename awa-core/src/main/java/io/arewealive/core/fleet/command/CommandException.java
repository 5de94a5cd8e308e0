package io.arewealive.core.fleet.command;

import io.arewealive.heartbeat.StateCode;

/** The reason why a command was not executed. It becomes the response. */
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
