package io.arewealive.snmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.status.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the agent of Net-SNMP as a proxy, with the lines from docs/snmp.md: one agent serves the host and AWA. */
@SuppressWarnings("try") // agents only need to be open
class ProxyIT {

    private static final String SNMPD = "/usr/sbin/snmpd";
    private static final String SECTION = "Use port 161 through snmpd";

    @TempDir
    private Path directory;

    private final int port = UdpPorts.free();
    private final int proxyPort = UdpPorts.free();
    private final List<Process> proxies = new ArrayList<>();

    @BeforeEach
    void requireSnmpd() {
        assumeTrue(Files.isExecutable(Path.of(SNMPD)), "snmpd is not installed; .ci/run installs it");
    }

    @AfterEach
    void stopProxies() throws InterruptedException {
        for (Process proxy : proxies) {
            assertTrue(proxy.destroyForcibly().waitFor(1, TimeUnit.MINUTES));
        }
    }

    @Test
    void snmpdForwardsSubtreeOfAwa() throws Exception {
        try (var agent = new SnmpExtension().open(withEmptyDisk(ExampleNode.threeNodes(), "disk"))) {
            startProxy();
            awaitClusterName();

            assertTrue(get("1.3.6.1.2.1.1.1.0").contains("Linux"));
            List<String> walked = walk();
            int scalars = 20;
            int ofNodesAndOneChange = 3 * 14 - 5 + 9;
            int ofTheLeadership = 6;
            int ofThePackage = 9;
            int ofTheService = 12;
            int ofInstanceActionCheckAndJob = 9 + 8 + 8 + 8;
            int ofTheHealthCheck = 7;
            int ofProblemAndCodes = 5 + ProblemCode.values().length;
            assertEquals(
                    scalars
                            + ofNodesAndOneChange
                            + ofTheLeadership
                            + ofThePackage
                            + ofTheService
                            + ofInstanceActionCheckAndJob
                            + ofTheHealthCheck
                            + ofProblemAndCodes,
                    walked.size(),
                    walked::toString);
        }
    }

    @Test
    void snmpdReachesANodeThatReturnsWithAnEmptyDisk() throws Exception {
        try (var agent = new SnmpExtension().open(withEmptyDisk(ExampleNode.alone("first"), "first"))) {
            startProxy();
            awaitClusterName();
        }
        try (var agent = new SnmpExtension().open(withEmptyDisk(ExampleNode.alone("second"), "second"))) {
            awaitClusterName();
        }

        assertNotEquals(engineIdOn("first"), engineIdOn("second"));
    }

    private ExampleNode withEmptyDisk(ExampleNode node, String disk) throws IOException {
        node.with("awa.snmp.port", Integer.toString(port)).withUser("monitor", "look-at-me", "and-not-at-this");
        node.directory = Optional.of(Files.createDirectory(directory.resolve(disk)));
        return SnmpPage.configure(node, SECTION);
    }

    private String engineIdOn(String disk) throws IOException {
        return Files.readAllLines(directory.resolve(disk).resolve("snmp-engine")).stream()
                .filter(line -> line.startsWith("engine-id="))
                .findFirst()
                .orElseThrow();
    }

    private void startProxy() throws IOException {
        String proxyLine = SnmpPage.netSnmpConfig(SECTION).replace(":1161 ", ":" + port + " ");
        Path config = Files.writeString(
                directory.resolve("snmpd.conf"),
                "agentAddress udp:127.0.0.1:" + proxyPort + "\nrocommunity look 127.0.0.1\n" + proxyLine);
        var builder = new ProcessBuilder(
                        SNMPD, "-f", "-C", "-c", config.toString(), "-Lf", directory + "/snmpd.log", "-I", "-smux")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("snmpd.out").toFile());
        builder.environment().put("SNMP_PERSISTENT_DIR", directory + "/state");
        proxies.add(builder.start());
    }

    private void awaitClusterName() {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> get(Mib.DEFAULT_ROOT + ".1.1.1.0").contains("demo"));
    }

    private String get(String oid) throws Exception {
        return Tool.run("snmpget", "-v2c", "-c", "look", "-r", "0", "127.0.0.1:" + proxyPort, oid)
                .out();
    }

    private List<String> walk() throws Exception {
        return Tool.run("snmpbulkwalk", "-v2c", "-c", "look", "-On", "127.0.0.1:" + proxyPort, Mib.DEFAULT_ROOT)
                .lines();
    }
}
