package io.arewealive.standalone.client;

import io.arewealive.config.Setting;
import io.arewealive.core.security.ClientTls;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.core.security.InitException;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.control.Access;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * Provides the credentials and trusted certificates for the server that {@code --at} selects. Both come from the client
 * settings, or else from the server settings. They are not command-line options, because every user of the machine can
 * read the command lines of processes.
 */
final class ServerAccess {

    private static final String USERS = "awa.jmx.users.";
    private static final String PASSWORD = ".password";
    private static final String TRUST = "awa.jmx.client.trust";
    private static final Pattern HOST =
            Pattern.compile("(?:service:jmx:rmi:(?://[^/]*)?/jndi/rmi://)?(\\[[^]]+]|[^/:]+):\\d+(?:/.*)?");

    private final AwaConfig config;

    ServerAccess(AwaConfig config) {
        this.config = config;
    }

    Access to(String address) {
        String user =
                config.setting("awa.jmx.client.user").or(this::defaultUser).orElse("");
        String password = config.setting("awa.jmx.client.password")
                .or(() -> config.setting(USERS + user + PASSWORD))
                .orElse("");
        if (user.isEmpty() != password.isEmpty()) {
            throw new CommandFailed(
                    Exit.CONFIGURATION,
                    "awa.jmx.client.user and awa.jmx.client.password must be set together; one of them is missing");
        }
        Optional<SSLContext> tls = sslContext();
        if (tls.isEmpty() && !user.isEmpty() && !isLocal(address)) {
            throw new CommandFailed(
                    Exit.CONFIGURATION,
                    address
                            + " is on another machine, and without TLS the password would be sent in clear text;"
                            + " set " + TRUST + " to a PEM file with the certificate of the cluster, or"
                            + " awa.security.keystore to its keystore");
        }
        return new Access(address, user, password, tls);
    }

    /** Returns a user whose password is in the settings, an operator if possible. */
    private Optional<String> defaultUser() {
        return config.settings().stream()
                .map(Setting::key)
                .filter(key -> key.startsWith(USERS) && key.endsWith(PASSWORD))
                .map(key -> key.substring(USERS.length(), key.length() - PASSWORD.length()))
                .min(Comparator.comparing((String name) -> !isOperator(name)).thenComparing(name -> name));
    }

    private boolean isOperator(String name) {
        return config.setting(USERS + name + ".role").filter("operator"::equals).isPresent();
    }

    private Optional<SSLContext> sslContext() {
        try {
            Optional<String> pem = config.setting(TRUST);
            return pem.isPresent()
                    ? pem.map(file -> ClientTls.trustingSigned(Path.of(file), InstantSource.system()))
                    : config.security()
                            .keystore()
                            .map(file -> ClusterKeys.open(
                                            file, config.security().password().orElse(""), InstantSource.system())
                                    .clientContext());
        } catch (InitException e) {
            String setting = config.setting(TRUST).isPresent() ? TRUST : "awa.security.keystore";
            throw new CommandFailed(Exit.CONFIGURATION, setting + ": " + e.getMessage());
        }
    }

    private static boolean isLocal(String address) {
        Matcher matcher = HOST.matcher(address);
        try {
            return matcher.matches() && InetAddress.getByName(matcher.group(1)).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
