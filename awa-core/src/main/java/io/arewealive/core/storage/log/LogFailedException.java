package io.arewealive.core.storage.log;

import java.io.Serial;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if writing the log has failed. The log accepts no further writes, because the content of the disk is unknown
 * after a failed write or sync. Everything that was acknowledged earlier is safe.
 *
 * <p>Retrying does not help. The log must be reopened, which reads the actual content.
 */
public final class LogFailedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    LogFailedException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
