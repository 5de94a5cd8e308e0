package io.arewealive.benchmarks.monitoring;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The agent of Net-SNMP, in a process of its own. It runs without the modules that Debian disables, and has a table of the given size. */
final class Snmpd implements AutoCloseable {

    /** The column with the output lines of an {@code extend} command, one row per line. */
    static final String EXTEND_LINES = "1.3.6.1.4.1.8072.1.3.2.4.1.2";

    private final RecordedProcess process;
    private final int port;

    Snmpd(BenchmarkContext context, int rows) throws IOException {
        port = LoopbackPorts.free();
        Path directory = context.createDirectory("snmpd");
        Path config = directory.resolve("snmpd.conf");
        Files.writeString(
                config,
                String.format(
                        Locale.ROOT, """
                rocommunity %1$s 127.0.0.1
                createUser %1$s SHA-256 %2$s AES %3$s
                rouser %1$s priv
                extend rows /usr/bin/seq -f node-%%.0f %4$d
                """, SnmpClient.NAME, SnmpClient.AUTH_PASSWORD, SnmpClient.PRIV_PASSWORD, rows));
        process = RecordedProcess.start(
                "snmpd",
                directory,
                List.of(
                        "snmpd",
                        "-f",
                        "-Le",
                        "-C",
                        "-c",
                        config.toString(),
                        "-I",
                        "-smux,mteTrigger,mteTriggerConf",
                        "--persistentDir=" + directory.resolve("state"),
                        "udp:127.0.0.1:" + port));
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        process.close();
    }
}
