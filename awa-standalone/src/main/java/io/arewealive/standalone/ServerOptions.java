package io.arewealive.standalone;

import io.arewealive.jmx.Server;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options that select the server and limit the time to wait. */
final class ServerOptions {

    @Option(
            names = "--at",
            paramLabel = "HOST:PORT",
            description = "Connect to the server with this JMX port, as the user in the settings (awa.jmx.client).")
    private @Nullable String at;

    @Option(names = "--data", paramLabel = "DIR", description = "Connect to the server with this data directory.")
    private @Nullable Path data;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Read the data directory from this" + " configuration file.")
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

    Server connect(Shell shell) {
        if (at != null) {
            return shell.servers().at(new ServerAccess(ConfigGroup.read(shell, this)).to(at), timeout);
        }
        return shell.servers().of(dataDirectory(shell), timeout);
    }

    /**
     * Returns the data directory. The result is kept for the duration of the command, so that it does not switch to another server while
     * the selected one is unavailable.
     */
    synchronized Path dataDirectory(Shell shell) {
        if (resolvedDirectory == null) {
            resolvedDirectory = new DataDirectoryFinder(shell.sources(), config).findServer(data, shell.servers());
        }
        return resolvedDirectory;
    }

    /** Returns whether the server was selected by its address, so that its data directory is unknown. */
    boolean isSelectedByAddress() {
        return at != null;
    }

    Duration timeout() {
        return timeout;
    }

    /** Extends the timeout, for an operation that takes long. */
    void waitAtLeast(Duration least) {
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
}
