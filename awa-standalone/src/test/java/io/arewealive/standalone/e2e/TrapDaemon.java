package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The snmptrapd of Net-SNMP, which confirms SNMPv2c informs. */
final class TrapDaemon implements AutoCloseable {
    private static final Path PROGRAM = Path.of("/usr/sbin/snmptrapd");
    private static final Pattern NOTIFICATION = Pattern.compile(
            "OID: \\." + AwaMib.DEFAULT_ROOT + "\\.0\\.(\\d+)\\s.*?\\.1\\.4\\.1\\.5\\.\\d+ = INTEGER: (\\d)");

    private final String address;
    private final Path log;
    private final Process process;

    TrapDaemon(Path directory) throws IOException {
        this(directory, "127.0.0.1");
    }

    TrapDaemon(Path directory, String host) throws IOException {
        address = host + ":" + Ports.free();
        assumeTrue(Files.isExecutable(PROGRAM), "snmptrapd is not installed; .ci/run installs it");
        log = directory.resolve("traps.log");
        var builder = new ProcessBuilder(
                PROGRAM.toString(), "-f", "-C", "-Lo", "-On", "-m", "", "--disableAuthorization=yes", "udp:" + address);
        builder.environment().put("SNMP_PERSISTENT_DIR", directory.toString());
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        await("snmptrapd listens").atMost(LaunchedServer.LONGEST).until(() -> text().contains("NET-SNMP version"));
    }

    /** Returns the settings of a server that notifies it. */
    String settings() {
        return String.join(
                "\n",
                "awa.snmp.enabled=true",
                "awa.snmp.port=" + Ports.free(),
                "awa.snmp.v2c.community=look",
                "awa.snmp.trap.nms.version=v2c",
                "awa.snmp.trap.nms.target=" + address);
    }

    /** Returns the number and the severity of each notification that contains a text, such as {@code 1:3} for a node that is lost. */
    List<String> notifications(String with) throws IOException {
        return notifications(line -> line.contains(with));
    }

    List<String> notifications(Predicate<String> isWanted) throws IOException {
        return text().lines()
                .filter(isWanted)
                .flatMap(line -> NOTIFICATION.matcher(line).results())
                .map(match -> match.group(1) + ":" + match.group(2))
                .toList();
    }

    private String text() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
