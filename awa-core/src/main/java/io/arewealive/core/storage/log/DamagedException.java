package io.arewealive.core.storage.log;

import io.arewealive.core.remedy.SharedTexts;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.core.remedy.Wording;
import java.io.Serial;

/**
 * Thrown if a file has lost or corrupted data that was durably written to it. Nothing was changed. Retrying does not
 * help: the node must be set up again from the other members.
 */
public final class DamagedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1;

    private final String file;
    private final long offset;
    private final String what;

    DamagedException(String file, long offset, String what) {
        this.what = what;
        this.file = file;
        this.offset = offset;
    }

    @Override
    public String getMessage() {
        return describe(Wording.COMMANDS);
    }

    /** Returns the message in the given wording, which determines how the remedy is phrased for the node's users. */
    public String describe(Wording wording) {
        return file + " is damaged" + (offset < 0 ? "" : " at byte " + offset) + ": "
                + SharedTexts.in(wording.style(), what)
                + ". Nothing was changed. If other members are running, move the data directory away and "
                + wording.name(StartRemedies.replaceDamaged())
                + ": it receives all data from them under a new id. If this was the only copy, keep it and restore the last backup.";
    }

    /** Returns the damaged file. */
    public String file() {
        return file;
    }

    /**
     * Returns the position of the damage in the file, as far as it can be determined; -1 if an entire file is missing.
     */
    public long offset() {
        return offset;
    }
}
