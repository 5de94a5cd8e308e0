package io.arewealive.standalone.control;

import java.io.IOException;
import java.rmi.server.RemoteServer;
import java.rmi.server.ServerNotActiveException;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.management.remote.rmi.RMIConnection;
import javax.management.remote.rmi.RMIServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The object in the RMI registry. It forwards each client to the connector of the user that the client names, and that
 * connector verifies the password.
 */
final class RegistryEndpoint implements RMIServer {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryEndpoint.class);
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<String, RoleServer> servers;
    private final String version;
    private long reportedNanos;
    private long rejectedLogins;

    /**
     * Creates the endpoint.
     *
     * @param servers the connectors by user name; at least one
     */
    RegistryEndpoint(Map<String, RoleServer> servers) throws IOException {
        this.servers = Map.copyOf(servers);
        this.version = servers.values().iterator().next().getVersion();
        this.reportedNanos = System.nanoTime() - REPORT_INTERVAL_NANOS;
    }

    @Override
    public String getVersion() {
        return version;
    }

    @Override
    public RMIConnection newClient(@Nullable Object credentials) throws IOException {
        RoleServer server = credentials instanceof String[] pair && pair.length == 2 && pair[0] != null
                ? servers.get(pair[0])
                : null;
        try {
            if (server == null) {
                throw new SecurityException("wrong user or password");
            }
            return server.newClient(credentials);
        } catch (SecurityException e) {
            reportRejection();
            throw e;
        }
    }

    /** Logs rejected logins at most once a minute. */
    private synchronized void reportRejection() {
        rejectedLogins++;
        long now = System.nanoTime();
        if (now - reportedNanos >= REPORT_INTERVAL_NANOS) {
            LOG.warn(
                    "jmx refused a wrong user or password from {}; failed logins since startup: {}",
                    caller(),
                    rejectedLogins);
            reportedNanos = now;
        }
    }

    private static String caller() {
        try {
            return AcceptedSocket.describeClient(RemoteServer.getClientHost());
        } catch (ServerNotActiveException e) {
            return "here";
        }
    }
}
