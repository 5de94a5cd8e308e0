package io.arewealive.snmp;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.StartException;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.snmp.mib.NameIndexes;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Role;
import io.arewealive.status.Severity;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snmp4j.smi.OID;

/** Queries the agent with the programs of Net-SNMP. */
@SuppressWarnings("try") // agents only need to be open
@EnabledOnOs(OS.LINUX)
class AgentIT {

    private static final String ROOT = Mib.DEFAULT_ROOT;
    private static final String CLUSTER_NAME = ROOT + ".1.1.1.0";
    private static final String NODES = ROOT + ".1.2";

    /** A discovery request without a user, to which an SNMPv3 engine responds with its id. */
    private static final byte[] DISCOVERY_REQUEST = HexFormat.of()
            .parseHex("303a020103300f02024a69020300ffe30401040201030410300e0400020100020100040004000400301204000400a0"
                    + "0c020237f00201000201003000");

    @TempDir
    private Path directory;

    private final int port = UdpPorts.free();
    private final ExampleNode awa = ExampleNode.threeNodes()
            .with("awa.snmp.port", Integer.toString(port))
            .withUser("monitor", "auth-secret", "priv-secret")
            .withUser("strong", "auth-secret-2", "priv-secret-2")
            .with("awa.snmp.users.strong.auth-protocol", "SHA-512")
            .with("awa.snmp.users.strong.priv-protocol", "AES-256");

    @Test
    void supportsBothSnmpV3Suites() throws Exception {
        try (var agent = open()) {
            assertEquals("demo", value(v3("snmpget", CLUSTER_NAME)));
            assertEquals(
                    "demo",
                    value(Tool.run(words(
                            "snmpget -v3 -u strong -l authPriv -a SHA-512 -A auth-secret-2 -x AES-256 -X priv-secret-2"
                                    + " -Oqv",
                            at(),
                            CLUSTER_NAME))));
        }
    }

    @Test
    void acceptsSha1OnlyFromTheUserWhoHasChosenIt() throws Exception {
        awa.withUser("perl", "auth-secret", "priv-secret").with("awa.snmp.users.perl.auth-protocol", "SHA-1");
        String get = "snmpget -v3 -l authPriv -a SHA -A auth-secret -x AES -X priv-secret -Oqv -u ";

        try (var agent = open()) {
            assertEquals("demo", value(Tool.run(words(get + "perl", at(), CLUSTER_NAME))));
            assertEquals(1, Tool.run(words(get + "monitor", at(), CLUSTER_NAME)).exitCode());
        }
    }

    @Test
    void walksByNextAndBulkAreOrderedAndEqual() throws Exception {
        IntStream.range(1, 30).forEach(i -> awa.addChange("n" + i));
        awa.emit(EventStream.CLUSTER, EventType.NODE_STATUS, Severity.CRITICAL, "web-2", Map.of("to", "offline"));
        try (var agent = open()) {
            List<String> walk = withoutAge(v3("snmpwalk", "-On", ROOT));
            List<String> bulk = withoutAge(v3("snmpbulkwalk", "-On", ROOT));

            assertEquals(walk, bulk);
            List<OID> oids = oids(walk);
            assertEquals(oids.stream().sorted().distinct().toList(), oids);
            // 20 scalars; 3 nodes with 14 values, except 5 of the unknown node; 30 changes, 1 event, 1 leadership
            // without a problem, 1 package, 1 service, 1 instance, 1 action, 1 check, 1 job, 1 problem, 1 health
            // check, all codes
            assertEquals(
                    20 + 3 * 14 - 5 + 30 * 9 + 10 + 6 + 9 + 12 + 9 + 8 + 8 + 8 + 5 + 7 + ProblemCode.values().length,
                    oids.size());
        }
    }

    @Test
    @Tag("smoke")
    void showsNodesAsTable() throws Exception {
        try (var agent = open()) {
            String table = v3("snmptable", "-Cb", "AWA-MIB::awaNodeTable").out();

            assertTrue(table.contains("Name") && table.contains("web-2"), table);
            assertTrue(table.contains("offline") && table.contains("process ended"), table);
            long index = NameIndexes.of(List.of("web-1", "web-2", "web-3")).get("web-3");
            assertEquals("unknown", value(v3("snmpget", "AWA-MIB::awaNodeStatus." + index)));
            assertTrue(v3("snmpget", "AWA-MIB::awaNodeLatency." + index).out().contains("No Such Instance"));
            assertTrue(v3("snmpget", ROOT + ".1.99.1.2.1").out().contains("No Such Object"));
        }
    }

    @Test
    @Tag("H16")
    void showsStateOfServices() throws Exception {
        try (var agent = open()) {
            String row = "." + NameIndexes.of(List.of("shop")).get("shop");

            assertEquals("ER0025", value(v3("snmpget", ROOT + ".1.6.1.3" + row)));
            assertEquals("communication failure", value(v3("snmpget", "AWA-MIB::awaServiceState" + row)));
            assertEquals("Connection refused", value(v3("snmpget", "AWA-MIB::awaServiceProblem" + row)));
        }
    }

    @Test
    void showsProblemsWithTheirCodes() throws Exception {
        try (var agent = open()) {
            assertEquals("node-offline", value(v3("snmpget", ROOT + ".1.12.1.2.1")));
            assertEquals("web-2", value(v3("snmpget", "AWA-MIB::awaProblemSubject.1")));
        }
    }

    @Test
    @Tag("R14")
    void showsNodeAndStateOfPackages() throws Exception {
        try (var agent = open()) {
            String row = "." + NameIndexes.of(List.of("db")).get("db");

            assertEquals("degraded", value(v3("snmpget", ROOT + ".1.9.1.3" + row)));
            assertEquals("web-2", value(v3("snmpget", "AWA-MIB::awaPackageNode" + row)));
            assertEquals("21", value(v3("snmpget", "AWA-MIB::awaPackageToken" + row)));
            assertEquals("10.0.0.50/32", value(v3("snmpget", "AWA-MIB::awaPackageAddresses" + row)));
            assertEquals("only a part of it runs", value(v3("snmpget", "AWA-MIB::awaPackageProblem" + row)));
        }
    }

    @Test
    @Tag("C1")
    @Tag("C8")
    void showsMasterWithTokenAndReason() throws Exception {
        try (var agent = open()) {
            String row = "." + NameIndexes.of(List.of("master")).get("master");

            assertEquals("web-1", value(v3("snmpget", ROOT + ".1.1.13.0")));
            assertEquals("17", value(v3("snmpget", "AWA-MIB::awaClusterMasterToken.0")));
            assertEquals("17", value(v3("snmpget", "AWA-MIB::awaLeadershipToken" + row)));
            assertEquals("web-1; web-2", value(v3("snmpget", "AWA-MIB::awaLeadershipCandidates" + row)));
            assertEquals(
                    "web-2 is not online; priority 0, 1 candidate is online",
                    value(v3("snmpget", "AWA-MIB::awaLeadershipWhy" + row)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-v3 -u monitor -l authPriv -a SHA-256 -A wrong-secret -x AES -X priv-secret",
                "-v3 -u monitor -l authPriv -a SHA-256 -A auth-secret -x AES -X wrong-secret",
                "-v3 -u nobody -l authPriv -a SHA-256 -A auth-secret -x AES -X priv-secret",
                "-v3 -u monitor -l noAuthNoPriv",
                "-v3 -u monitor -l authNoPriv -a SHA-256 -A auth-secret",
                "-v3 -u monitor -l authPriv -a SHA -A auth-secret -x AES -X priv-secret",
                "-v3 -n elsewhere -u monitor -l authPriv -a SHA-256 -A auth-secret -x AES -X priv-secret",
                "-v2c -c public",
                "-v2c -c monitor",
                "-v1 -c public"
            })
    void sendsNoDataToUnauthorizedClients(String options) throws Exception {
        try (var agent = open()) {
            Tool answer = Tool.run(words("snmpget -t 0.5 -r 0 " + options, at(), CLUSTER_NAME));

            assertNotEquals(0, answer.exitCode(), answer.out());
            assertFalse(answer.out().contains("demo"), answer.out());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-u nobody -l authPriv -a SHA-256 -A auth-secret -x AES -X priv-secret    | Unknown user name",
                "-u monitor -l authPriv -a SHA-256 -A wrong-secret -x AES -X priv-secret  | Authentication failure",
                "-u monitor -l authPriv -a SHA-512 -A auth-secret -x AES -X priv-secret   | Authentication failure",
                "-u monitor -l authNoPriv -a SHA-256 -A auth-secret                       | authorizationError",
                "-u monitor -l noAuthNoPriv                                               | authorizationError"
            })
    void reportsReasonOfRejection(String options, String expected) throws Exception {
        try (var agent = open()) {
            Tool answer = Tool.run(words("snmpget -t 2 -r 0 -v3 " + options, at(), CLUSTER_NAME));

            assertTrue(answer.out().contains(expected), answer::out);
        }
    }

    @Test
    void supportsV2cOnlyWhereConfiguredAndNeverV1() throws Exception {
        awa.with("awa.snmp.v2c.community", "look");
        try (var agent = open()) {
            assertEquals("demo", value(v2c("look", CLUSTER_NAME)));
            assertFalse(v2c("public", CLUSTER_NAME).out().contains("demo"));
            assertFalse(Tool.run(words("snmpget -v1 -c look -t 0.5 -r 0", at(), CLUSTER_NAME))
                    .out()
                    .contains("demo"));
        }
        awa.with("awa.snmp.v2c.sources", "10.0.0.0/8,192.168.1.1");
        try (var agent = open()) {
            assertFalse(v2c("look", CLUSTER_NAME).out().contains("demo"));
        }
    }

    @Test
    void rejectsAllWrites() throws Exception {
        awa.addChange("n1");
        awa.emit(EventStream.CLUSTER, EventType.LEADER, Severity.INFO, "web-1", Map.of());
        awa.with("awa.snmp.v2c.community", "look");
        try (var agent = open();
                var client = new Client(port, "look")) {
            List<OID> oids = client.walk(new OID("1.3"));

            assertTrue(oids.size() > 60, oids::toString);
            for (OID oid : oids) {
                assertEquals("No access", client.set(oid), oid::toString);
            }
            assertEquals("No access", client.set(new OID(ROOT + ".1.1.99.0")));
            assertTrue(Tool.run(words(
                            "snmpset -v3 -u monitor -l authPriv -a SHA-256 -A auth-secret -x AES -X priv-secret",
                            at(),
                            CLUSTER_NAME + " s other"))
                    .out()
                    .contains("noAccess"));
        }
    }

    @Test
    void walksAreOrderedAndCompleteWhileNodesChange() throws Exception {
        List<NodeStatus> one = nodes(NodeState.ONLINE);
        List<NodeStatus> other = nodes(NodeState.OFFLINE);
        awa.updateStatus(one, true);
        awa.with("awa.snmp.v2c.community", "look");
        var done = new AtomicBoolean();
        var changing = new Thread(() -> {
            for (int i = 0; !done.get(); i++) {
                awa.updateStatus(i % 2 == 0 ? other : one, i % 3 == 0);
                java.util.concurrent.locks.LockSupport.parkNanos(5_000_000);
            }
        });
        try (var agent = open();
                var client = new Client(port, "look")) {
            changing.start();
            for (int i = 0; i < 3; i++) {
                List<OID> oids = client.walk(new OID(NODES));

                assertEquals(oids.stream().sorted().distinct().toList(), oids);
                assertEquals(14 * 1_000, oids.size());
            }
            // All values of one request come from the same snapshot.
            long index =
                    NameIndexes.of(one.stream().map(NodeStatus::name).toList()).get("node-7");
            for (int i = 0; i < 500; i++) {
                List<String> both = client.get(
                        new OID(NODES + ".1.5." + index),
                        new OID(NODES + ".1.13." + index),
                        new OID(ROOT + ".1.1.7.0"));
                assertEquals(
                        both.get(0).equals("2") ? List.of("", "1000") : List.of("process ended", "0"),
                        both.subList(1, 3));
            }
        } finally {
            done.set(true);
            changing.join();
        }
    }

    @Test
    void limitsLargeRequestAndWalkStaysComplete() throws Exception {
        awa.updateStatus(nodes(NodeState.ONLINE), true);
        awa.with("awa.snmp.v2c.community", "look");
        try (var agent = open();
                var client = new Client(port, "look")) {
            long begin = System.nanoTime();
            var answer = client.bulk(100, Integer.MAX_VALUE, new OID("1.3"));

            assertTrue(answer.size() <= 128, () -> "" + answer.size());
            assertTrue(System.nanoTime() - begin < 10_000_000_000L);
            assertEquals(
                    "PDU encoding too big",
                    client.error(Stream.generate(() -> new OID(CLUSTER_NAME)).limit(500)));
        }
    }

    @Test
    void keepsEngineIdAndIncreasesBoots() throws Exception {
        awa.directory = java.util.Optional.of(directory);
        String id;
        long boots;
        try (var agent = open()) {
            id = v3("snmpget", "-Ox", "1.3.6.1.6.3.10.2.1.1.0").out();
            boots = Long.parseLong(value(v3("snmpget", "1.3.6.1.6.3.10.2.1.2.0")));
        }
        try (var agent = open()) {
            assertEquals(id, v3("snmpget", "-Ox", "1.3.6.1.6.3.10.2.1.1.0").out());
            assertEquals(boots + 1, Long.parseLong(value(v3("snmpget", "1.3.6.1.6.3.10.2.1.2.0"))));
        }
        assertTrue(id.startsWith("\"80 00 13 70 04 "), id);
    }

    @Test
    void runsSeveralAgentsInOneJvm() throws Exception {
        int threads = awaThreads().size();
        var agents = new ArrayList<AutoCloseable>();
        var ports = new ArrayList<Integer>();
        for (int i = 0; i < 5; i++) {
            int free = UdpPorts.free();
            ports.add(free);
            agents.add(new SnmpExtension()
                    .open(new ExampleNode("cluster-" + i, "n", List.of())
                            .with("awa.snmp.port", Integer.toString(free))
                            .withUser("monitor", "auth-secret", "priv-secret")));
        }
        for (int i = 0; i < 5; i++) {
            assertEquals(
                    "cluster-" + i,
                    value(Tool.run(words("snmpget -Oqv " + MONITOR, "127.0.0.1:" + ports.get(i), CLUSTER_NAME))));
        }
        for (var agent : agents) {
            agent.close();
            agent.close();
        }
        assertEquals(threads, awaThreads().size(), () -> awaThreads().toString());
    }

    @Test
    void sharesAgentBetweenClustersByContext() throws Exception {
        var shared = new SharedAgent();
        awa.resources.put(SharedAgent.class, shared);
        var other = new ExampleNode("stock", "s-1", List.of());
        other.resources.put(SharedAgent.class, shared);
        try (var first = open()) {
            try (var second = new SnmpExtension().open(other.withUser("x", "xxxxxxxxx", "xxxxxxxxx"))) {
                assertEquals("demo", value(v3("snmpget", CLUSTER_NAME)));
                assertEquals("demo", value(v3("snmpget", "-n", "demo", CLUSTER_NAME)));
                assertEquals("stock", value(v3("snmpget", "-n", "stock", CLUSTER_NAME)));
            }
            assertFalse(v3("snmpget", "-n", "stock", CLUSTER_NAME).out().contains("stock\n"));
        }
        assertEquals(List.of(), awaThreads());
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
    void failsForConfiguredPortInUseElseUsesNextOne(String bind) throws Exception {
        awa.with("awa.snmp.bind", bind);
        try (var taken = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            var failure = assertThrows(StartException.class, this::open);

            assertEquals(76, failure.reason().exitCode());
            assertTrue(failure.getMessage().contains(Integer.toString(port)), failure.getMessage());
        }
        awa.settings.remove("awa.snmp.port");
        try (var first = open();
                var second = open()) {
            assertEquals(
                    1,
                    awa.reportedProblems.stream()
                            .filter(each -> each.message().contains("1162"))
                            .count(),
                    awa.reportedProblems::toString);
        }
    }

    @Test
    void supportsIpv6AndOtherRootOid() throws Exception {
        awa.with("awa.snmp.bind", "::1").with("awa.snmp.root-oid", "1.3.6.1.4.1.99999.1");
        try (var agent = open()) {
            assertEquals(
                    "demo",
                    value(Tool.run(
                            words("snmpget -Oqv " + MONITOR, "udp6:[::1]:" + port, "1.3.6.1.4.1.99999.1.1.1.1.0"))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::"})
    void respondsFromQueriedAddress(String bind) throws Exception {
        awa.with("awa.snmp.bind", bind);
        List<InetAddress> addresses = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> !address.isLinkLocalAddress())
                .collect(Collectors.toCollection(ArrayList::new));
        addresses.add(InetAddress.getByName("127.0.1.1")); // the address of the host name on Debian
        try (var agent = open()) {
            for (InetAddress address : addresses) {
                var own = InetAddress.getByName(address instanceof Inet6Address ? "::1" : "127.0.0.1");
                try (var console = new DatagramSocket(0, own)) {
                    console.setSoTimeout(5_000);
                    console.connect(address, port); // receives only from this address
                    console.send(new DatagramPacket(DISCOVERY_REQUEST, DISCOVERY_REQUEST.length));
                    var answer = new DatagramPacket(new byte[1_000], 1_000);
                    assertDoesNotThrow(() -> console.receive(answer), address::toString);
                }
            }
        }
    }

    /** All addresses in 127.0.0.0/8 are local, although no interface lists them. */
    @Test
    void respondsAtLocalAddressesWithoutInterface() throws Exception {
        awa.with("awa.snmp.bind", "0.0.0.0");
        try (var agent = open()) {
            for (String address : List.of("127.0.0.5", "127.255.0.1")) {
                assertEquals(
                        "demo",
                        value(Tool.run(words("snmpget -Oqv " + MONITOR, address + ":" + port, CLUSTER_NAME))),
                        address);
            }
            assertThrows(BindException.class, () -> new DatagramSocket(port, InetAddress.getByName("127.0.0.5")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1", "2001:db8::1", "nowhere.invalid"})
    void reportsUnavailableAddressInStatus(String bind) throws Exception {
        awa.with("awa.snmp.bind", bind);
        try (var agent = open()) {
            assertEquals(1, awa.reportedProblems.size(), awa.reportedProblems::toString);
            Problem problem = awa.reportedProblems.get(0);
            assertEquals(Severity.WARNING, problem.severity());
            assertTrue(
                    problem.message().contains(bind) && problem.remedy().contains("awa.snmp.bind"), problem::toString);
        }
    }

    private static final String MONITOR =
            "-v3 -u monitor -l authPriv -a SHA-256 -A auth-secret -x AES -X priv-secret -t 2";

    private AutoCloseable open() {
        return new SnmpExtension().open(awa);
    }

    private String at() {
        return "127.0.0.1:" + port;
    }

    private Tool v3(String program, String... arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(words(program + " " + MONITOR)));
        if (program.equals("snmpget")) {
            words.add("-Oqv");
        }
        words.addAll(Arrays.asList(arguments).subList(0, arguments.length - 1));
        words.add(at());
        words.add(arguments[arguments.length - 1]);
        return Tool.run(words.toArray(String[]::new));
    }

    private Tool v2c(String community, String oid) throws Exception {
        return Tool.run(words("snmpget -v2c -t 0.5 -r 0 -Oqv -c " + community, at(), oid));
    }

    private static String value(Tool tool) {
        return tool.lines().stream()
                .filter(line -> !line.isBlank())
                .reduce((a, b) -> b)
                .orElse("")
                .replace("\"", "")
                .strip();
    }

    /** Removes the age of the snapshot, which differs between requests. */
    private static List<String> withoutAge(Tool walk) {
        return walk.lines().stream()
                .map(line -> line.contains(".1.1.16.0") ? line.replaceAll("\\d+ milli", "") : line)
                .toList();
    }

    private static List<OID> oids(List<String> lines) {
        return lines.stream()
                .filter(line -> line.startsWith(".1."))
                .map(line -> new OID(line.substring(1, line.indexOf(' '))))
                .toList();
    }

    private static List<NodeStatus> nodes(NodeState state) {
        return IntStream.range(0, 1_000)
                .mapToObj(i -> ExampleNode.node("node-" + i, state, Role.OBSERVER))
                .toList();
    }

    private static List<String> awaThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("awa-"))
                .toList();
    }

    private static String[] words(String... parts) {
        return String.join(" ", parts).split(" +", -1);
    }
}
