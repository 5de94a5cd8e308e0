package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Ports;
import java.io.File;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application determines the versions of SNMP4J and HttpCore. Its node starts with any of them, and names those that it needs. */
class OlderLibrariesIT {

    private static final String SUPPORTED_SNMP4J =
            "needs version 3.5 or later of org.snmp4j:snmp4j, and notifications need 3.13.1 or later";

    @TempDir
    private Path home;

    @Test
    void namesSupportedVersionsOfLibrariesThatAreTooOld() {
        String output = run("notifications", "snmp4j-2.8.18", "httpcore5-5.2.5");

        assertProblem(output, "snmp .*SNMP4J 2.8.18, .*" + SUPPORTED_SNMP4J);
        assertProblem(output, "http .*HttpCore 5.2.5, .*needs version 5.3 or later.*");
        assertFalse(output.contains("agent listens") || output.contains("status page at"), output);
    }

    @Test
    void namesLibrariesThatAreMissing() {
        String output = run("notifications");

        assertProblem(output, "snmp .*no usable SNMP4J, .*" + SUPPORTED_SNMP4J);
        assertProblem(output, "http .*no usable Apache HttpCore, .*");
    }

    @Test
    void worksWithOldestSupportedVersions() {
        String output = run("requests", "snmp4j-3.5.0", "httpcore5-5.3");

        assertFalse(output.contains("PROBLEM"), output);
        assertTrue(output.contains("\"shop\"") && output.contains("alive"), output);
    }

    @Test
    void agentAnswersAlthoughNotificationsNeedLaterVersion() {
        String output = run("notifications", "snmp4j-3.5.0", "httpcore5-5.3");

        // Release 3.5.0 reports its version as 3.4.5.
        assertProblem(output, "snmp web-1 sends no notifications: .*SNMP4J 3.4.5, .*" + SUPPORTED_SNMP4J);
        assertTrue(output.contains("\"shop\""), output);
    }

    private static void assertProblem(String output, String pattern) {
        assertTrue(output.lines().anyMatch(line -> line.matches("PROBLEM WARNING " + pattern)), output);
    }

    private String run(String use, String... libraries) {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/snmpget")), "snmpget is not installed; .ci/run installs it");
        String classPath = Stream.concat(
                        Stream.of(libraries).map(name -> Path.of("target/older", name + ".jar")),
                        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                                .filter(entry -> !entry.matches(".*/(snmp4j|httpcore5)-[^/]*"))
                                .map(Path::of))
                .map(path -> path.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
        Stream<String> java = Stream.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                Application.class.getName(),
                use);
        List<String> command =
                Stream.concat(java, Ports.free(4).stream().map(String::valueOf)).toList();
        LaunchedServer.Result result = Launcher.run(home, LoopbackOnly.confine(command));
        assertEquals(0, result.code(), result::toString);
        return result.out() + result.err();
    }

    /** Prints the problems of its interfaces and what they answer, and fails if the agent keeps its port after the node was closed. */
    static final class Application {

        private Application() {}

        public static void main(String[] arguments) throws Exception {
            String snmpPort = arguments[2];
            String httpPort = arguments[3];
            AwaBuilder builder = Awa.builder()
                    .cluster("shop")
                    .name("web-1")
                    .first()
                    .inMemory()
                    .set("awa.store", "none")
                    .set("awa.node.port", arguments[1])
                    .set("awa.http.port", httpPort)
                    .set("awa.snmp.enabled", "true")
                    .set("awa.snmp.port", snmpPort)
                    .set("awa.snmp.users.monitor.auth-password", "auth-secret")
                    .set("awa.snmp.users.monitor.priv-password", "priv-secret");
            if (arguments[0].equals("notifications")) {
                builder.set("awa.snmp.trap.nms.target", "127.0.0.1:" + arguments[4]);
            }
            try (Awa awa = builder.start()) {
                assertTrue(awa.awaitJoined(Duration.ofMinutes(1)));
                awa.status().problems().stream()
                        .filter(problem -> problem.code() == ProblemCode.INTERFACE_FAILED)
                        .forEach(problem -> System.out.println(
                                "PROBLEM " + problem.severity() + " " + problem.subject() + " " + problem.message()));
                if (awa.status().problems().stream()
                        .noneMatch(problem -> problem.subject().equals("http"))) {
                    query(snmpPort, httpPort);
                }
            }
            new DatagramSocket(Integer.parseInt(snmpPort), InetAddress.getLoopbackAddress()).close();
        }

        private static void query(String snmpPort, String httpPort) throws Exception {
            String get = "snmpget -v3 -u monitor -l authPriv -a SHA-256 -A auth-secret -x AES -X priv-secret -Oqv"
                    + " -t 5 127.0.0.1:" + snmpPort + " " + Agent.ROOT + ".1.1.1.0";
            new ProcessBuilder(get.split(" ")).inheritIO().start().waitFor();
            try (var health = URI.create("http://127.0.0.1:" + httpPort + "/health")
                    .toURL()
                    .openStream()) {
                health.transferTo(System.out);
            }
        }
    }
}
