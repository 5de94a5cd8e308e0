package io.arewealive.core.storage.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.StartException;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which existing files a restore deletes, and which it leaves alone. */
class RestoredDirectoryIT {

    private static final UUID CLUSTER = new UUID(1, 2);

    @Test
    void keepsTheFilesOfARestoreThatIsStillRunning(@TempDir Path directory) throws Exception {
        DirectoryLock running = DirectoryLock.take(directory);
        try (running) {
            Path snapshot = beginRestore(directory);

            var refusal = assertThrows(StartException.class, () -> restore(directory));

            assertEquals(StartException.Reason.NOT_EMPTY, refusal.reason());
            assertTrue(String.valueOf(refusal.getMessage()).contains("is in use by"), refusal::toString);
            assertTrue(Files.exists(snapshot));
        }
    }

    @Test
    void replacesTheFilesOfARestoreThatCrashed(@TempDir Path directory) throws Exception {
        DirectoryLock.take(directory).close();
        Path snapshot = beginRestore(directory);

        restore(directory);

        assertFalse(Files.exists(snapshot));
        assertRestored(directory);
    }

    @Test
    void acceptsTheLockFilesOfARestoreThatCrashedBeforeWriting(@TempDir Path directory) throws Exception {
        DirectoryLock.take(directory).close();

        restore(directory);

        assertRestored(directory);
    }

    @Test
    void createsNoFileInADirectoryThatItRefuses(@TempDir Path directory) throws IOException {
        Path notes = Files.createFile(directory.resolve("notes.txt"));

        assertThrows(StartException.class, () -> restore(directory));

        try (Stream<Path> files = Files.list(directory)) {
            assertEquals(List.of(notes), files.toList());
        }
    }

    /** Creates the files of an unfinished restore, and returns its snapshot. */
    private static Path beginRestore(Path directory) throws IOException {
        Files.createFile(directory.resolve("restore.unfinished"));
        return Files.createFile(Files.createDirectory(directory.resolve("log")).resolve("half-written"));
    }

    private static void restore(Path directory) {
        var position = new SnapshotMeta(7, 1, Membership.none());
        RestoredDirectory.create(directory, NodeId.random(), CLUSTER, "shop", Map.of(), position, Bytes.EMPTY);
    }

    private static void assertRestored(Path directory) throws IOException {
        try (DataDirectory data = DataDirectory.open(directory, "shop", UnaryOperator.identity())) {
            assertEquals(Optional.of(CLUSTER), data.identity().clusterId());
        }
    }
}
