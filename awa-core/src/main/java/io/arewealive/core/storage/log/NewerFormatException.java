package io.arewealive.core.storage.log;

import java.io.Serial;

/** Thrown if a file has a format that only a newer version of AWA can read. Nothing was changed. */
public final class NewerFormatException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    NewerFormatException(String file, int found, int known) {
        super(file + " has format version " + found + ", but this software supports only versions up to " + known
                + ". Nothing was changed. Start the newer version that wrote it.");
    }
}
