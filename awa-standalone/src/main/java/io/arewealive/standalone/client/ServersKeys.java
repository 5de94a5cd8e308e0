package io.arewealive.standalone.client;

import io.arewealive.config.ConfigException;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.InitException;
import io.arewealive.core.settings.AwaConfig.Security;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.settings.types.KeystoreSettings;
import io.arewealive.core.storage.log.KnownNodes;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Opens the cluster's keys for commands. */
public final class ServersKeys {

    public static final String SETTING = "awa.security.keystore";

    private final Shell shell;
    private final ServerOptions serverOptions;

    public ServersKeys(Shell shell, ServerOptions serverOptions) {
        this.shell = shell;
        this.serverOptions = serverOptions;
    }

    /** Opens the keystore that the settings name; empty if they name no keystore. */
    public static Optional<ClusterKeys> of(Security security) {
        return security.keystore().map(file -> open(file, security.password()));
    }

    /** Returns the keys of a running server on this machine, wherever it was started. */
    public static ClusterKeys of(Server server) {
        KeystoreSettings keystore = server.settings().effective().stream()
                .filter(setting -> setting.key().equals(SETTING))
                .findFirst()
                .map(setting -> KeystoreSettings.at(Path.of(setting.value())))
                .orElseThrow(() -> new CommandFailed(
                        Exit.CONFIGURATION,
                        "this server has no keys; create TLS keys with awa init, and then restart" + " the server"));
        if (Files.exists(keystore.file()) && !Files.isReadable(keystore.file())) {
            throw new CommandFailed(
                    Exit.NOT_ALLOWED,
                    "only root and the server's user may read " + keystore.file() + "; put sudo before the command");
        }
        return open(keystore.file(), keystore.password());
    }

    private static ClusterKeys open(Path file, Optional<String> password) {
        return ClusterKeys.open(file, password.orElse(""), InstantSource.system());
    }

    /**
     * Returns the keys for querying other nodes; empty if the nodes do not use TLS. The keys are opened with the
     * settings that a server would use if it were started here. If some settings are invalid, this method reports the
     * problems and uses the valid settings.
     *
     * @throws CommandFailed if the keys are required or configured but cannot be opened; the message names the setting
     */
    public Optional<ClusterKeys> open(KnownNodes known) {
        Security security = security();
        if (security.keystore().isEmpty()) {
            if (known.security().equals("tls")) {
                throw new CommandFailed(
                        Exit.CONFIGURATION,
                        "they use TLS, but no keys are configured here; specify the cluster's keystore in " + SETTING
                                + ", or the server's configuration file with --config FILE");
            }
            return Optional.empty();
        }
        try {
            return of(security);
        } catch (InitException e) {
            throw new CommandFailed(Exit.CONFIGURATION, SETTING + ": " + e.getMessage());
        }
    }

    private Security security() {
        try {
            return serverOptions.settings(shell).security();
        } catch (ConfigException e) {
            // Do not report the problems for an embedded node. Its settings only appear invalid here, because the
            // application supplies further settings and resources.
            if (!shell.servers().isEmbedded(serverOptions.dataDirectory(shell))) {
                shell.say("awa: a server cannot start here with these settings:");
                e.problems().forEach(problem -> shell.say("  " + problem));
            }
            return ConfigLoader.security(serverOptions.plan(), shell.sources().get());
        }
    }
}
