package io.arewealive.core.storage.log;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.files.Ownership;
import java.io.IOException;
import java.nio.file.AccessDeniedException;

/** Handles failures to open a data directory. */
final class StartFailures {

    private StartFailures() {}

    /** Converts a failure into the exception that tells the user why the node cannot start. */
    static RuntimeException refusal(String directory, Exception e) {
        if (e instanceof DamagedException) {
            return new StartException(Reason.DATA_DAMAGED, String.valueOf(e.getMessage()), e);
        }
        if (e instanceof NewerFormatException) {
            return new StartException(Reason.INCOMPLETE, String.valueOf(e.getMessage()), e);
        }
        if (e instanceof IOException) {
            String why = e instanceof AccessDeniedException ? "access denied to " + e.getMessage() : e.toString();
            return new StartException(
                    Reason.DATA_NOT_WRITABLE,
                    "the data directory " + directory + " cannot be written: " + why + "; make sure that the user "
                            + Ownership.processUser() + " can write there and that there is free space,"
                            + " or configure another directory (awa.data)",
                    e);
        }
        return e instanceof RuntimeException same ? same : new IllegalStateException(e);
    }

    /** Closes the resources, and adds any failure to close one to the cause as a suppressed exception. */
    static void release(Exception cause, AutoCloseable... held) {
        for (AutoCloseable each : held) {
            try {
                each.close();
            } catch (Exception e) {
                cause.addSuppressed(e);
            }
        }
    }
}
