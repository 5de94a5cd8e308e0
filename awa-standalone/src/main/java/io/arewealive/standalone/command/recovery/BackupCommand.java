package io.arewealive.standalone.command.recovery;

import io.arewealive.core.base.files.PrivateFile;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.storage.log.BackupFile;
import io.arewealive.core.storage.log.BadBackupException;
import io.arewealive.internal.show.FailureText;
import io.arewealive.jmx.Server;
import io.arewealive.log.BackupOutcome;
import io.arewealive.log.Log;
import io.arewealive.standalone.backup.BackupDownload;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.Outcomes;
import jakarta.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the replicated state of the cluster into a file. */
@Command(
        name = "backup",
        description = "Back up the cluster's node table, key-value store, settings and events to a file.",
        footer = {
            "",
            "The backup contains every change that was acknowledged before the backup started. It"
                    + " includes all values in the key-value store, so keep it where only you can read it. Use"
                    + " awa restore to create a new cluster from the backup."
        })
public final class BackupCommand extends ServerCommand {

    private static final int NOT_NOW = 107;

    @Parameters(paramLabel = "FILE", description = "The backup file; it is created with mode 0600.")
    private Path file = Path.of("");

    @Option(names = "--force", description = "Overwrite an existing file.")
    private boolean force;

    public BackupCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected int execute(Server server) {
        Path target = shell().sources().get().workingDirectory().resolve(file);
        if (!force && Files.exists(target)) {
            throw new CommandFailed(
                    Exit.FAILED, file + " already exists; choose another file, or overwrite it with --force");
        }
        FetchedBackup copied = fetchBackup(server.log());
        try {
            if (force) {
                PrivateFile.write(target, copied.file().array(), PrivateFile.OWNER);
            } else {
                PrivateFile.create(target, copied.file().array(), PrivateFile.OWNER);
            }
        } catch (IOException e) {
            throw new CommandFailed(Exit.FAILED, "cannot write " + file + " (" + e + "); choose another file");
        }
        print(copied.ready());
        return Exit.DONE;
    }

    /** A fetched backup, with the server's description of it. */
    private record FetchedBackup(BackupOutcome.Ready ready, Bytes file) {}

    /**
     * Prepares and fetches a backup, with one retry. A server has only the backup that it prepared itself, so the
     * backup must be prepared again if the connection moves to another server or the server restarts.
     */
    private FetchedBackup fetchBackup(Log log) {
        BackupOutcome.Ready first = prepare(log);
        try {
            return new FetchedBackup(first, Bytes.owning(fetch(log, first)));
        } catch (IllegalStateException gone) {
            BackupOutcome.Ready second = prepare(log);
            try {
                return new FetchedBackup(second, Bytes.owning(fetch(log, second)));
            } catch (IllegalStateException e) {
                throw new CommandFailed(
                        NOT_NOW,
                        "nothing was written: the server lost the prepared backup twice before it was fetched"
                                + " completely (" + e.getMessage()
                                + "); try again, or select one server with --at");
            }
        }
    }

    private BackupOutcome.Ready prepare(Log log) {
        BackupOutcome outcome = log.backup(serverOptions().timeout());
        if (outcome instanceof BackupOutcome.NoQuorum none) {
            throw new CommandFailed(
                    Outcomes.NO_QUORUM, FailureText.withCause("no quorum", ", nothing was written", none.message()));
        }
        if (outcome instanceof BackupOutcome.NotNow later) {
            throw new CommandFailed(NOT_NOW, "nothing was written: " + later.message());
        }
        return (BackupOutcome.Ready) outcome;
    }

    /** Fetches the whole backup and verifies it. */
    private static byte[] fetch(Log log, BackupOutcome.Ready ready) {
        if (ready.bytes() > BackupFile.MAX_BYTES) {
            throw new CommandFailed(
                    Exit.FAILED, "the backup has " + ready.bytes() + " bytes, which is too large for" + " one file");
        }
        byte[] all = BackupDownload.fetch(log, ready);
        try {
            BackupFile.read(all);
            return all;
        } catch (BadBackupException e) {
            throw new CommandFailed(Exit.FAILED, "the server sent an invalid backup: " + e.getMessage());
        }
    }

    private void print(BackupOutcome.Ready ready) {
        if (printing().json()) {
            shell().print(JsonText.pretty(Json.createObjectBuilder()
                    .add("file", file.toString())
                    .add("bytes", ready.bytes())
                    .add("index", ready.index())
                    .add("version", ready.version())
                    .add("revision", ready.revision())
                    .build()));
        } else {
            shell().print(file + ": " + ready.bytes() + " bytes, log index " + ready.index() + ", node table version "
                    + ready.version() + ", key-value revision " + ready.revision());
        }
    }
}
