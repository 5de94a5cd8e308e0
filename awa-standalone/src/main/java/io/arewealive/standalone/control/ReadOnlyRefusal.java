package io.arewealive.standalone.control;

import io.arewealive.jmx.RemoteAwaException;

/** Recognizes that the local server has refused a change because this user has read access only. */
public final class ReadOnlyRefusal {

    private ReadOnlyRefusal() {}

    /** Returns whether a request through the control port has failed for that reason. */
    public static boolean isCauseOf(Throwable failure) {
        return failure instanceof RemoteAwaException
                && failure.getCause() instanceof SecurityException refusal
                && String.valueOf(refusal.getMessage()).startsWith(UserRole.MONITOR.word() + " may not ");
    }
}
