package io.arewealive.standalone.command.recovery;

import io.arewealive.core.node.recovery.ForcedRecovery;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.DataDirectoryFinder;
import io.arewealive.standalone.system.CommandText;
import io.arewealive.standalone.system.Installation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Forces a node to continue after the permanent loss of the quorum. Works on the data directory of a stopped server.
 */
@Command(
        name = "recover",
        description =
                "Force this stopped server to continue alone, after a majority of the voters is permanently" + " lost.",
        footer = {
            "",
            "Use this command only if the data directories of a majority of the voters cannot be"
                    + " recovered. Run it on only one surviving server: the server with the highest version."
        })
public final class RecoverCommand implements Callable<Integer> {

    private final Shell shell;

    @Option(names = "--data", paramLabel = "DIR", description = "Data directory of the surviving server.")
    private @Nullable Path data;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the location of the data directory from this configuration file.")
    private @Nullable Path config;

    @Option(
            names = "--force",
            description = "Execute the recovery. Without this option, the command only shows" + " what it would do.")
    private boolean force;

    public RecoverCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() {
        Path directory = new DataDirectoryFinder(shell.sources(), config).findServer(data, shell.servers());
        try (ForcedRecovery survivor = ForcedRecovery.in(directory)) {
            if (!force) {
                explain(survivor, directory).forEach(shell::say);
                return Exit.FAILED;
            }
            requireLostQuorum(survivor);
            Path previous = survivor.recover(Instant.now());
            shell.print(List.of(
                    survivor.name() + " continues alone in epoch " + (survivor.epoch() + 1) + ", with version "
                            + survivor.version() + " of the node table",
                    "its previous log is kept in " + previous + "; that log is no longer used",
                    "next: start this server as before (" + Installation.startCommand(directory)
                            + "), then start the other servers one by one; they will copy all data from this server"));
            return Exit.DONE;
        }
    }

    private static void requireLostQuorum(ForcedRecovery survivor) {
        List<String> there = survivor.reachableMajority();
        if (!there.isEmpty()) {
            throw new CommandFailed(
                    Exit.FAILED,
                    "the quorum is not lost: " + String.join(", ", there) + " can be reached at the port"
                            + (there.size() == 1 ? "" : "s") + " listed in the node table, and together with "
                            + survivor.name() + " they are a majority. Nothing was changed. Start " + survivor.name()
                            + " again; to recover without those nodes anyway, stop them first");
        }
    }

    private static List<String> explain(ForcedRecovery survivor, Path directory) {
        return List.of(
                "awa: nothing was changed: this requires --force. It would make " + survivor.name() + " (" + directory
                        + ") continue without the other nodes:",
                "  - The voters are " + String.join(", ", survivor.voters()) + ". Afterwards, only " + survivor.name()
                        + " votes, in epoch " + (survivor.epoch() + 1) + ", until other nodes have caught up.",
                "  - It has version " + survivor.version() + " of the node table"
                        + survivor.lastChange()
                                .map(time -> ", last changed at " + time)
                                .orElse("")
                        + ". Changes that other nodes acknowledged but that never reached this node will be lost.",
                "  - When the other nodes reconnect, they set their logs aside and copy all data from this node."
                        + " Until then, they continue as before. If a majority of them is still running somewhere,"
                        + " stop those nodes first, or the changes that they acknowledge from now on will also"
                        + " be lost.",
                "  - Do this only if the data directories of a majority cannot be recovered, and on one server"
                        + " only, the one with the highest version: awa recover --force --data "
                        + CommandText.argument(directory));
    }
}
