package io.arewealive.standalone.control;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.MBeanServer;
import javax.management.remote.JMXConnectorServer;

/**
 * The control port of a server, through which local commands connect. It has one JMX connector per role, and all
 * connectors share one port on loopback. The address and the generated passwords are in {@code DATA/run}, in one file
 * per role that only users with that role can read. There is no RMI registry, because other users of the machine could
 * write to a registry.
 */
public final class ControlServer implements AutoCloseable {

    private static final String LOOPBACK = "127.0.0.1";

    private final RunFiles files;
    private final LoopbackSockets sockets = new LoopbackSockets();
    private final List<JMXConnectorServer> connectors = new ArrayList<>();

    private ControlServer(RunFiles files) {
        this.files = files;
    }

    /**
     * Opens the connectors and writes the files.
     *
     * @param data the server's data directory
     * @param beans the MBeans to expose
     * @param about public information, for example the name of the node
     * @throws IOException if the directory cannot be written or no port is free
     */
    public static ControlServer open(Path data, MBeanServer beans, Map<String, String> about) throws IOException {
        var control = new ControlServer(new RunFiles(data));
        try {
            control.start(beans, about);
            return control;
        } catch (IOException | RuntimeException e) {
            control.close();
            throw e;
        }
    }

    private void start(MBeanServer beans, Map<String, String> about) throws IOException {
        files.create();
        var random = new SecureRandom();
        Map<String, String> publicInformation = new HashMap<>(about);
        for (UserRole role : UserRole.values()) {
            var password = Password.random(role.word(), random);
            JMXConnectorServer connector = connector(role, password, beans);
            connectors.add(connector);
            connector.start();
            String url = connector.getAddress().toString();
            files.write(role, Map.of("url", url, "user", role.word(), "password", password.text()));
            publicInformation.put(role.word() + ".url", url);
        }
        publicInformation.put("pid", Long.toString(ProcessHandle.current().pid()));
        publicInformation.put("port", Integer.toString(sockets.port()));
        files.writePublic(publicInformation);
    }

    /**
     * Creates the connector of a role. The roles share one port: the first connector picks a free port, and the second
     * connector reuses that port.
     */
    private JMXConnectorServer connector(UserRole role, Password password, MBeanServer beans) throws IOException {
        var place = new RoleServer.SocketSettings(sockets.port(), Optional.empty(), sockets);
        return RoleServer.of(LOOPBACK, place, password, new RoleGuard(role, role.word()), beans)
                .connector();
    }

    /** Returns the directory with the files. */
    public Path directory() {
        return files.directory();
    }

    /** Closes the connections and deletes the files. Idempotent. */
    @Override
    public void close() {
        for (JMXConnectorServer connector : connectors) {
            try {
                connector.stop();
            } catch (IOException e) {
                // The client does not respond; its connection is closed when this process exits.
            }
        }
        connectors.clear();
        try {
            files.delete();
        } catch (IOException e) {
            // Leftover files are harmless: they refer to a closed port, and the next start replaces them.
        }
    }
}
