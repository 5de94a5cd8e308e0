package io.arewealive.standalone.control;

import io.arewealive.jmx.RemoteAwaException;

/** Recognizes that the local server has refused a change because this user has read access only. */
public final class ReadOnlyRefusal {

    private ReadOnlyRefusal() {}

    /** Returns the message of a refusal. JMX carries only this text, and clients of other versions recognize the user by its beginning. */
    static String text(String user, String operation) {
        return user + " may not " + operation;
    }

    /** Returns whether a request through the control port has failed for that reason. */
    public static boolean isCauseOf(Throwable failure) {
        return failure instanceof RemoteAwaException
                && failure.getCause() instanceof SecurityException refusal
                && String.valueOf(refusal.getMessage()).startsWith(text(UserRole.MONITOR.word(), ""));
    }
}
