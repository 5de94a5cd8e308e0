package io.arewealive.snmp;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Lets Debian's snmp_exporter scrape a real agent with the module of the distribution. */
@SuppressWarnings("try") // agents only need to be open
@EnabledOnOs(OS.LINUX)
class SnmpExporterIT {
    private static final String EXPORTER = "prometheus-snmp-exporter";
    private static final Path MODULE = Tool.MIB.resolveSibling("prometheus/snmp-module.yml");
    private static final String CREDENTIALS = """
              version: 3
              auth: {username: monitor, security_level: authPriv, auth_protocol: SHA256, password: auth-secret,
                priv_protocol: AES, priv_password: priv-secret}
            """;

    private final int agentPort = UdpPorts.free();
    private final int exporterPort = Ports.free();
    private final ExampleNode awa = ExampleNode.threeNodes()
            .with("awa.snmp.port", Integer.toString(agentPort))
            .withUser("monitor", "auth-secret", "priv-secret");

    @Test
    void seriesStayTheSameWhileTimePasses(@TempDir Path directory) throws Exception {
        assertEquals(0, Tool.run(EXPORTER, "--version").exitCode());
        String module = Files.readString(MODULE);
        Path config = Files.writeString(directory.resolve("snmp.yml"), module + CREDENTIALS);
        Process exporter = new ProcessBuilder(
                        EXPORTER, "--config.file=" + config, "--web.listen-address=127.0.0.1:" + exporterPort)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try (var agent = new SnmpExtension().open(awa)) {
            List<String> first = seriesAt(ExampleNode.NOON);

            assertEquals(first, seriesAt(ExampleNode.NOON.plusSeconds(60)));
            assertTrue(first.contains("awaClusterName{awaClusterName=\"demo\"}"), first::toString);
            assertTrue(
                    first.stream().anyMatch(each -> each.matches("awaNodeStatus.*awaNodeName=\"web-2\".*")),
                    first::toString);
            assertEquals(
                    List.of(),
                    Pattern.compile("name: (\\w+), oid")
                            .matcher(module)
                            .results()
                            .map(name -> name.group(1))
                            .filter(name -> first.stream().noneMatch(each -> each.contains(name)))
                            .toList());
        } finally {
            exporter.destroyForcibly().waitFor();
        }
    }

    /** Returns the names and labels of all series of a status whose times, also those in its texts, are this one. */
    private List<String> seriesAt(Instant time) {
        awa.updateStatus(
                awa.status().nodes().stream()
                        .map(node -> NodeStatus.COLUMNS.with(node, Map.of("lastSeen", time, "since", time)))
                        .toList(),
                true);
        Optional<Instant> known = Optional.of(time);
        awa.set(
                Section.JOBS,
                List.of(new JobStatus(
                        "report", "every 1m", JobState.FAILED, List.of(), known, known, Optional.empty())));
        awa.report(new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, "schedule report", "at " + time, "mend it"));
        return await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(this::scrape, text -> text.contains("job-failed"))
                .lines()
                .filter(line -> line.startsWith("awa"))
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .toList();
    }

    private String scrape() throws IOException {
        URI uri = URI.create("http://127.0.0.1:" + exporterPort + "/snmp?module=awa&target=127.0.0.1:" + agentPort);
        try (InputStream body = uri.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
