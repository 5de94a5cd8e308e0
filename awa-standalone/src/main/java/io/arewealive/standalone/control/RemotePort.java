package io.arewealive.standalone.control;

import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.core.security.ClusterKeys;
import io.arewealive.node.Node;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.rmi.NoSuchObjectException;
import java.rmi.Remote;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.rmi.server.RMIClientSocketFactory;
import java.rmi.server.UnicastRemoteObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.MBeanServer;
import javax.management.remote.JMXConnectorServer;
import javax.rmi.ssl.SslRMIClientSocketFactory;

/**
 * Provides remote JMX access on a single fixed port. The port serves both the RMI registry, in which clients look up
 * {@code jmxrmi}, and all objects that clients obtain from the registry. Each user has a separate connector behind a
 * common endpoint. Connections use TLS if the cluster has keys. Clients need only the JDK.
 */
final class RemotePort implements AutoCloseable {

    private static final String NAME = "jmxrmi";

    private final Settings settings;
    private final PortSockets sockets;
    private final List<Remote> exported = new ArrayList<>();
    private final List<JMXConnectorServer> connectors = new ArrayList<>();

    private RemotePort(Settings settings) throws IOException {
        this.settings = settings;
        this.sockets = new PortSockets(InetAddress.getByName(settings.bind()), settings.host(), settings.keys());
    }

    /**
     * The configuration of the port.
     *
     * @param port the port to listen on
     * @param bind the local address to listen on
     * @param host the host that clients connect to
     * @param keys the keys for TLS; empty for plain connections
     * @param users the permitted users; at least one
     */
    record Settings(int port, String bind, String host, Optional<ClusterKeys> keys, List<JmxUser> users) {

        @Override
        public String toString() {
            return Node.address(bind, port);
        }
    }

    /**
     * Opens the port.
     *
     * @throws StartException if the port is in use, or the address does not belong to this machine
     */
    static RemotePort open(Settings settings, MBeanServer beans) {
        try {
            var port = new RemotePort(settings);
            try {
                port.start(beans);
                return port;
            } catch (IOException | RuntimeException e) {
                port.close();
                throw e;
            }
        } catch (IOException e) {
            throw failure(settings, e);
        }
    }

    int connections() {
        return sockets.connections();
    }

    @Override
    public void close() {
        exported.forEach(RemotePort::unexport);
        exported.clear();
        for (JMXConnectorServer connector : connectors) {
            try {
                connector.stop();
            } catch (IOException e) {
                // The client does not respond; its connection is closed below.
            }
        }
        connectors.clear();
        sockets.close();
    }

    private void start(MBeanServer beans) throws IOException {
        Optional<RMIClientSocketFactory> callers = settings.keys().map(keys -> new SslRMIClientSocketFactory());
        Registry registry = StubHost.during(
                settings.host(), () -> LocateRegistry.createRegistry(settings.port(), callers.orElse(null), sockets));
        exported.add(registry);
        var place = new RoleServer.SocketSettings(settings.port(), callers, sockets);
        Map<String, RoleServer> servers = new HashMap<>();
        for (JmxUser user : settings.users()) {
            var guard = new RoleGuard(user.role(), user.name());
            var created =
                    RoleServer.of(settings.host(), place, new Password(user.name(), user.password()), guard, beans);
            connectors.add(created.connector());
            created.connector().start();
            servers.put(user.name(), created.server());
        }
        var endpoint = new RegistryEndpoint(servers);
        Remote stub = StubHost.during(
                settings.host(),
                () -> UnicastRemoteObject.exportObject(
                        endpoint,
                        settings.port(),
                        callers.orElse(null),
                        sockets,
                        ObjectInputFilter.Config.createFilter(RoleServer.CREDENTIALS_FILTER)));
        exported.add(endpoint);
        registry.rebind(NAME, stub);
    }

    private static void unexport(Remote object) {
        try {
            UnicastRemoteObject.unexportObject(object, true);
        } catch (NoSuchObjectException e) {
            // already unexported
        }
    }

    /**
     * Returns true if any port can be opened on the host. This distinguishes a port that is in use from an address that
     * this machine does not have; the exception message cannot be used, because it depends on the locale.
     */
    private static boolean canListenOn(String host) {
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName(host))) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static StartException failure(Settings settings, IOException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException && canListenOn(settings.bind())) {
                return new StartException(
                        Reason.PORT_IN_USE,
                        "awa.jmx.port: " + settings + " is in use; stop the other process, or configure another"
                                + " port",
                        e);
            }
            if (cause instanceof BindException || cause instanceof UnknownHostException) {
                return new StartException(
                        Reason.NOT_YET,
                        "awa.jmx.bind: " + settings.bind() + " is currently not an address of this machine ("
                                + cause.getMessage() + "); restart when the network is up, or configure another"
                                + " address",
                        e);
            }
        }
        return new StartException(Reason.INCOMPLETE, "awa.jmx.port: " + settings + " cannot be opened: " + e, e);
    }
}
