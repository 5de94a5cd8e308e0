package io.arewealive.standalone.command.recovery;

import io.arewealive.core.node.recovery.Restoration;
import io.arewealive.core.storage.log.BackupFile;
import io.arewealive.core.storage.log.BadBackupException;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import java.io.IOException;
import java.io.PushbackInputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A backup that the operator has specified.
 *
 * @param file the path as it was specified
 */
record BackupInput(Path file, Restoration restoration) {

    /** Reads the file, and fails with a message for the operator if it is not a valid backup. */
    static BackupInput read(Shell shell, Path file) {
        Path source = shell.sources().get().workingDirectory().resolve(file);
        try {
            if (Files.size(source) > BackupFile.MAX_BYTES) {
                throw new CommandFailed(
                        Exit.BAD_INPUT, file + " has " + Files.size(source) + " bytes and is not an AWA backup");
            }
            return new BackupInput(file, Restoration.of(content(source)));
        } catch (NoSuchFileException e) {
            throw new CommandFailed(Exit.BAD_INPUT, "no such file: " + file);
        } catch (IOException e) {
            throw new CommandFailed(Exit.BAD_INPUT, "cannot read " + file + ": " + e);
        } catch (BadBackupException e) {
            throw notRestorable(file, e);
        } catch (OutOfMemoryError e) {
            throw new CommandFailed(
                    Exit.FAILED,
                    file + " begins like a backup, but does not fit into the heap of this command; run it again with"
                            + " a larger heap, such as AWA_JAVA_OPTS=-Xmx4g");
        }
    }

    /**
     * Reads the file, after checking that it begins like a backup. The file may be a pipe or a device, which has no
     * size and can be read only once.
     */
    private static byte[] content(Path source) throws IOException {
        try (var in = new PushbackInputStream(Files.newInputStream(source), BackupFile.MIN_BYTES)) {
            byte[] beginning = in.readNBytes(BackupFile.MIN_BYTES);
            BackupFile.checkBeginning(beginning);
            in.unread(beginning);
            return Files.isRegularFile(source)
                    ? Files.readAllBytes(source) // preferred, because it needs half as much memory as readNBytes
                    : in.readNBytes(Math.toIntExact(BackupFile.MAX_BYTES));
        }
    }

    static CommandFailed notRestorable(Path file, BadBackupException cause) {
        return new CommandFailed(Exit.BAD_INPUT, file + " cannot be restored: " + cause.getMessage());
    }

    /** Returns a human-readable summary of the backup's origin and size. */
    String describe() {
        BackupFile backup = restoration.backup();
        return "created " + backup.time() + " by cluster " + backup.cluster() + " at index " + backup.index() + ": "
                + restoration.nodes() + " nodes, " + restoration.keys() + " keys";
    }
}
