package io.arewealive.snmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Sends notifications through a real snmptrapd to the command file of Nagios. */
@SuppressWarnings("try") // agents only need to be open
@EnabledOnOs(OS.LINUX)
class TrapAwaIT {

    private static final String SNMPTRAPD = "/usr/sbin/snmptrapd";
    private static final Path HANDLER =
            Path.of("../awa-standalone/src/dist/bin/trap_awa").toAbsolutePath();

    @TempDir
    private Path directory;

    private Path pipe = Path.of("");

    @BeforeEach
    void makePipe() throws Exception {
        assumeTrue(Files.isExecutable(Path.of(SNMPTRAPD)), "snmptrapd is not installed; .ci/run installs it");
        pipe = directory.resolve("nagios.cmd");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
    }

    @Test
    void schedulesChecksOfServiceAndNode() throws Exception {
        int port = UdpPorts.free();
        var awa = ExampleNode.threeNodes()
                .with("awa.snmp.port", Integer.toString(UdpPorts.free()))
                .withUser("monitor", "auth-secret", "priv-secret")
                .with("awa.snmp.trap.nms.target", "127.0.0.1:" + port);
        Process receiver = receive(port);
        try (var commands = new Commands();
                var agent = new SnmpExtension().open(awa)) {
            awa.emit(EventStream.CLUSTER, EventType.NODE_STATUS, Severity.CRITICAL, "web-2", Map.of("to", "offline"));
            assertEquals("SCHEDULE_FORCED_SVC_CHECK;awa-demo;AWA", commands.next());
            assertEquals("SCHEDULE_FORCED_HOST_CHECK;web-2", commands.next());

            awa.emit(EventStream.CLUSTER, EventType.LEADER, Severity.INFO, "web-1", Map.of("leader", "web-1"));
            assertEquals("SCHEDULE_FORCED_SVC_CHECK;awa-demo;AWA", commands.next());
        } finally {
            receiver.destroyForcibly();
        }
    }

    @Test
    void createsCommandsOnlyFromNamesAndOids() throws Exception {
        try (var commands = new Commands()) {
            assertEquals("", handle("""
                    host
                    UDP: [127.0.0.1]:1->[127.0.0.1]:2
                    AWA-MIB::awaClusterName.0 "orders"
                    AWA-MIB::awaNodeName.77 "db-1"
                    AWA-MIB::awaEventMessage.9 "db-1;[1] STOP_EXECUTING_SVC_CHECKS"
                    """, pipe.toString(), "awa"));
            assertEquals("SCHEDULE_FORCED_SVC_CHECK;awa-orders;awa", commands.next());
            assertEquals("SCHEDULE_FORCED_HOST_CHECK;db-1", commands.next());

            assertEquals(
                    "", handle("host\nUDP\n.1.3.6.1.4.1.5.1.1.1.0 other\n", pipe.toString())); // another vendor's OID
            assertEquals(
                    "",
                    handle(
                            "host\nUDP\nROOT.1.1.1.0 \"a;b $(id)\"\nROOT.1.2.1.2.5 \"x`id`\"\nROOT.1.4.1.7.5 \"x\"\n"
                                    .replace("ROOT", "." + Mib.DEFAULT_ROOT),
                            pipe.toString()));
            assertEquals("SCHEDULE_FORCED_SVC_CHECK;awa-abid;AWA", commands.next());
            assertEquals("SCHEDULE_FORCED_HOST_CHECK;xid", commands.next());
        }
    }

    @Test
    void reportsMissingCommandFile() throws Exception {
        String missing = directory.resolve("gone").toString();

        assertTrue(handle("host\n", missing).contains("trap_awa: " + missing + " is not a named pipe"));
    }

    @Test
    void reportsCommandFileWithoutReader() throws Exception {
        String out = handle(
                "host\nUDP\nAWA-MIB::awaClusterName.0 \"orders\"\nAWA-MIB::awaEventMessage.9 \"!\"\n", pipe.toString());

        assertTrue(out.contains("trap_awa: no program reads " + pipe), out);
    }

    private Process receive(int port) throws IOException {
        Path config = directory.resolve("snmptrapd.conf");
        Files.writeString(config, """
                createUser monitor SHA-256 auth-secret AES priv-secret
                authUser log,execute monitor priv
                traphandle default %s %s
                """.formatted(HANDLER, pipe));
        var builder = new ProcessBuilder(
                        SNMPTRAPD, "-f", "-C", "-c", config.toString(), "-m", "", "-On", "-Lo", "127.0.0.1:" + port)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("snmptrapd.log").toFile());
        builder.environment()
                .put("SNMP_PERSISTENT_DIR", directory.resolve("state").toString());
        Process process = builder.start();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() ->
                        Files.readString(directory.resolve("snmptrapd.log")).contains("NET-SNMP"));
        return process;
    }

    private static String handle(String notification, String... arguments) throws Exception {
        var words = new java.util.ArrayList<>(List.of(HANDLER.toString()));
        words.addAll(List.of(arguments));
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        try (var in = process.getOutputStream()) {
            in.write(notification.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // the handler exited before it had read everything
        }
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return out;
    }

    /** Reads the pipe like Nagios. It is opened for reading and writing, so that the reader sees no end of file between two writers. */
    private final class Commands implements AutoCloseable {

        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
        private final RandomAccessFile file;
        private volatile boolean closed;

        Commands() throws IOException {
            file = new RandomAccessFile(pipe.toFile(), "rw");
            var thread = new Thread(this::read, "commands");
            thread.setDaemon(true);
            thread.start();
        }

        private void read() {
            try (var reader = new BufferedReader(
                    new InputStreamReader(new FileInputStream(file.getFD()), StandardCharsets.UTF_8))) {
                for (String line = reader.readLine(); line != null && !closed; line = reader.readLine()) {
                    lines.add(line);
                }
            } catch (IOException e) {
                // closed
            }
        }

        /** Returns the next command without its times. */
        String next() throws InterruptedException {
            String line = lines.poll(30, TimeUnit.SECONDS);
            assertTrue(line != null && line.matches("\\[\\d+] .*;\\d+"), () -> "" + line);
            return line.replaceAll("^\\[\\d+] |;\\d+$", "");
        }

        /** Writes a line to wake the reader, because closing the file alone does not. */
        @Override
        public void close() throws IOException {
            closed = true;
            file.writeBytes("\n");
        }
    }
}
