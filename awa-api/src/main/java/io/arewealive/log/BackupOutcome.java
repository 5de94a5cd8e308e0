package io.arewealive.log;

/** The outcome of a request for a backup of the replicated state. */
public sealed interface BackupOutcome {

    /**
     * The backup is ready; {@link Log#backupPart} returns it in parts.
     *
     * @param id identifies the backup. The server keeps one at a time, until the last part is read or another backup is
     *     created
     * @param bytes its size
     * @param index the last log entry that it includes
     * @param version the version of the node table in it
     * @param revision the revision of the key-value store in it
     */
    record Ready(String id, long bytes, long index, long version, long revision) implements BackupOutcome {}

    /**
     * There is no quorum, so the latest state cannot be determined.
     *
     * @param message what is missing
     */
    record NoQuorum(String message) implements BackupOutcome {}

    /**
     * No leader confirmed the state in time, or another client is reading a backup at the moment; retry later.
     *
     * @param message the current state
     */
    record NotNow(String message) implements BackupOutcome {}
}
