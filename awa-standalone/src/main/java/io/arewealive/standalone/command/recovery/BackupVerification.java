package io.arewealive.standalone.command.recovery;

import io.arewealive.core.base.files.Directories;
import io.arewealive.core.base.files.FileModes;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.storage.log.BadBackupException;
import io.arewealive.standalone.backup.BackupDirectory;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.LauncherPlan;
import io.arewealive.standalone.cli.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Verifies a backup by restoring it in a temporary directory. */
final class BackupVerification {

    private final Shell shell;
    private final @Nullable Path config;

    BackupVerification(Shell shell, @Nullable Path config) {
        this.shell = shell;
        this.config = config;
    }

    /** Verifies the given file, or else the newest scheduled backup, and prints the result. */
    void run(Optional<Path> given) throws IOException {
        BackupInput input = BackupInput.read(shell, given.orElseGet(this::newestScheduled));
        Path temporary = FileModes.createPrivateTempDirectory("awa-verify-");
        try {
            input.restoration().verify(temporary, Instant.now());
        } catch (BadBackupException e) {
            throw BackupInput.notRestorable(input.file(), e);
        } finally {
            Directories.delete(temporary);
        }
        shell.print(input.file() + " can be restored: " + input.describe());
    }

    private Path newestScheduled() {
        var plan = new LauncherPlan(config == null ? Map.of() : Map.of("awa.config", config.toString()));
        Path directory = ConfigLoader.find(plan, shell.sources().get(), "awa.backup.directory")
                .map(shell.sources().get().workingDirectory()::resolve)
                .orElseThrow(() ->
                        new CommandFailed(Exit.USAGE, "awa.backup.directory is not set here; specify the backup file"));
        try {
            return new BackupDirectory(directory)
                    .list().stream()
                            .reduce((older, newer) -> newer)
                            .orElseThrow(() -> new CommandFailed(
                                    Exit.BAD_INPUT,
                                    directory + " contains no scheduled backup; see why with: awa status"))
                            .file();
        } catch (IOException e) {
            throw new CommandFailed(
                    Exit.BAD_INPUT,
                    "cannot list " + directory + " (" + e + "); run this command as root or as the server's user");
        }
    }
}
