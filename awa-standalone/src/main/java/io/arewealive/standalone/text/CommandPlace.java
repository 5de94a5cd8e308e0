package io.arewealive.standalone.text;

import java.util.regex.Pattern;

/**
 * Adds a note to a message from the cluster, to tell the user on which node to run the suggested commands. The note is
 * needed if the server on this host is not running.
 */
public final class CommandPlace {

    /**
     * Matches an {@code awa} command that needs a running server. The excluded commands need no server, and their
     * messages already say where to run them.
     */
    private static final Pattern COMMAND = Pattern.compile("\\bawa (?!status|server|driver|init|join)[a-z]");

    private CommandPlace() {}

    /**
     * Returns the message with a note that its commands must be run on {@code place}. A message without such commands
     * is returned unchanged.
     */
    public static String addTo(String message, String place) {
        return COMMAND.matcher(message).find() ? message + " (run the command on " + place + ", not here)" : message;
    }
}
