package io.arewealive.standalone.command.setup;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.security.InitException;
import io.arewealive.core.security.InitRequest;
import io.arewealive.core.settings.sources.ClusterInfo;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.system.CommandText;
import io.arewealive.standalone.system.Installation;
import io.arewealive.standalone.system.StartMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Holds the options that {@code awa init} and {@code awa join} share, and starts the packaged server (the systemd
 * service of the Debian or RPM package).
 */
final class NewServerOptions {

    @Option(
            names = "--dir",
            paramLabel = "D",
            description = "Directory for the files (default: /etc/awa if AWA is installed as a system package,"
                    + " otherwise the current directory).")
    private @Nullable Path directory;

    @Option(names = "--name", paramLabel = "N", description = "Name of this node (default: the host name).")
    private @Nullable String name;

    @Option(
            names = "--host",
            paramLabel = "H",
            description = "Address at which other nodes reach this node (default: an address of this machine).")
    private @Nullable String host;

    @Option(
            names = "--port",
            paramLabel = "P",
            description = "Port at which other nodes reach this node (default: 7800, or the next free one).")
    private @Nullable String port;

    @Option(names = "--no-start", description = "Do not start the systemd service that the system package installs.")
    private boolean noStart;

    /** Returns true if the command sets up the server that the Debian or RPM package installs. */
    boolean isPackagedServer(Shell shell) {
        Sources sources = shell.sources().get();
        return Installation.of(sources).isPackage()
                && (directory == null || directory.equals(sources.systemDirectory()));
    }

    Path directory(Shell shell) {
        if (!isPackagedServer(shell)) {
            return resolve(shell, directory == null ? Path.of("") : directory);
        }
        Path system = shell.sources().get().systemDirectory();
        if (!Files.isWritable(system)) {
            throw new CommandFailed(
                    Exit.NOT_ALLOWED,
                    "only root may set up the server of this machine in " + system + "; put sudo before the command");
        }
        return system;
    }

    static Path resolve(Shell shell, Path path) {
        Path home = shell.sources().get().workingDirectory();
        Path whole = home.resolve(path).normalize();
        return whole.startsWith(home) ? home.relativize(whole) : whole;
    }

    InitRequest request(
            Shell shell, Optional<Path> from, boolean renew, Optional<String> cluster, Optional<String> join) {
        // Take the default name and address from cluster_info.json. This command writes both values to node.properties,
        // which overrides cluster_info.json. Different defaults could therefore change the node's name or address by
        // accident.
        Path files = shell.sources().get().workingDirectory().resolve(directory(shell));
        Map<String, String> known =
                renew || Files.exists(files.resolve("node.properties")) ? Map.of() : ClusterInfo.settingsIn(files);
        try {
            return request(shell, known, from, renew, cluster, join);
        } catch (InitException e) {
            InitRequest unused = request(shell, Map.of(), from, renew, cluster, join); // throws if an option is invalid
            throw new CommandFailed(
                    e.exitCode(),
                    ClusterInfo.FILE
                            + " provides the defaults of --name, --host and --port; correct it, or specify the option: "
                            + e.getMessage());
        }
    }

    private InitRequest request(
            Shell shell,
            Map<String, String> known,
            Optional<Path> from,
            boolean renew,
            Optional<String> cluster,
            Optional<String> join) {
        return new InitRequest(
                directory(shell),
                from,
                renew,
                cluster,
                Optional.ofNullable(name).or(() -> Optional.ofNullable(known.get("awa.node.name"))),
                Optional.ofNullable(host).or(() -> Optional.ofNullable(known.get("awa.node.host"))),
                Optional.ofNullable(port)
                        .or(() ->
                                Optional.ofNullable(known.get("awa.node.port")).filter(any -> !any.equals("0"))),
                join);
    }

    /** Returns additional lines for the new settings file; only the packaged server needs any. */
    List<String> settings(Shell shell) {
        return isPackagedServer(shell) ? Installation.serverSettings() : List.of();
    }

    /**
     * Starts the packaged server and returns true. If this command cannot or must not start the server, prints the
     * command that starts it and returns false.
     *
     * @param marker the option that applies to the first start only
     */
    boolean start(Shell shell, Optional<StartMarker> marker) throws InterruptedException {
        if (!isPackagedServer(shell)) {
            Path files = directory(shell);
            String config = files.toString().isEmpty()
                    ? ""
                    : " --config " + CommandText.argument(files.resolve("node.properties"));
            shell.print("next, start this server: awa server" + config
                    + marker.map(once -> " " + once.option()).orElse(""));
            return false;
        }
        mark(marker);
        if (noStart || !Installation.hasSystemd() || !Ownership.isRoot()) {
            shell.print("next, start this server: " + Installation.startCommand(Installation.DATA));
            return false;
        }
        if (!Installation.startService()) {
            throw new CommandFailed(
                    Exit.FAILED,
                    "the files were written, but the service awa did not start; see why with: journalctl -u awa -n 20"
                            + "\n(if this host replaces an offline node of the same name, use the option --replace of"
                            + " awa join)");
        }
        shell.print("started the service awa, which will also start at boot");
        return true;
    }

    /**
     * Creates the given {@link StartMarker}, if any. First deletes any markers that an earlier command left behind
     * because its server never joined a cluster.
     */
    private static void mark(Optional<StartMarker> marker) {
        try {
            StartMarker.deleteAll(Installation.DATA);
            if (marker.isPresent()) {
                marker.get().create(Installation.DATA);
            }
        } catch (IOException e) {
            throw new CommandFailed(
                    Exit.FAILED,
                    "cannot write to " + Installation.DATA + " (" + e
                            + "); run this command as root, or reinstall the package");
        }
    }
}
