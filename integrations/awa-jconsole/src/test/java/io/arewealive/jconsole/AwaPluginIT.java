package io.arewealive.jconsole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.tools.jconsole.JConsoleContext;
import com.sun.tools.jconsole.JConsolePlugin;
import io.arewealive.status.ClusterStatus;
import io.arewealive.testkit.fake.FakeAwa;
import java.beans.PropertyChangeListener;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.rmi.server.RMIServerSocketFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import javax.management.MBeanServerConnection;
import javax.management.remote.JMXAuthenticator;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXConnectorServer;
import javax.management.remote.JMXConnectorServerFactory;
import javax.management.remote.JMXServiceURL;
import javax.management.remote.rmi.RMIConnectorServer;
import javax.security.auth.Subject;
import javax.swing.JComboBox;
import javax.swing.JPanel;
import javax.swing.SwingUtilities;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the plugin as JConsole does, over a real connector with a password. */
@SuppressWarnings("BanJNDI") // the test's own server on the loopback interface
class AwaPluginIT {

    private final Jvm jvm = new Jvm();
    private final JConsolePlugin plugin =
            ServiceLoader.load(JConsolePlugin.class).findFirst().orElseThrow();
    private JMXConnectorServer server;

    @BeforeEach
    void startConnector() throws IOException {
        RMIServerSocketFactory sockets = port -> new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        JMXAuthenticator login = AwaPluginIT::authenticate;
        Map<String, Object> environment = Map.of(
                RMIConnectorServer.RMI_SERVER_SOCKET_FACTORY_ATTRIBUTE, sockets,
                JMXConnectorServer.AUTHENTICATOR, login);
        server = JMXConnectorServerFactory.newJMXConnectorServer(
                new JMXServiceURL("rmi", "127.0.0.1", 0), environment, jvm.server());
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        SwingUtilities.invokeAndWait(plugin::dispose);
        server.stop();
        jvm.close();
    }

    @Test
    void showsTheSelectedNode() throws Exception {
        jvm.start(new FakeAwa("demo", "web-1"));
        jvm.start(new FakeAwa("demo", "web-2"));
        JPanel tab = open();
        awaitText(tab, "Reported by web-1");

        SwingUtilities.invokeAndWait(
                () -> Screen.find(tab, JComboBox.class).get(0).setSelectedIndex(1));

        awaitText(tab, "Reported by web-2");
    }

    @Test
    void followsTheOnlyNodeOfAJvmToItsNewName() throws Exception {
        var first = jvm.start(new FakeAwa("demo", "web-1"));
        JPanel tab = open();
        awaitText(tab, "Reported by web-1");

        first.close();
        jvm.start(new FakeAwa("demo", "web-7"));

        awaitText(tab, "Reported by web-7");
    }

    @Test
    void keepsTheLastStatusAfterTheConnectionIsLost() throws Exception {
        jvm.start(new FakeAwa("demo", "web-1"));
        JPanel tab = open();
        awaitText(tab, "Reported by web-1");

        server.stop();

        awaitText(tab, "UNREACHABLE\nProblems (last known)");
    }

    /** When the connection is lost, VisualVM disposes of the plugin but leaves its tab on the screen. */
    @Test
    void disposedTabDoesNotKeepItsVerdict() throws Exception {
        jvm.start(new FakeAwa("demo", "web-1"));
        JPanel tab = open();
        awaitText(tab, "Reported by web-1");

        SwingUtilities.invokeAndWait(plugin::dispose);

        String text = Screen.text(tab);
        assertTrue(text.contains("UNREACHABLE\nProblems (last known)"), text);
    }

    @Test
    void becomesStaleWhileAReadHangs() throws Exception {
        var awa = new FakeAwa("demo", "web-1");
        ClusterStatus status = awa.status();
        jvm.start(awa);
        JPanel tab = open();
        awaitText(tab, "Reported by web-1");

        var response = new CompletableFuture<ClusterStatus>();
        awa.showStatus(response::join);
        try {
            awaitText(tab, "STALE\nProblems (last known)");
        } finally {
            response.complete(status);
        }
    }

    @Test
    void connectsWithoutTlsEvenIfJConsoleAsksForIt() throws Exception {
        try (JMXConnector connector = connect("secret")) {
            connector.connect(Map.of("jmx.remote.x.check.stub", "true"));

            assertEquals(
                    jvm.server().getMBeanCount(),
                    connector.getMBeanServerConnection().getMBeanCount());
        }
        assertThrows(SecurityException.class, () -> connect("wrong"));
    }

    @Test
    void jmxFindsTheProviderWhichExplainsAMissingAddress() {
        var failure = assertThrows(
                IOException.class, () -> JMXConnectorFactory.connect(new JMXServiceURL(LocalConnectorProvider.URL)));

        assertTrue(failure.getMessage().contains("awa jconsole"), failure::toString);
    }

    private JPanel open() throws Exception {
        plugin.setContext(new Context(connect("secret").getMBeanServerConnection()));
        return Screen.onEventThread(() -> plugin.getTabs().get("AWA"));
    }

    private JMXConnector connect(String password) throws IOException {
        Map<String, String> variables = Map.of(
                LocalConnectorProvider.URL_VARIABLE,
                server.getAddress().toString(),
                LocalConnectorProvider.USER_VARIABLE,
                "monitor",
                LocalConnectorProvider.PASSWORD_VARIABLE,
                password);
        return new LocalConnectorProvider(variables)
                .newJMXConnector(new JMXServiceURL(LocalConnectorProvider.URL), Map.of());
    }

    private static void awaitText(JPanel tab, String expected) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            String text = Screen.text(tab);
            assertTrue(text.contains(expected), text);
        });
    }

    private static Subject authenticate(Object credentials) {
        if (credentials instanceof String[] login && Arrays.equals(login, new String[] {"monitor", "secret"})) {
            return new Subject();
        }
        throw new SecurityException("wrong user or password");
    }

    /** The context of a JConsole that has not noticed any failure yet. */
    private record Context(MBeanServerConnection connection) implements JConsoleContext {

        @Override
        public MBeanServerConnection getMBeanServerConnection() {
            return connection;
        }

        @Override
        public JConsoleContext.ConnectionState getConnectionState() {
            return JConsoleContext.ConnectionState.CONNECTED;
        }

        @Override
        public void addPropertyChangeListener(PropertyChangeListener listener) {}

        @Override
        public void removePropertyChangeListener(PropertyChangeListener listener) {}
    }
}
