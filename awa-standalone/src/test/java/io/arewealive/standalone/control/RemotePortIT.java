package io.arewealive.standalone.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.arewealive.StartException;
import io.arewealive.StartException.Reason;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serial;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.rmi.AccessException;
import java.rmi.ServerException;
import java.rmi.registry.LocateRegistry;
import java.rmi.registry.Registry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.Attribute;
import javax.management.MBeanServer;
import javax.management.MBeanServerConnection;
import javax.management.MBeanServerFactory;
import javax.management.Notification;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Uses the JMX port with a client that has only the JDK. */
@SuppressWarnings("BanJNDI") // The test started the server with this address.
class RemotePortIT {

    private static final String HOST = "127.0.0.1";
    private static final List<JmxUser> USERS = List.of(
            new JmxUser("alice", UserRole.OPERATOR, "alice's secret"),
            new JmxUser("bob", UserRole.MONITOR, "bob's secret"));
    private static final AtomicInteger DESERIALIZED = new AtomicInteger();

    private final MBeanServer beans = MBeanServerFactory.newMBeanServer();
    private ObjectName probe;
    private int port;
    private RemotePort remotePort;

    @BeforeEach
    void open() throws Exception {
        probe = new ObjectName("io.arewealive:type=Probe");
        beans.registerMBean(new Probe.Bean(), probe);
        port = Ports.free();
        remotePort = RemotePort.open(settings(), beans);
    }

    @AfterEach
    void close() {
        remotePort.close();
    }

    /** An object of a class that no management call needs. */
    private static final class Foreign implements Serializable {

        @Serial
        private static final long serialVersionUID = 1;

        @Serial
        private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
            DESERIALIZED.incrementAndGet();
            in.defaultReadObject();
        }
    }

    /** An MBean that a client could try to register as the listener of another one. */
    public interface Listener extends NotificationListener {}

    @Test
    void letsOperatorReadInvokeAndWrite() throws Exception {
        try (JMXConnector connector = connect("alice", "alice's secret")) {
            MBeanServerConnection server = connector.getMBeanServerConnection();

            server.setAttribute(probe, new Attribute("Thing", "new"));

            assertEquals("new", server.getAttribute(probe, "Thing"));
            assertEquals("yes", server.invoke(probe, "answer", null, null));
            assertEquals("done", server.invoke(probe, "act", null, null));
        }
    }

    @Test
    void letsMonitorReadAndInvokeOnlyReadOperations() throws Exception {
        try (JMXConnector connector = connect("bob", "bob's secret")) {
            MBeanServerConnection server = connector.getMBeanServerConnection();

            assertEquals("nothing", server.getAttribute(probe, "Thing"));
            assertEquals("yes", server.invoke(probe, "answer", null, null));
            assertThrows(SecurityException.class, () -> server.invoke(probe, "act", null, null));
            assertThrows(SecurityException.class, () -> server.setAttribute(probe, new Attribute("Thing", "new")));
            assertEquals("nothing", server.getAttribute(probe, "Thing"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice", "bob"})
    void rejectsCreationAndRemovalOfBeans(String user) throws Exception {
        try (JMXConnector connector = connect(user, user + "'s secret")) {
            MBeanServerConnection server = connector.getMBeanServerConnection();

            assertThrows(
                    SecurityException.class,
                    () -> server.createMBean("javax.management.loading.MLet", new ObjectName("x:type=MLet")));
            assertThrows(SecurityException.class, () -> server.unregisterMBean(probe));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"alice", "bob"})
    void rejectsBeanAsListener(String user) throws Exception {
        var listener = new ObjectName("io.arewealive:type=Listener");
        List<Notification> received = new ArrayList<>();
        beans.registerMBean(
                new StandardMBean((Listener) (notification, handback) -> received.add(notification), Listener.class),
                listener);
        var delegate = new ObjectName("JMImplementation:type=MBeanServerDelegate");
        try (JMXConnector connector = connect(user, user + "'s secret")) {
            MBeanServerConnection server = connector.getMBeanServerConnection();

            assertThrows(
                    SecurityException.class,
                    () -> server.addNotificationListener(delegate, listener, null, "handback"));
            server.addNotificationListener(delegate, (notification, handback) -> {}, null, null);
        }
        assertEquals(List.of(), received);
    }

    @ParameterizedTest
    @CsvSource({"alice,bob's secret", "bob,", "nobody,alice's secret", ",alice's secret", "alice,wrong"})
    void rejectsWrongCredentials(String user, String password) {
        assertThrows(SecurityException.class, () -> connect(user, password));
        assertThrows(SecurityException.class, () -> JMXConnectorFactory.connect(url()));
    }

    @Test
    void logsRejectedLocalLoginAsLocal() {
        var logger = (Logger) LoggerFactory.getLogger(RegistryEndpoint.class);
        var log = new ListAppender<ILoggingEvent>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        logger.addAppender(log);
        try {
            assertThrows(SecurityException.class, () -> connect("alice", "wrong"));
        } finally {
            logger.detachAppender(log);
        }

        List<String> lines =
                log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        assertTrue(
                lines.contains(
                        "jmx refused a wrong user or password from this machine; failed logins since startup: 1"),
                lines::toString);
    }

    @Test
    void rejectsForeignClassWithoutDeserialization() throws Exception {
        try (JMXConnector connector = connect("alice", "alice's secret")) {
            MBeanServerConnection server = connector.getMBeanServerConnection();

            assertThrows(Exception.class, () -> server.setAttribute(probe, new Attribute("Thing", new Foreign())));

            assertEquals(0, DESERIALIZED.get());
            assertEquals("nothing", server.getAttribute(probe, "Thing"));
        }
    }

    @Test
    void rejectsForeignCredentialsWithoutDeserialization() {
        Map<String, Object> credentials = Map.of(JMXConnector.CREDENTIALS, new Foreign());

        assertThrows(Exception.class, () -> JMXConnectorFactory.connect(url(), credentials));

        assertEquals(0, DESERIALIZED.get());
    }

    @Test
    void usesOnePortForRegistryAndConnections() throws Exception {
        String stub = LocateRegistry.getRegistry(HOST, port).lookup("jmxrmi").toString();

        assertTrue(stub.contains(HOST + ":" + port), stub);
        try (JMXConnector connector = connect("bob", "bob's secret")) {
            assertTrue(connector.toString().contains(HOST + ":" + port), connector::toString);
        }
    }

    @Test
    void rejectsChangesOfRegistry() throws Exception {
        Registry registry = LocateRegistry.getRegistry(HOST, port);
        var stub = registry.lookup("jmxrmi");

        for (Executable change :
                List.<Executable>of(() -> registry.rebind("jmxrmi", stub), () -> registry.unbind("jmxrmi"))) {
            var refused = assertThrows(ServerException.class, change);
            assertEquals(AccessException.class, refused.getCause().getClass(), refused::toString);
        }

        assertEquals(List.of("jmxrmi"), List.of(registry.list()));
    }

    @Test
    void reportsPortInUse() {
        var failure = assertThrows(StartException.class, () -> RemotePort.open(settings(), beans));

        assertEquals(Reason.PORT_IN_USE, failure.reason());
        assertTrue(failure.getMessage().contains("awa.jmx.port"), failure::getMessage);
        assertTrue(failure.getMessage().contains(HOST + ":" + port), failure::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1", "a..b"})
    void reportsUnavailableAddressAsTemporary(String bind) {
        var unavailable = new RemotePort.Settings(
                port, bind, HOST, Optional.empty(), settings().users());

        var failure = assertThrows(StartException.class, () -> RemotePort.open(unavailable, beans));

        assertEquals(Reason.NOT_YET, failure.reason());
        assertTrue(failure.getMessage().contains("awa.jmx.bind: " + bind), failure::getMessage);
    }

    @Test
    void limitsConnections() throws Exception {
        List<Socket> callers = new ArrayList<>();
        try {
            for (int i = 0; i < PortSockets.MAX_CONNECTIONS + 20; i++) {
                callers.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> remotePort.connections() == PortSockets.MAX_CONNECTIONS);
        } finally {
            for (Socket caller : callers) {
                caller.close();
            }
        }
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> remotePort.connections() == 0);
        connect("bob", "bob's secret").close();
    }

    @Test
    void freesPortAndEndsConnectionsOnClose() throws Exception {
        try (JMXConnector connector = connect("bob", "bob's secret")) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            remotePort.close();

            assertThrows(IOException.class, server::getMBeanCount);
        } catch (IOException e) {
            // The client cannot close its connection properly any more.
        }
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        remotePort = RemotePort.open(settings(), beans);
        connect("bob", "bob's secret").close();
    }

    @Test
    void keepsRmiHostnameOfJvm() throws Exception {
        String before = System.getProperty("java.rmi.server.hostname");

        connect("bob", "bob's secret").close();

        assertEquals(before, System.getProperty("java.rmi.server.hostname"));
    }

    private RemotePort.Settings settings() {
        return new RemotePort.Settings(port, HOST, HOST, Optional.empty(), USERS);
    }

    private JMXServiceURL url() throws IOException {
        return new JMXServiceURL("service:jmx:rmi:///jndi/rmi://" + HOST + ":" + port + "/jmxrmi");
    }

    private JMXConnector connect(String user, String password) throws IOException {
        return JMXConnectorFactory.connect(url(), Map.of(JMXConnector.CREDENTIALS, new String[] {user, password}));
    }
}
