package io.arewealive.core.storage.log;

import java.util.Optional;

/**
 * Statistics of the log.
 *
 * @param bytes the size on disk, including the snapshot
 * @param segments the number of segment files
 * @param lastIndex the index of the last entry
 * @param snapshotIndex the index of the last entry in the newest durable snapshot, 0 if there is none
 * @param snapshotMillis when that snapshot was written, 0 if there is none or the time is unknown
 * @param snapshotBytes the size of the snapshot file
 * @param syncs how many batches were synced since the log was opened
 * @param lastSyncNanos the duration of the most recent sync
 * @param failure why the log refuses further writes; empty if the log works
 */
public record LogStats(
        long bytes,
        int segments,
        long lastIndex,
        long snapshotIndex,
        long snapshotMillis,
        long snapshotBytes,
        long syncs,
        long lastSyncNanos,
        Optional<String> failure) {}
