package io.arewealive.standalone;

import java.util.Map;

/** Names the local user who runs a command. The name is recorded as the author of the command's changes. */
final class Caller {

    private Caller() {}

    /** Returns the name of the user, preceded by the original user if {@code sudo} was used. */
    static String name(String user, Map<String, String> environment) {
        String before = environment.getOrDefault("SUDO_USER", "");
        return before.isEmpty() || before.equals(user) ? user : before + " as " + user;
    }
}
