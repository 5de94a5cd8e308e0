package io.arewealive.snmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.status.ProblemCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the agent of Net-SNMP as a proxy, with the line from docs/snmp.md: one agent serves the host and AWA. */
@SuppressWarnings("try") // agents only need to be open
class ProxyIT {

    private static final String SNMPD = "/usr/sbin/snmpd";

    @TempDir
    private Path directory;

    @Test
    void snmpdForwardsSubtreeOfAwa() throws Exception {
        assumeTrue(Files.isExecutable(Path.of(SNMPD)), "snmpd is not installed; .ci/run installs it");
        int port = UdpPorts.free();
        int proxyPort = UdpPorts.free();
        var awa = ExampleNode.threeNodes()
                .with("awa.snmp.port", Integer.toString(port))
                .withUser("monitor", "auth-secret", "priv-secret");
        Path config = Files.writeString(directory.resolve("snmpd.conf"), """
                agentAddress udp:127.0.0.1:%d
                rocommunity look 127.0.0.1
                %s
                """.formatted(
                        proxyPort, proxyLine().replace("localhost:1161", "127.0.0.1:" + port)));
        try (var agent = new SnmpExtension().open(awa)) {
            var builder = new ProcessBuilder(
                            SNMPD, "-f", "-C", "-c", config.toString(), "-Lf", directory + "/snmpd.log", "-I", "-smux")
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("snmpd.out").toFile());
            builder.environment().put("SNMP_PERSISTENT_DIR", directory + "/state");
            Process snmpd = builder.start();
            try {
                Awaitility.await()
                        .atMost(Duration.ofSeconds(60))
                        .until(() ->
                                get(proxyPort, Mib.DEFAULT_ROOT + ".1.1.1.0").contains("demo"));
                assertTrue(get(proxyPort, "1.3.6.1.2.1.1.1.0").contains("Linux"));
                List<String> walked = walk(proxyPort);
                int scalars = 19;
                int ofNodesAndOneChange = 3 * 12 - 5 + 9;
                int ofTheLeadership = 6;
                int ofThePackage = 9;
                int ofTheService = 12;
                int ofInstanceActionCheckAndJob = 9 + 8 + 8 + 8;
                int ofProblemAndCodes = 5 + ProblemCode.values().length;
                assertEquals(
                        scalars
                                + ofNodesAndOneChange
                                + ofTheLeadership
                                + ofThePackage
                                + ofTheService
                                + ofInstanceActionCheckAndJob
                                + ofProblemAndCodes,
                        walked.size(),
                        walked::toString);
            } finally {
                snmpd.destroyForcibly().waitFor();
            }
        }
    }

    /** Returns the proxy line of the documentation. */
    private static String proxyLine() throws IOException {
        return Files.readAllLines(Path.of("../docs/snmp.md")).stream()
                .filter(line -> line.startsWith("proxy "))
                .findFirst()
                .orElseThrow()
                .replace("look-at-me", "auth-secret")
                .replace("and-not-at-this", "priv-secret");
    }

    private static String get(int port, String oid) throws Exception {
        return Tool.run("snmpget", "-v2c", "-c", "look", "-r", "0", "127.0.0.1:" + port, oid)
                .out();
    }

    private static List<String> walk(int port) throws Exception {
        return Tool.run("snmpbulkwalk", "-v2c", "-c", "look", "-On", "127.0.0.1:" + port, Mib.DEFAULT_ROOT)
                .lines();
    }
}
