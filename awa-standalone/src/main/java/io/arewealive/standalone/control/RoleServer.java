package io.arewealive.standalone.control;

import java.io.IOException;
import java.rmi.server.RMIClientSocketFactory;
import java.rmi.server.RMIServerSocketFactory;
import java.util.Map;
import javax.management.MBeanServer;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnection;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.management.remote.rmi.RMIJRMPServerImpl;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/** A JMX connector for one user. It deserializes only the classes that are needed for management. */
final class RoleServer extends RMIJRMPServerImpl {

    /** The deserialization filter for calls. The array limit allows two encoded values of 1 MiB in one call. */
    private static final String OBJECT_FILTER =
            "java.lang.**;java.util.**;javax.management.**;java.rmi.**;javax.security.auth.**;maxdepth=20;maxarray=2300000;!*";

    static final String CREDENTIALS_FILTER = "java.lang.String;maxdepth=2;maxarray=2;maxbytes=10000;!*";

    private static final String LOOPBACK = "127.0.0.1";

    private final String host;

    private RoleServer(String host, SocketSettings place, Map<String, Object> environment) throws IOException {
        super(place.port(), place.callers().orElse(null), place.sockets(), environment);
        this.host = host;
    }

    /**
     * The network configuration of connectors.
     *
     * @param port the port to listen on; 0 for any free port
     * @param callers creates the client sockets; empty for plain sockets
     * @param sockets creates the server sockets
     */
    record SocketSettings(
            int port, java.util.Optional<RMIClientSocketFactory> callers, RMIServerSocketFactory sockets) {}

    /**
     * A connector and its server object.
     *
     * @param connector for starting and stopping
     * @param server admits clients with the right password
     */
    record CreatedConnector(RMIConnectorServer connector, RoleServer server) {}

    /** Creates a connector that is not started yet. */
    static CreatedConnector of(String host, SocketSettings place, Password password, RoleGuard guard, MBeanServer beans)
            throws IOException {
        Map<String, Object> environment = Map.of(
                JMXConnectorServer.AUTHENTICATOR, password,
                RMIConnectorServer.SERIAL_FILTER_PATTERN, OBJECT_FILTER,
                RMIConnectorServer.CREDENTIALS_FILTER_PATTERN, CREDENTIALS_FILTER);
        var server = new RoleServer(host, place, environment);
        // The constructor below requires a URL. Clients do not use that URL, because they connect through the stub.
        var url = new JMXServiceURL("rmi", LOOPBACK, 0);
        var connector = new RMIConnectorServer(url, environment, server, beans);
        connector.setMBeanServerForwarder(guard.forwarder());
        return new CreatedConnector(connector, server);
    }

    @Override
    protected void export() throws IOException {
        StubHost.during(host, () -> {
            super.export();
            return true;
        });
    }

    @Override
    protected RMIConnection makeClient(String connectionId, @Nullable Subject subject) throws IOException {
        return StubHost.during(host, () -> super.makeClient(connectionId, subject));
    }
}
