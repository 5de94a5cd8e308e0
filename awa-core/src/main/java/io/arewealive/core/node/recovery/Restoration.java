package io.arewealive.core.node.recovery;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.state.RestoredState;
import io.arewealive.core.storage.log.BackupFile;
import io.arewealive.core.storage.log.BadBackupException;
import io.arewealive.core.storage.log.DataDirectory;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.core.storage.log.RestoredDirectory;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Creates a new cluster from a backup. Reading the backup changes nothing. */
public final class Restoration {

    private final BackupFile backup;
    private final RestoredState state;

    private Restoration(BackupFile backup, RestoredState rebirth) {
        this.backup = backup;
        this.state = rebirth;
    }

    /**
     * Reads and verifies a backup.
     *
     * @param file the content of the file
     * @throws BadBackupException if it cannot be restored, with the reason
     */
    public static Restoration of(byte[] file) {
        BackupFile backup = BackupFile.read(file);
        try {
            return new Restoration(backup, RestoredState.of(backup.state()));
        } catch (WireException e) {
            throw new BadBackupException("its state cannot be read: " + e.getMessage()
                    + "; restore it with the version that created it (" + backup.software() + "), or a newer one");
        }
    }

    /** Returns the backup with its metadata. */
    public BackupFile backup() {
        return backup;
    }

    /** Returns the number of nodes in the node table. */
    public int nodes() {
        return state.table().nodes().size();
    }

    /** Returns the number of keys in the key-value store. */
    public int keys() {
        return state.keys();
    }

    /** Returns the end of each node maintenance that is still active at the given time, keyed by node name. */
    public Map<String, Instant> maintenanceEnds(Instant time) {
        return state.maintenanceEnds(time);
    }

    /**
     * Restores the backup into an empty directory, and reads the directory back as a starting server would. No node is
     * started, because a started node would contact the nodes of the running cluster. Call this method at most once,
     * and do not also call {@link #into}.
     *
     * @throws BadBackupException if the restored data differs from the backup
     */
    public void verify(Path directory, Instant now) throws IOException {
        into(directory, "verification", now);
        try (DataDirectory data = DataDirectory.open(directory, backup.cluster(), UnaryOperator.identity());
                FileLog log = data.openLog(LogOptions.standard(), () -> 0L)) {
            RestoredState read = RestoredState.of(log.recovered().snapshotData());
            if (read.keys() != keys()
                    || !read.table().nodes().equals(state.table().nodes())) {
                throw new BadBackupException("the restored data differs from it");
            }
        }
    }

    /**
     * Creates the data directory of the first node of the new cluster. May be called once.
     *
     * @param name name of the first node; if it is in the node table, the node takes over that row
     * @return the id of the new cluster
     * @throws io.arewealive.StartException if the directory is not empty or cannot be written. Nothing remains in it in
     *     that case
     */
    public UUID into(Path directory, String name, Instant now) {
        UUID clusterId = UUID.randomUUID();
        NodeId first = state.table().find(name).map(Node::id).orElseGet(NodeId::random);
        String from = "a backup of cluster " + backup.cluster() + " (" + backup.clusterId() + ") of " + backup.time()
                + ", at index " + backup.index();
        var beginning = state.createCluster(
                clusterId, first, backup.index(), backup.term(), from, UUID.randomUUID(), now.toEpochMilli());
        RestoredDirectory.create(
                directory,
                first,
                clusterId,
                backup.cluster(),
                Map.of("awa.cluster", backup.cluster(), "awa.node.name", name),
                beginning.meta(),
                beginning.data());
        try {
            Ownership.transferToOwner(directory);
        } catch (IOException e) {
            throw new StartException(
                    Reason.DATA_NOT_WRITABLE,
                    "everything is restored in " + directory + ", but the files belong to root (" + e
                            + "); change their owner to the user of the server with chown -R",
                    e);
        }
        return clusterId;
    }
}
