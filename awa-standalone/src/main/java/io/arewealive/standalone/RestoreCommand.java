package io.arewealive.standalone;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.node.Restoration;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.storage.log.BackupFile;
import io.arewealive.core.storage.log.BadBackupException;
import io.arewealive.standalone.backup.BackupDirectory;
import io.arewealive.standalone.system.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
            "This server becomes the first node and the only voter. The other nodes of the backup remain in the"
                    + " node table until servers with their names and empty data directories join."
        })
final class RestoreCommand implements Callable<Integer> {

    private final Shell shell;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Backup file; with --verify, the default is the newest scheduled backup.")
    private @Nullable Path given;

    @Option(
            names = "--verify",
            description = "Only prove that the backup can be restored, in a temporary directory. The server may run.")
    private boolean verify;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data directory of this server; it must be empty" + " or not exist.")
    private @Nullable Path data;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the data directory and the node name from this configuration file.")
    private @Nullable Path config;

    @Option(names = "--name", paramLabel = "N", description = "Name of this node.")
    private @Nullable String name;

    RestoreCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws IOException {
        if (verify) {
            verify(given == null ? newestScheduled() : given);
        } else if (given != null) {
            restore(given);
        } else {
            throw new CommandFailed(Exit.USAGE, "specify the backup file: awa restore FILE");
        }
        return Exit.DONE;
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
                    "cannot list " + directory + " (" + e + "); run this command as root or as the user of the server");
        }
    }

    private void verify(Path file) throws IOException {
        Restoration restoration = read(file);
        Path temporary = Files.createTempDirectory("awa-verify-");
        try {
            restoration.verify(temporary, Instant.now());
        } catch (BadBackupException e) {
            throw new CommandFailed(Exit.BAD_INPUT, file + " cannot be restored: " + e.getMessage());
        } finally {
            try (Stream<Path> files = Files.walk(temporary)) {
                for (Path each : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            }
        }
        shell.print(file + " can be restored: " + describe(restoration));
    }

    private static String describe(Restoration restoration) {
        BackupFile backup = restoration.backup();
        return "created " + backup.time() + " by cluster " + backup.cluster() + " at index " + backup.index() + ": "
                + restoration.nodes() + " nodes, " + restoration.keys() + " keys";
    }

    private void restore(Path file) {
        Path directory = new DataDirectoryFinder(shell.sources(), config).findNew(data, shell.servers());
        Restoration restoration = read(file);
        BackupFile backup = restoration.backup();
        AwaConfig settings = settings(directory);
        requireSameCluster(file, backup, settings);
        String own = settings.identity().name();
        UUID cluster = restoration.into(directory, own, Instant.now());
        List<String> said = new ArrayList<>(List.of(
                "restored " + file + ", " + describe(restoration),
                "it is a new cluster (" + cluster + ") with " + own + " as its only voter, in " + directory,
                "next: stop all running servers of the previous cluster; then start this one as " + own
                        + " with " + Installation.startCommand(directory)
                        + ", and the others with their own empty data directories and "
                        + (directory.equals(Installation.DATA)
                                ? "the command that this prints here: awa join-token create"
                                : "--join")));
        if (Ownership.belongsToRoot(directory)) {
            said.add("the data directory belongs to root: if the server runs as another user, change the owner"
                    + " first, with chown -R USER "
                    + directory);
        }
        shell.print(said);
    }

    private Restoration read(Path file) {
        Path source = shell.sources().get().workingDirectory().resolve(file);
        try {
            if (Files.size(source) > BackupFile.MAX_BYTES) {
                throw new CommandFailed(
                        Exit.BAD_INPUT, file + " has " + Files.size(source) + " bytes and is not an AWA backup");
            }
            return Restoration.of(Files.readAllBytes(source));
        } catch (NoSuchFileException e) {
            throw new CommandFailed(Exit.BAD_INPUT, "no such file: " + file);
        } catch (IOException e) {
            throw new CommandFailed(Exit.BAD_INPUT, "cannot read " + file + ": " + e);
        } catch (BadBackupException e) {
            throw new CommandFailed(Exit.BAD_INPUT, file + " cannot be restored: " + e.getMessage());
        }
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
