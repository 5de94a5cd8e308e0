package io.arewealive.standalone;

import io.arewealive.StartException;
import io.arewealive.config.ConfigException;
import io.arewealive.core.security.InitException;
import io.arewealive.internal.text.Printable;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.standalone.control.NotPermittedException;
import java.util.stream.Collectors;

/**
 * The message and exit code of a command that failed.
 *
 * @param exitCode the exit code of the process
 * @param message the message for the user
 * @param isDefect true if the cause is a bug in the program, in which case the stack trace is printed
 */
record Failure(int exitCode, String message, boolean isDefect) {

    Failure(int exitCode, String message) {
        this(exitCode, message, false);
    }

    static Failure of(Throwable failure) {
        if (failure instanceof CommandFailed failed) {
            return new Failure(failed.exitCode(), text(failed));
        }
        if (failure instanceof ConfigException wrong) {
            return new Failure(
                    Exit.CONFIGURATION,
                    "the configuration is invalid:\n" + text(wrong).indent(2).stripTrailing());
        }
        if (failure instanceof StartException start) {
            return new Failure(start.reason().exitCode(), text(start));
        }
        if (failure instanceof InitException init) {
            return new Failure(init.exitCode(), text(init));
        }
        if (failure instanceof RemoteAwaException remote) {
            return new Failure(remote.reason().exitCode(), text(remote));
        }
        if (failure instanceof NoServerException none) {
            return new Failure(Exit.NO_SERVER, text(none));
        }
        if (failure instanceof NotPermittedException notAllowed) {
            return new Failure(Exit.NOT_ALLOWED, text(notAllowed));
        }
        if (failure instanceof InterruptedException) {
            return new Failure(Exit.FAILED, "interrupted");
        }
        if (failure instanceof IllegalArgumentException wrong) {
            return new Failure(Exit.USAGE, text(wrong));
        }
        return new Failure(Exit.FAILED, "unexpected error, please report it: " + failure, true);
    }

    /**
     * Returns the failure for a read-only user who attempted a change. The message names the command; the server's own
     * message can name only the MBean.
     */
    static Failure ofReadOnlyUser(String command) {
        return new Failure(
                Exit.NOT_ALLOWED,
                "user " + System.getProperty("user.name", "") + " has only read access to this server; run " + command
                        + " as root or as the server's user");
    }

    private static String text(Throwable failure) {
        return String.valueOf(failure.getMessage()).lines().map(Printable::of).collect(Collectors.joining("\n"));
    }
}
