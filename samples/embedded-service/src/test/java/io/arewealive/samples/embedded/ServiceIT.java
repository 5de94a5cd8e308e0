package io.arewealive.samples.embedded;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the sample as its README describes it: three processes on one machine, with the documented arguments except for the ports. */
class ServiceIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String COMMAND = "java -cp 'app/*' ";

    private final List<Process> processes = new ArrayList<>();
    private final List<Integer> ports = freePorts(9);
    private final List<Integer> http = ports.subList(0, 3);
    private final List<Integer> awa = ports.subList(3, 6);
    private final List<Integer> snmp = ports.subList(6, 9);
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    Path directory;

    @AfterEach
    void stopProcesses() throws InterruptedException {
        processes.forEach(Process::destroyForcibly);
        for (Process process : processes) {
            process.waitFor();
        }
    }

    @Test
    void reportsNodesOverHttpSqlSnmpAndJmx() throws Exception {
        String readme = Files.readString(Path.of("README.md"));
        for (String line :
                readme.lines().filter(each -> each.startsWith(COMMAND)).toList()) {
            start(line.substring(COMMAND.length()));
        }
        assertEquals(3, processes.size());
        awaitResponse(0, documentedResponse(readme, "/"));
        // The others detect a failure of web-3 only after they have received its heartbeats.
        awaitResponse(1, "web-1 Online\nweb-2 Online\nweb-3 Online\n");
        awaitResponse(2, "web-1 Online\nweb-2 Online\nweb-3 Online\n");

        awaitResponse(1, "/sql", documentedResponse(readme, "/sql"));
        checkSnmp(readme);
        checkMBeansAndSettings();

        processes.get(2).destroyForcibly().waitFor();
        awaitResponse(0, "web-1 Online\nweb-2 Online\nweb-3 Offline\n");
        awaitResponse(1, "web-1 Online\nweb-2 Online\nweb-3 Offline\n");

        processes.get(1).destroy();
        awaitResponse(0, "web-1 Online\nweb-3 Offline\n");
    }

    private void checkSnmp(String readme) {
        Matcher get = snmpCommand(readme, "snmpget");
        Matcher walk = snmpCommand(readme, "snmpwalk");
        var getter = new SnmpClient(snmp.get(0), get.group(1));
        var walker = new SnmpClient(snmp.get(0), walk.group(1));

        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> getter.get(get.group(2)), "3"::equals);
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> walker.walk(walk.group(2)), List.of("web-1", "web-2", "web-3")::equals);
    }

    /** Returns the community string and the OID of a command in the README, as groups 1 and 2. */
    private static Matcher snmpCommand(String readme, String program) {
        Pattern pattern = Pattern.compile(program + " -v2c -c (\\S+) \\S+ ([0-9.]+)");
        Matcher command = pattern.matcher(readme);
        assertTrue(command.find(), program);
        return command;
    }

    private void checkMBeansAndSettings() throws Exception {
        try (JMXConnector connector = attach(processes.get(0))) {
            MBeanServerConnection server = connector.getMBeanServerConnection();
            var health = new ObjectName("io.arewealive:type=Health,cluster=orders");
            await().atMost(TIMEOUT).untilAsserted(() -> assertEquals(3, server.getAttribute(health, "NodesOnline")));
            String status = lines(server, "Cluster", "StatusLines");
            assertTrue(status.contains("web-3"), status);

            String settings = lines(server, "Config", "SettingLines");
            assertTrue(settings.contains("awa.cluster orders XMLConfiguration"), settings);
            assertTrue(settings.contains("awa.snmp.port " + snmp.get(0) + " EnvironmentConfiguration"), settings);
            assertTrue(settings.contains("awa.node.name web-1 builder"), settings);
            assertTrue(settings.contains("awa.snmp.v2c.community ****** XMLConfiguration"), settings);
            assertFalse(settings.contains("sample-community"), settings);
        }
    }

    /** Connects to a local process in the same way as JConsole. */
    @SuppressWarnings("BanJNDI") // connects only to the process that this test has started
    private static JMXConnector attach(Process process) throws Exception {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(process.pid()));
        try {
            return JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
        } finally {
            machine.detach();
        }
    }

    /** Returns a text attribute of web-1, with single spaces between the columns. */
    private static String lines(MBeanServerConnection server, String type, String attribute) throws Exception {
        var name = new ObjectName("io.arewealive:type=" + type + ",cluster=orders,node=web-1");
        String[] lines = (String[]) server.getAttribute(name, attribute);
        return String.join("\n", lines).replaceAll(" +", " ");
    }

    /** Returns the output that the README shows for a curl command. */
    private String documentedResponse(String readme, String path) {
        String command = "$ curl http://127.0.0.1:8082" + path + "\n";
        assertTrue(readme.contains(command), command);
        String response = readme.substring(readme.indexOf(command) + command.length());
        return withFreePorts(response.substring(0, response.indexOf("```")));
    }

    private String withFreePorts(String text) {
        String result = text;
        for (int i = 0; i < http.size(); i++) {
            result = result.replaceAll("\\b808" + (i + 1) + "\\b", http.get(i).toString());
            result = result.replaceAll("\\b790" + (i + 1) + "\\b", awa.get(i).toString());
        }
        return result;
    }

    private void start(String arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx96m",
                "-Djava.rmi.server.hostname=127.0.0.1",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(List.of(withFreePorts(arguments).split(" ")));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(processes.size() + ".log").toFile());
        builder.environment().put("AWA_SNMP_PORT", snmp.get(processes.size()).toString());
        processes.add(builder.start());
    }

    private void awaitResponse(int instance, String expected) {
        awaitResponse(instance, "/", expected);
    }

    private void awaitResponse(int instance, String path, String expected) {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http.get(instance) + path))
                .timeout(Duration.ofSeconds(5))
                .build();
        await().atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> client.send(request, BodyHandlers.ofString()).body(), expected::equals);
    }

    /** Returns different ports that were free a moment ago, below the ephemeral ports of outgoing connections. */
    private static List<Integer> freePorts(int count) {
        return ThreadLocalRandom.current()
                .ints(12_000, 17_000)
                .distinct()
                .filter(ServiceIT::isFree)
                .limit(count)
                .boxed()
                .toList();
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                var datagrams = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            return socket.isBound() && datagrams.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
