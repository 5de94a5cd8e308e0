package io.arewealive.standalone.command.setup;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.security.PortableKeys;
import io.arewealive.core.storage.discovery.RegisteredCluster;
import io.arewealive.core.storage.pool.UrlLogin;
import io.arewealive.internal.show.FailureText;
import io.arewealive.internal.show.Masking;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.TextFile;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code awa join} finds the cluster of an application in the application's database. */
final class ApplicationOptions {
    private static final int MAX_PASSWORD_BYTES = 16 * 1_024;

    @Option(names = "--cluster", paramLabel = "C", description = "With a JDBC URL: name of the application's cluster.")
    private @Nullable String cluster;

    @Option(names = "--user", paramLabel = "U", description = "With a JDBC URL: database user. Read access is enough.")
    private @Nullable String user;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "With a JDBC URL: file with the database password, or - to read it from stdin.")
    private @Nullable String passwordFile;

    @Option(
            names = "--schema",
            paramLabel = "S",
            description = "With a JDBC URL: schema of the table awa_discovery (default: the user's default schema).")
    private @Nullable String schema;

    /**
     * The application's cluster.
     *
     * @param addresses the addresses of its instances, separated by commas
     */
    record Application(String cluster, String addresses, PortableKeys keys) {}

    boolean isAnyGiven() {
        return cluster != null || user != null || passwordFile != null || schema != null;
    }

    Application find(Shell shell, String url) {
        String name = Optional.ofNullable(cluster)
                .orElseThrow(() -> new CommandFailed(
                        Exit.USAGE, "a JDBC URL requires --cluster with the name of the application's cluster"));
        RegisteredCluster found = read(shell, url, name);
        if (found.addresses().isEmpty()) {
            throw new CommandFailed(
                    Exit.NO_SERVER,
                    "no instance of cluster " + name + " is registered in this database; check --cluster, start the"
                            + " application, and run this command again");
        }
        String addresses = String.join(",", found.addresses());
        DiscoveryRow keys = found.keys()
                .orElseThrow(() -> new CommandFailed(
                        Exit.CONFIGURATION,
                        "cluster " + name + " does not store its keys in the database; if they are in a directory, run:"
                                + " awa init --from DIRECTORY --join " + addresses));
        return new Application(name, addresses, keys.decode(values -> new PortableKeys(values.next(), values.next())));
    }

    private RegisteredCluster read(Shell shell, String url, String name) {
        Optional<String> password = Optional.ofNullable(passwordFile)
                .map(file -> TextFile.read(shell, file, MAX_PASSWORD_BYTES, "the database password"))
                .map(text -> text.lines().findFirst().orElse(""));
        try {
            return RegisteredCluster.read(
                    new UrlLogin(url, Optional.ofNullable(user), password), name, Optional.ofNullable(schema));
        } catch (SQLException e) {
            throw new CommandFailed(
                    Exit.NO_SERVER,
                    "the table awa_discovery cannot be read: "
                            + new Masking(password.stream()).apply(FailureText.of(e)));
        }
    }
}
