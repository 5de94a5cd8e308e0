package io.arewealive.standalone.text;

import java.util.regex.Pattern;

/** Says where the commands in a message of the cluster work, for a host whose own server does not run. */
public final class CommandPlace {

    /** The excluded commands need no running server, and their messages name their place. */
    private static final Pattern COMMAND = Pattern.compile("\\bawa (?!status|server|driver|init|join)[a-z]");

    private CommandPlace() {}

    /** Returns the message with a note that its commands must run in that place, if it has any. */
    public static String addTo(String message, String place) {
        return COMMAND.matcher(message).find() ? message + " (run the command on " + place + ", not here)" : message;
    }
}
