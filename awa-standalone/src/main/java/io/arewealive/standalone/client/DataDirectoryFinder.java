package io.arewealive.standalone.client;

import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.LauncherPlan;
import io.arewealive.standalone.control.Servers;
import io.arewealive.standalone.system.CommandText;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the data directory by the same rules as the server. It reads nothing else from the configuration files, since a
 * user with read-only access cannot read all of them.
 */
public final class DataDirectoryFinder {

    private static final String KEY = "awa.data";
    private static final String VARIABLE = "AWA_DATA";
    private static final String DEFAULT_DIRECTORY = "data";
    private static final int MAX_LISTED = 10;
    private static final List<String> FILES = List.of("awa.properties", "node.properties", "cluster.properties");

    private final Supplier<Sources> sources;
    private final @Nullable Path config;

    public DataDirectoryFinder(Supplier<Sources> sources, @Nullable Path config) {
        this.sources = sources;
        this.config = config;
    }

    /** Returns the data directory given by the option, or else by the settings, or else the default directory. */
    public Path find(@Nullable Path option) {
        return resolve(findConfigured(option).orElse(DEFAULT_DIRECTORY));
    }

    /**
     * Returns the data directory of a running server, wherever the server was started. If no directory is configured
     * and the working directory contains no server data, returns the data directory of the only server on this machine.
     */
    public Path findServer(@Nullable Path option, Servers servers) {
        Optional<String> configured = findConfigured(option);
        Path here = resolve(DEFAULT_DIRECTORY);
        if (configured.isPresent() || Files.exists(here.resolve("identity"))) {
            return configured.map(this::resolve).orElse(here);
        }
        List<Path> running = servers.here();
        if (running.size() > 1) {
            throw new CommandFailed(
                    Exit.USAGE,
                    running.size() + " servers are running on this machine; select one by its data directory:"
                            + running.stream()
                                    .limit(MAX_LISTED)
                                    .map(data -> "\n  --data " + CommandText.argument(data))
                                    .collect(Collectors.joining()));
        }
        return running.isEmpty() ? here : running.get(0);
    }

    /**
     * Returns the data directory for a new server; the directory need not exist yet. If no directory is configured,
     * returns the default directory in the working directory.
     *
     * @throws CommandFailed if no directory is configured, and the working directory contains neither server settings
     *     nor the default directory
     */
    public Path findNew(@Nullable Path option, Servers servers) {
        Optional<String> configured = findConfigured(option);
        Path home = sources.get().workingDirectory();
        boolean isHome = Files.exists(home.resolve(DEFAULT_DIRECTORY))
                || Stream.concat(FILES.stream(), Stream.of("cluster_info.json"))
                        .anyMatch(name -> Files.exists(home.resolve(name)));
        if (configured.isEmpty() && !isHome) {
            List<Path> others = servers.here();
            throw new CommandFailed(
                    Exit.USAGE,
                    "no data directory is specified, and there are no server settings in " + home
                            + "; specify the empty data directory of this server with --data DIR"
                            + (others.isEmpty()
                                    ? ""
                                    : " (a server on this machine has its data in " + others.get(0) + ")"));
        }
        return resolve(configured.orElse(DEFAULT_DIRECTORY));
    }

    private Path resolve(String directory) {
        try {
            return sources.get().workingDirectory().resolve(directory).normalize();
        } catch (InvalidPathException e) {
            throw new CommandFailed(
                    Exit.CONFIGURATION,
                    KEY + "=" + directory + " is not a path (" + e.getReason()
                            + "); in a properties file, write paths with forward slashes");
        }
    }

    private Optional<String> findConfigured(@Nullable Path option) {
        Sources all = sources.get();
        if (option != null) {
            return Optional.of(option.toString());
        }
        if (config == null && !hasConfigurationFiles(all)) {
            return Optional.ofNullable(all.systemProperties().get(KEY))
                    .or(() -> Optional.ofNullable(all.environment().get(VARIABLE)));
        }
        Map<String, String> options = config == null ? Map.of() : Map.of("awa.config", config.toString());
        Optional<String> configured = ConfigLoader.find(new LauncherPlan(options), all, KEY);
        if (configured.filter("memory"::equals).isPresent()) {
            throw new CommandFailed(
                    Exit.NO_SERVER, "awa.data=memory: commands cannot find a server without a data directory");
        }
        return configured;
    }

    /**
     * Returns true if there are any configuration files. This check avoids loading the configuration needlessly, which
     * takes as long as the rest of a quick command.
     */
    private static boolean hasConfigurationFiles(Sources all) {
        return FILES.stream()
                        .anyMatch(name -> Files.exists(all.workingDirectory().resolve(name)))
                || Files.isDirectory(all.systemDirectory())
                || all.systemProperties().containsKey("awa.config")
                || all.environment().containsKey("AWA_CONFIG");
    }
}
