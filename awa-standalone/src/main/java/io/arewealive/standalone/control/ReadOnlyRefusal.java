package io.arewealive.standalone.control;

import io.arewealive.jmx.RemoteAwaException;

/** Recognizes that the local server has refused a change because this user has read access only. */
public final class ReadOnlyRefusal {

    private ReadOnlyRefusal() {}

    /**
     * Returns the message of a refusal. JMX transmits only this text, and clients of other versions recognize the
     * read-only user by the beginning of the text.
     */
    static String text(String user, String operation) {
        return user + " may not " + operation;
    }

    /** Returns true if a request through the control port failed because this user has only read access. */
    public static boolean isCauseOf(Throwable failure) {
        return failure instanceof RemoteAwaException
                && failure.getCause() instanceof SecurityException refusal
                && String.valueOf(refusal.getMessage()).startsWith(text(UserRole.MONITOR.word(), ""));
    }
}
