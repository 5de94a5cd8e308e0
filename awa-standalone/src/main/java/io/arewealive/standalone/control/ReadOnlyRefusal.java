package io.arewealive.standalone.control;

import io.arewealive.jmx.RemoteAwaException;

/** Recognizes that the local server has refused a change because this user has read access only. */
public final class ReadOnlyRefusal {

    private ReadOnlyRefusal() {}

    /**
     * Returns the message for a refused operation. Keep the beginning of the message stable. JMX transmits only the
     * text, so clients of other versions match its beginning to recognize that the user is read-only.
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
