package io.arewealive.standalone.control;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serial;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServer;
import javax.management.MBeanServerConnection;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.openmbean.TabularData;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Uses the local management port with a client that has only the JDK. */
@SuppressWarnings("BanJNDI") // The test started the server with this address.
class ControlServerIT {

    private static final AtomicInteger DESERIALIZED = new AtomicInteger();

    @TempDir
    Path data;

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private ObjectName probe;
    private ControlServer control;

    @BeforeEach
    void open() throws Exception {

        probe = new ObjectName("io.arewealive:type=Probe");
        server.registerMBean(new Probe.Bean(), probe);
        server.registerMBean(new Probe.Bean(), new ObjectName("elsewhere:type=Probe"));
        server.registerMBean(ManagementFactory.getRuntimeMXBean(), new ObjectName("java.lang:type=Runtime"));
        control = ControlServer.open(data, server, Map.of("name", "db-1"));
    }

    @AfterEach
    void close() {
        control.close();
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

    @Test
    void letsOperatorReadInvokeAndWrite() throws Exception {
        try (JMXConnector connector = connect("operator")) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();

            beans.setAttribute(probe, new Attribute("Thing", "new"));

            assertEquals("new", beans.getAttribute(probe, "Thing"));
            assertEquals("yes", beans.invoke(probe, "answer", null, null));
            assertEquals("done", beans.invoke(probe, "act", null, null));
        }
    }

    @Test
    void letsMonitorReadAndInvokeOnlyReadOperations() throws Exception {
        try (JMXConnector connector = connect("monitor")) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();

            assertEquals("nothing", beans.getAttribute(probe, "Thing"));
            assertEquals("yes", beans.invoke(probe, "answer", null, null));
            assertThrows(SecurityException.class, () -> beans.invoke(probe, "act", null, null));
            assertThrows(SecurityException.class, () -> beans.setAttribute(probe, new Attribute("Thing", "new")));
            assertEquals("nothing", beans.getAttribute(probe, "Thing"));
        }
    }

    @ParameterizedTest
    @EnumSource(UserRole.class)
    void rejectsCreationOfBeansAndAccessToForeignOnes(UserRole role) throws Exception {
        try (JMXConnector connector = connect(role.word())) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();

            assertThrows(
                    SecurityException.class,
                    () -> beans.createMBean("javax.management.loading.MLet", new ObjectName("x:type=MLet")));
            assertThrows(SecurityException.class, () -> beans.unregisterMBean(probe));
            assertThrows(
                    SecurityException.class,
                    () -> beans.invoke(new ObjectName("elsewhere:type=Probe"), "answer", null, null));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "operator, io.arewealive, get set setAll answer act",
        "operator, java.lang, get set setAll answer act",
        "operator, io.arewealive.other, get",
        "operator, com.sun.management, get",
        "operator, java.util.logging, get",
        "monitor, io.arewealive, get answer",
        "monitor, java.lang, get",
        "monitor, io.arewealive.other, get"
    })
    void roleAndDomainDecideAboutEachCall(String user, String domain, String allowed) throws Exception {
        var name = new ObjectName(domain + ":type=Other");
        server.registerMBean(new Probe.Bean(), name);
        try (JMXConnector connector = connect(user)) {
            MBeanServerConnection remote = connector.getMBeanServerConnection();
            var change = new Attribute("Thing", "new");
            Map<String, Executable> calls = Map.of(
                    "get",
                    () -> remote.getAttribute(name, "Thing"),
                    "set",
                    () -> remote.setAttribute(name, change),
                    "setAll",
                    () -> remote.setAttributes(name, new AttributeList(List.of(change))),
                    "answer",
                    () -> remote.invoke(name, "answer", null, null),
                    "act",
                    () -> remote.invoke(name, "act", null, null));
            calls.forEach((what, call) -> {
                if (List.of(allowed.split(" ")).contains(what)) {
                    assertDoesNotThrow(call, what);
                } else {
                    assertThrows(SecurityException.class, call, what);
                }
            });
        }
    }

    @Test
    void monitorCallsOnlyWhatIsDeclaredToReturnInformation() throws Exception {
        var undeclared = new ObjectName("io.arewealive:type=Undeclared");
        server.registerMBean(new StandardMBean(new Probe.Bean(), Probe.class), undeclared);
        try (JMXConnector connector = connect("monitor")) {
            MBeanServerConnection remote = connector.getMBeanServerConnection();
            assertThrows(SecurityException.class, () -> remote.invoke(undeclared, "answer", null, null));
            assertThrows(
                    SecurityException.class,
                    () -> remote.invoke(probe, "answer", new Object[] {""}, new String[] {String.class.getName()}));
        }
    }

    @ParameterizedTest
    @EnumSource(UserRole.class)
    void hidesArgumentsAndPropertiesOfProcess(UserRole role) throws Exception {
        var runtime = new ObjectName("java.lang:type=Runtime");
        try (JMXConnector connector = connect(role.word())) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();

            var properties = (TabularData) beans.getAttribute(runtime, "SystemProperties");
            assertEquals(6, properties.size());
            assertTrue(
                    properties.keySet().stream().allMatch(key -> key.toString().startsWith("[java.v")));
            assertArrayEquals(new String[0], (String[]) beans.getAttribute(runtime, "InputArguments"));
            Attribute arguments = beans.getAttributes(runtime, new String[] {"InputArguments"})
                    .asList()
                    .get(0);
            assertArrayEquals(new String[0], (String[]) arguments.getValue());
            List<Attribute> several = beans.getAttributes(runtime, new String[] {"SystemProperties", "Uptime"})
                    .asList();
            assertEquals(properties, several.get(0).getValue());
            assertEquals("Uptime", several.get(1).getName());
        }
    }

    @ParameterizedTest
    @EnumSource(UserRole.class)
    void diagnosticCommandsAppearNotToExist(UserRole role) throws Exception {
        var commands = new ObjectName("com.sun.management:type=DiagnosticCommand");
        if (!server.isRegistered(commands)) {
            server.registerMBean(new StandardMBean(new Probe.Bean(), Probe.class), commands);
        }
        try (JMXConnector connector = connect(role.word())) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();

            assertFalse(beans.isRegistered(commands));
            assertFalse(beans.queryNames(null, null).contains(commands));
            assertEquals(Set.of(), beans.queryMBeans(commands, null));
            assertThrows(InstanceNotFoundException.class, () -> beans.invoke(commands, "vmCommandLine", null, null));
        }
    }

    @ParameterizedTest
    @CsvSource({"operator,wrong", "monitor,", "nobody,wrong", ",wrong"})
    void rejectsWrongCredentials(String user, String password) throws IOException {
        var credentials = Map.of(JMXConnector.CREDENTIALS, new String[] {user, password});
        var url = new JMXServiceURL(file("operator").getProperty("url"));

        assertThrows(SecurityException.class, () -> JMXConnectorFactory.connect(url, credentials));
        assertThrows(SecurityException.class, () -> JMXConnectorFactory.connect(url));
    }

    @Test
    void rejectsPasswordOfOtherRole() throws IOException {
        Properties monitor = file("monitor");
        var url = new JMXServiceURL(file("operator").getProperty("url"));
        var credentials = Map.of(
                JMXConnector.CREDENTIALS, new String[] {monitor.getProperty("user"), monitor.getProperty("password")});

        assertThrows(SecurityException.class, () -> JMXConnectorFactory.connect(url, credentials));
    }

    @Test
    void rejectsForeignClassWithoutDeserialization() throws Exception {
        try (JMXConnector connector = connect("operator")) {
            MBeanServerConnection beans = connector.getMBeanServerConnection();

            assertThrows(Exception.class, () -> beans.setAttribute(probe, new Attribute("Thing", new Foreign())));

            assertEquals(0, DESERIALIZED.get());
            assertEquals("nothing", beans.getAttribute(probe, "Thing"));
        }
    }

    @Test
    void restrictsAccessToFiles() throws IOException {
        assertEquals("rw-------", mode("operator.properties"));
        assertEquals("rw-r-----", mode("monitor.properties"));
        assertEquals("rw-r--r--", mode("control.properties"));
        assertEquals("rwxr-x---", PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("run"))));
        assertFalse(Files.readString(data.resolve("run/control.properties")).contains("password"));
    }

    @Test
    void listensOnLoopbackOnly() throws IOException {
        int port = Integer.parseInt(file("control").getProperty("port"));
        List<InetAddress> others = Collections.list(NetworkInterface.getNetworkInterfaces()).stream()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .toList();
        assumeTrue(!others.isEmpty(), "this machine has loopback only");

        for (InetAddress address : others) {
            try (var socket = new Socket()) {
                assertThrows(ConnectException.class, () -> socket.connect(new InetSocketAddress(address, port), 1_000));
            }
        }
    }

    @Test
    void endsConnectionsAndDeletesFilesOnClose() throws Exception {
        Properties access = file("operator");
        control.close();
        control.close();

        try (Stream<Path> remaining = Files.list(data.resolve("run"))) {
            assertEquals(List.of(), remaining.toList());
        }
        assertThrows(IOException.class, () -> connect(access));
    }

    @Test
    void createsNewPasswordsAtEachStart() throws Exception {
        String before = file("operator").getProperty("password");
        control.close();
        control = ControlServer.open(data, MBeanServerFactory.newMBeanServer(), Map.of());

        assertFalse(before.equals(file("operator").getProperty("password")));
        assertTrue(before.length() >= 32);
    }

    private JMXConnector connect(String role) throws IOException {
        return connect(file(role));
    }

    private static JMXConnector connect(Properties access) throws IOException {
        return JMXConnectorFactory.connect(
                new JMXServiceURL(access.getProperty("url")), Map.of(JMXConnector.CREDENTIALS, new String[] {
                    access.getProperty("user"), access.getProperty("password")
                }));
    }

    private Properties file(String name) throws IOException {
        var properties = new Properties();
        try (var reader = Files.newBufferedReader(data.resolve("run").resolve(name + ".properties"))) {
            properties.load(reader);
        }
        return properties;
    }

    private String mode(String name) throws IOException {
        return PosixFilePermissions.toString(
                Files.getPosixFilePermissions(data.resolve("run").resolve(name)));
    }
}
