package io.arewealive.standalone.backup;

import io.arewealive.log.BackupOutcome;
import io.arewealive.log.Log;

/** Fetches a backup that a node has prepared. */
public final class BackupDownload {

    private static final int CHUNK_BYTES = 512 << 10;

    private BackupDownload() {}

    /**
     * Returns the content of the backup file. The backup must not be larger than {@code BackupFile.MAX_BYTES}.
     *
     * @throws IllegalStateException if the node no longer has the backup
     */
    public static byte[] fetch(Log log, BackupOutcome.Ready ready) {
        byte[] all = new byte[Math.toIntExact(ready.bytes())];
        for (int done = 0; done < all.length; ) {
            byte[] part = log.backupPart(ready.id(), done, CHUNK_BYTES);
            System.arraycopy(part, 0, all, done, part.length);
            done += part.length;
        }
        return all;
    }
}
