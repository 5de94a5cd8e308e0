package io.arewealive.standalone.client;

import io.arewealive.config.ConfigException;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.settings.sources.Sources;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.LauncherPlan;
import io.arewealive.standalone.cli.Seconds;
import io.arewealive.standalone.cli.Shell;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select the server and set the timeout. */
public final class ServerOptions {

    @Option(
            names = "--at",
            paramLabel = "HOST:PORT",
            description =
                    "Connect to the server at this JMX address, as the user configured in the awa.jmx.client settings.")
    private @Nullable String at;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Connect to the local server that uses this data directory.")
    private @Nullable Path data;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the location of the data directory from this configuration file.")
    private @Nullable Path config;

    @Option(
            names = "--timeout",
            paramLabel = "S",
            converter = Seconds.class,
            description = "Timeout in seconds, or with a unit (500ms, 2m).")
    private Duration timeout = Duration.ofSeconds(5);

    @Option(names = "--no-input", description = "Never prompt for input.")
    private boolean noInput;

    private @Nullable Path resolvedDirectory;

    public Server connect(Shell shell) {
        if (at != null) {
            return shell.servers().at(new ServerAccess(clientSettings(shell)).to(at), timeout);
        }
        return shell.servers().of(dataDirectory(shell), timeout);
    }

    /**
     * Returns the data directory. The result is cached, so that the command does not switch to another server while the
     * selected server is unavailable.
     */
    public synchronized Path dataDirectory(Shell shell) {
        if (resolvedDirectory == null) {
            resolvedDirectory = new DataDirectoryFinder(shell.sources(), config).findServer(data, shell.servers());
        }
        return resolvedDirectory;
    }

    /** Returns whether the server was selected by its address, so that its data directory is unknown. */
    public boolean isSelectedByAddress() {
        return at != null;
    }

    public Duration timeout() {
        return timeout;
    }

    /** Raises the timeout to at least the given duration, for a slow operation. */
    public void waitAtLeast(Duration least) {
        timeout = Collections.max(List.of(timeout, least));
    }

    boolean noInput() {
        return noInput;
    }

    @Nullable Path data() {
        return data;
    }

    @Nullable Path config() {
        return config;
    }

    /** Returns the settings that a server started with these options would use. */
    public AwaConfig settings(Shell shell) {
        return ConfigLoader.load(plan(), shell.sources().get());
    }

    /**
     * Loads the settings for a JMX client. If loading fails, it is repeated without the environment variables that
     * configure a node, such as {@code AWA_DISCOVERY}. In an application's container, these variables can be invalid
     * for a standalone server, and a client needs none of them.
     */
    private AwaConfig clientSettings(Shell shell) {
        try {
            return settings(shell);
        } catch (ConfigException e) {
            Sources all = shell.sources().get();
            Map<String, String> environment = new TreeMap<>(all.environment());
            environment
                    .keySet()
                    .removeIf(name -> name.matches("AWA_(DISCOVERY|STORE|TIE_BREAKER|WITNESS|NODE|BIND).*"));
            return ConfigLoader.load(
                    plan(),
                    new Sources(
                            all.systemProperties(),
                            environment,
                            all.workingDirectory(),
                            all.systemDirectory(),
                            all.hostName()));
        }
    }

    LauncherPlan plan() {
        Map<String, String> options = new TreeMap<>();
        if (data != null) {
            options.put("awa.data", data.toString());
        }
        if (config != null) {
            options.put("awa.config", config.toString());
        }
        return new LauncherPlan(options);
    }
}
