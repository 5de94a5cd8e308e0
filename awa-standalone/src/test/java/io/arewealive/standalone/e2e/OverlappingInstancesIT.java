package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.StartException;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.awaitility.core.ConditionFactory;
import org.hsqldb.jdbc.JDBCDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new instance starts before the previous one on its host stops, with SNMP, HTTP and JMX. The consoles keep their addresses. */
@SuppressWarnings("try") // other programs only need to hold their ports
class OverlappingInstancesIT {

    private static final int DEFAULT_PORT = 1161;
    private static final Path PLUGIN = Path.of("target/awa/bin/check_awa").toAbsolutePath();
    /** Several times the interval at which an agent tries a port. */
    private static final Duration SEVERAL_ATTEMPTS = Duration.ofMillis(1_500);

    private static final AtomicInteger HOSTS = new AtomicInteger();

    @TempDir
    private Path home;

    /** Each test has an address of its own, and thus its own default port. */
    private final String host = "127.61." + Ports.range() + "." + HOSTS.incrementAndGet();

    private final int httpPort = Ports.free();
    private final MBeanServer beans = MBeanServerFactory.newMBeanServer();
    private final JDBCDataSource database = new JDBCDataSource();
    private final List<Awa> started = new ArrayList<>();

    @BeforeEach
    void requireNetSnmp() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/snmpget")), "snmpget is not installed; .ci/run installs it");
    }

    @BeforeEach
    void createDatabase() {
        database.setUrl("jdbc:hsqldb:mem:" + UUID.randomUUID());
    }

    @AfterEach
    void closeAll() {
        started.forEach(Awa::close);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1161", ""})
    void consolesFindTheClusterAfterEachDeployment(String snmpPort) throws Exception {
        deploy(3, snmpPort);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1161", ""})
    @Tag("long")
    void consolesFindTheClusterAfterTwentyDeployments(String snmpPort) throws Exception {
        deploy(20, snmpPort);
    }

    private void deploy(int times, String snmpPort) throws Exception {
        Awa previous = joined(withAllInterfaces("web-0", snmpPort).database(database));
        for (int i = 1; i <= times; i++) {
            String name = "web-" + i;
            Awa next = joined(withAllInterfaces(name, snmpPort).database(database));
            assertEquals(
                    snmpPort.isEmpty()
                            ? Map.of("http", Severity.INFO)
                            : Map.of("http", Severity.INFO, "snmp", Severity.INFO),
                    failedInterfaces(next));
            eventually()
                    .until(() -> next.status().severity() == Severity.INFO
                            && check(DEFAULT_PORT).code() == 0);

            previous.close();

            eventually().untilAsserted(() -> {
                LaunchedServer.Result check = check(DEFAULT_PORT);
                assertTrue(check.code() == 0 && check.out().contains("(seen by " + name + ")"), check::toString);
            });
            eventually().until(() -> statusDocument().contains("\"viewer\":\"" + name + "\""));
            eventually().until(() -> viewerOfHealthBean().equals(name));
            eventually().untilAsserted(() -> assertEquals(List.of(), interfaceProblems(next)));
            previous = next;
        }
        previous.close();
        eventually()
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().matches("awa-(open|snmp|http).*-web-\\d+")));
    }

    @Test
    void portsThatStayInUseBecomeWarningsAndAreTakenLater() throws Exception {
        var offset = new AtomicReference<>(Duration.ZERO);
        InstantSource clock = () -> Instant.now().plus(offset.get());
        Awa awa;
        try (var udp = otherProgram();
                var tcp = new ServerSocket(httpPort, 1, InetAddress.getByName(host))) {
            awa = joined(withAllInterfaces("web-1", "1161")
                    .resource(InstantSource.class, clock)
                    .first());
            assertEquals(Map.of("http", Severity.INFO, "snmp", Severity.INFO), failedInterfaces(awa));
            assertEquals(Severity.INFO, awa.status().severity(), awa.status().problems()::toString);

            offset.set(Duration.ofMinutes(15));

            eventually()
                    .until(() ->
                            failedInterfaces(awa).equals(Map.of("http", Severity.WARNING, "snmp", Severity.WARNING)));
        }
        eventually().until(() -> interfaceProblems(awa).isEmpty());
        awaitViewer(DEFAULT_PORT, "web-1");
        assertTrue(statusDocument().contains("web-1"));
    }

    @Test
    void agentSendsNotificationsWhileItWaitsForItsPort() throws Exception {
        try (var taken = otherProgram();
                var receiver = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            receiver.setSoTimeout((int) LaunchedServer.LONGEST.toMillis());
            joined(withAgent("web-1", "1161")
                    .set("awa.snmp.trap.nms.target", "127.0.0.1:" + receiver.getLocalPort())
                    .set("awa.snmp.trap.nms.version", "v2c")
                    .set("awa.snmp.trap.nms.inform", "false")
                    .first());

            var trap = new DatagramPacket(new byte[2_000], 2_000);
            receiver.receive(trap);
            assertTrue(new String(trap.getData(), StandardCharsets.ISO_8859_1).contains("web-1"));
        }
    }

    @Test
    void agentTakesItsPortOnAllAddresses() throws Exception {
        int port = Ports.free();
        Awa previous = joined(withAgent("web-1", Integer.toString(port))
                .set("awa.snmp.bind", "0.0.0.0")
                .database(database));
        Awa next = joined(withAgent("web-2", Integer.toString(port))
                .set("awa.snmp.bind", "0.0.0.0")
                .database(database));
        awaitViewer(port, "web-1");

        previous.close();

        awaitViewer(port, "web-2");
        eventually().until(() -> interfaceProblems(next).isEmpty());
    }

    @Test
    void agentWaitsForPortFromSharedSettings() throws Exception {
        Awa previous = joined(instance("web-1").database(database));
        Map.of("awa.snmp.bind", host, "awa.snmp.port", "1161", "awa.snmp.enabled", "true")
                .forEach((key, value) -> assertTrue(previous.settings()
                        .set(previous.settings().newCommandId(), key, value, LaunchedServer.LONGEST)
                        .isDone()));
        awaitViewer(DEFAULT_PORT, "web-1");
        Awa next = joined(instance("web-2").database(database));
        eventually().until(() -> failedInterfaces(next).equals(Map.of("snmp", Severity.INFO)));

        previous.close();

        awaitViewer(DEFAULT_PORT, "web-2");
        eventually().until(() -> next.status().severity() == Severity.INFO);
    }

    @Test
    void agentKeepsItsFormerPortBesideTheDefaultOne() throws Exception {
        Awa previous = joined(withAgent("web-1", "").first());
        joined(withAgent("web-2", "").join(address(previous)));

        previous.close();

        awaitViewer(DEFAULT_PORT, "web-2");
        awaitViewer(DEFAULT_PORT + 1, "web-2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "configured port", "other cluster of the same name"})
    void agentLeavesTheDefaultPortOfAnotherOwnerFree(String owner) throws Exception {
        AwaBuilder first = withAgent("web-1", owner.equals("configured port") ? "1161" : "")
                .set("awa.node.lifetime", "ephemeral")
                .first();
        Awa holder = joined(owner.equals("server") ? asServer(first) : first);
        AwaBuilder second = withAgent("web-2", "");
        joined(owner.startsWith("other cluster") ? second.first() : second.join(address(holder)));

        holder.close();

        assertDefaultPortStaysFree();
        awaitViewer(DEFAULT_PORT + 1, "web-2");
    }

    @Test
    void agentLeavesTheDefaultPortOfAnotherProgramFree() throws Exception {
        Awa other;
        try (var taken = otherProgram()) {
            other = joined(withAgent("web-1", "").first());
            joined(withAgent("web-2", "").join(address(other)));
        }
        other.close();

        assertDefaultPortStaysFree();
    }

    @Test
    void beansAreRegisteredWhenTheInstanceOfTheSameNameHasStopped() throws Exception {
        Awa previous = joined(instance("web-1").first());
        Awa next = joined(instance("web-1").first());
        assertEquals(Map.of("jmx", Severity.INFO), failedInterfaces(next));

        previous.close();

        var cluster = new ObjectName("io.arewealive:type=Cluster,cluster=shop,node=web-1");
        eventually()
                .until(() ->
                        beans.getAttribute(cluster, "NodeId").equals(next.id().toString()));
        eventually().until(() -> interfaceProblems(next).isEmpty());
    }

    @Test
    void serverRefusesToStartWithoutItsPort() throws Exception {
        try (var taken = otherProgram()) {
            var refusal = assertThrows(
                    StartException.class,
                    () -> joined(asServer(withAgent("db-1", "1161")).first()));

            assertEquals(76, refusal.reason().exitCode());
        }
    }

    private AwaBuilder instance(String name) {
        return Awa.builder()
                .cluster("shop")
                .name(name)
                .set("awa.data", "memory")
                .set("awa.store", "none")
                .set("awa.bind", "127.0.0.1")
                .set("awa.node.port", Integer.toString(Ports.free()))
                .set("awa.snmp.v2c.community", "look")
                .resource(MBeanServer.class, beans);
    }

    private AwaBuilder withAgent(String name, String snmpPort) {
        AwaBuilder builder = instance(name).set("awa.snmp.enabled", "true").set("awa.snmp.bind", host);
        return snmpPort.isEmpty() ? builder : builder.set("awa.snmp.port", snmpPort);
    }

    private AwaBuilder withAllInterfaces(String name, String snmpPort) {
        return withAgent(name, snmpPort).set("awa.http.bind", host).set("awa.http.port", Integer.toString(httpPort));
    }

    private AwaBuilder asServer(AwaBuilder builder) {
        return builder.standalone().set("awa.data", home.resolve("data").toString());
    }

    private Awa joined(AwaBuilder builder) throws InterruptedException {
        Awa awa = builder.start();
        started.add(awa);
        assertTrue(awa.awaitJoined(LaunchedServer.LONGEST));
        return awa;
    }

    private static String address(Awa awa) {
        return awa.nodes().list().stream()
                .filter(node -> node.id().equals(awa.id()))
                .findFirst()
                .orElseThrow()
                .address();
    }

    private static List<Problem> interfaceProblems(Awa awa) {
        return awa.status().problems().stream()
                .filter(problem -> List.of("http", "snmp", "jmx").contains(problem.subject()))
                .toList();
    }

    private static Map<String, Severity> failedInterfaces(Awa awa) {
        return interfaceProblems(awa).stream()
                .filter(problem -> problem.code() == ProblemCode.INTERFACE_FAILED)
                .collect(Collectors.toMap(Problem::subject, Problem::severity));
    }

    private DatagramSocket otherProgram() throws IOException {
        return new DatagramSocket(DEFAULT_PORT, InetAddress.getByName(host));
    }

    private void assertDefaultPortStaysFree() {
        eventually().during(SEVERAL_ATTEMPTS).until(() -> {
            otherProgram().close();
            return true;
        });
        assertFalse(check(DEFAULT_PORT).out().contains("seen by"));
    }

    private void awaitViewer(int port, String name) {
        eventually().untilAsserted(() -> {
            LaunchedServer.Result check = check(port);
            assertTrue(check.out().contains("(seen by " + name + ")"), check::toString);
        });
    }

    private LaunchedServer.Result check(int port) {
        return Launcher.run(home, List.of(PLUGIN.toString(), "-H", host + ":" + port, "-C", "look"));
    }

    private String statusDocument() throws IOException {
        try (var in = URI.create("http://" + host + ":" + httpPort + "/status.json")
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Object viewerOfHealthBean() throws JMException {
        return beans.getAttribute(new ObjectName("io.arewealive:type=Health,cluster=shop"), "Viewer");
    }

    private static ConditionFactory eventually() {
        return await().atMost(LaunchedServer.LONGEST).ignoreExceptions();
    }
}
