package io.arewealive.standalone.command.recovery;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.node.recovery.Restoration;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.storage.log.BackupFile;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.LauncherPlan;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.DataDirectoryFinder;
import io.arewealive.standalone.system.Installation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a new cluster from a backup, in the empty data directory of a stopped server. */
@Command(
        name = "restore",
        description = "Create a new cluster from a backup, in the empty data directory of this stopped server.",
        footer = {
            "",
            "This server becomes the first node and the only voter. The other nodes in the backup"
                    + " remain in the node table until servers with the same names and empty data directories"
                    + " join."
        })
public final class RestoreCommand implements Callable<Integer> {

    private final Shell shell;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Backup file; with --verify, the default is the newest scheduled backup.")
    private @Nullable Path given;

    @Option(
            names = "--verify",
            description = "Only verify that the backup can be restored, using a temporary directory. The server can"
                    + " keep running.")
    private boolean verify;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory of this server; it must be empty" + " or not exist.")
    private @Nullable Path data;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the location of the data directory and the node name from this configuration file.")
    private @Nullable Path config;

    @Option(names = "--name", paramLabel = "N", description = "Name of this node.")
    private @Nullable String name;

    public RestoreCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws IOException {
        if (verify) {
            new BackupVerification(shell, config).run(Optional.ofNullable(given));
        } else if (given != null) {
            restore(given);
        } else {
            throw new CommandFailed(Exit.USAGE, "specify the backup file: awa restore FILE");
        }
        return Exit.DONE;
    }

    private void restore(Path file) {
        Path directory = new DataDirectoryFinder(shell.sources(), config).findNew(data, shell.servers());
        BackupInput input = BackupInput.read(shell, file);
        Restoration restoration = input.restoration();
        BackupFile backup = restoration.backup();
        AwaConfig settings = settings(directory);
        requireSameCluster(file, backup, settings);
        String own = settings.identity().name();
        UUID cluster = restoration.into(directory, own, Instant.now());
        List<String> said = new ArrayList<>(List.of(
                "restored " + file + ", " + input.describe(),
                "this is a new cluster (" + cluster + ") with " + own + " as its only voter, in " + directory,
                "next: stop all running servers of the previous cluster; then start this one as " + own
                        + " with " + Installation.startCommand(directory)
                        + ", and add the other servers, each with an empty data directory, using "
                        + (directory.equals(Installation.DATA)
                                ? "the awa join command that you get by running this here: awa join-token create"
                                : "--join")));
        restoration
                .maintenanceEnds(Instant.now())
                .forEach((node, end) -> said.add(
                        node + " stays in maintenance until " + end + ", as in the backup; see awa maintenance off"));
        if (Ownership.belongsToRoot(directory)) {
            said.add("the data directory belongs to root: if the server runs as another user, change the owner"
                    + " first, with chown -R USER "
                    + directory);
        }
        shell.print(said);
    }

    private AwaConfig settings(Path directory) {
        Map<String, String> options = new TreeMap<>(Map.of("awa.data", directory.toString()));
        if (config != null) {
            options.put("awa.config", config.toString());
        }
        if (name != null) {
            options.put("awa.node.name", name);
        }
        return ConfigLoader.load(new LauncherPlan(options), shell.sources().get());
    }

    private void requireSameCluster(Path file, BackupFile backup, AwaConfig settings) {
        String own = settings.identity().cluster();
        if (!own.equals(backup.cluster())) {
            throw new CommandFailed(
                    Exit.BAD_INPUT,
                    file + " is a backup of cluster " + backup.cluster() + ", but the settings here are for"
                            + " cluster "
                            + own + "; set awa.cluster=" + backup.cluster()
                            + " for this server, or specify its configuration file with --config");
        }
    }
}
