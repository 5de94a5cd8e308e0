package io.arewealive.benchmarks.monitoring;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.cluster.DataSeeder;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ChildProcesses;
import io.arewealive.benchmarks.harness.LoadResult;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.BenchmarkReport;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.status.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.snmp4j.smi.OID;

/** Measures SNMP requests to an AWA server with 10,000 nodes in its table and to Debian's snmpd with a table of 10,000 rows, in turn. */
public final class SnmpBenchmark {

    private static final int ROWS = 10_000;
    private static final int WARM_UP = 20_000;
    private static final int GETS = 5_000;
    private static final int CLIENTS = 4;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final OID SYS_UP_TIME = new OID("1.3.6.1.2.1.1.3.0");
    private static final OID NODE_NAME = new OID("1.3.6.1.4.1.8072.9999.9999.29537.1.2.1.2");
    private static final OID EXTEND_LINES = new OID(Snmpd.EXTEND_LINES);

    private final BenchmarkContext context;

    public SnmpBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    /** Measures {@code check_awa}, the plugin for Nagios. The states OK, WARNING and CRITICAL are valid results. */
    private void measureCheckCommand(int port) throws IOException, InterruptedException {
        String plugin = context.options().script().resolveSibling("check_awa").toString();
        String host = "127.0.0.1:" + port;
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < context.rounds(); i++) {
            long begin = System.nanoTime();
            ChildProcesses.run(
                    Set.of(0, 1, 2),
                    plugin,
                    "-H",
                    host,
                    "-u",
                    SnmpClient.NAME,
                    "-a",
                    "SHA-256",
                    "-A",
                    SnmpClient.AUTH_PASSWORD,
                    "-x",
                    "AES",
                    "-X",
                    SnmpClient.PRIV_PASSWORD);
            millis.add(Wait.millis(begin, System.nanoTime()));
        }
        context.report().addResult(MeasurementNames.CHECK_AWA, "ms", "default", millis);
    }

    private interface ClientFactory {
        SnmpClient open(int port) throws IOException;
    }

    private record Agent(String name, int port, OID column) {}

    public void measure() throws IOException, InterruptedException {
        int port = LoopbackPorts.free();
        try (var server = AwaServerProcess.onLoopback(context, context.createDirectory("awa"), "db-1", "default");
                var snmpd = new Snmpd(context, ROWS)) {
            DataSeeder.addNodes(context, server, "default", ROWS - 1);
            configure(server, port);
            server.start();
            AwaCluster.awaitOnline(server);
            var awa = new Agent("", port, NODE_NAME);
            var peer = new Agent("snmpd", snmpd.port(), EXTEND_LINES);
            Agent[] agents = context.measuresPeers() ? new Agent[] {awa, peer} : new Agent[] {awa};
            measure(MeasurementNames.V2C, SnmpClient::v2c, agents);
            measure(MeasurementNames.V3, SnmpClient::v3, agents);
            measureCheckCommand(port);

            restartWithWork(server);
            measure(MeasurementNames.V3_WITH_WORK, SnmpClient::v3, agents);
        }
    }

    /** Restarts the server with a service and a lock, because the status of both depends on the whole node table. */
    private void restartWithWork(AwaServerProcess server) throws IOException, InterruptedException {
        server.stop();
        DataSeeder.acquireLock(context, server, "default");
        Files.writeString(
                server.directory().resolve("awa.properties"),
                "awa.services.self.probe=tcp\nawa.services.self.port=" + server.port() + "\n",
                StandardOpenOption.APPEND);
        server.start();
        AwaCluster.awaitOnline(server);
        Wait.until(
                "the service",
                POLL_INTERVAL,
                () -> !server.remote().status().sections().of(Section.SERVICES).isEmpty());
    }

    private static void configure(AwaServerProcess server, int port) throws IOException {
        server.setEnvironment("AWA_SNMP_ENABLED", "true");
        server.setEnvironment("AWA_SNMP_PORT", Integer.toString(port));
        server.setEnvironment("AWA_SNMP_V2C_COMMUNITY", SnmpClient.NAME);
        Path settings = server.directory().resolve("awa.properties");
        Files.createFile(settings, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(settings, """
                awa.snmp.users.%1$s.auth-password=%2$s
                awa.snmp.users.%1$s.priv-password=%3$s
                """.formatted(SnmpClient.NAME, SnmpClient.AUTH_PASSWORD, SnmpClient.PRIV_PASSWORD));
    }

    private void measure(String version, ClientFactory clientFactory, Agent... agents)
            throws IOException, InterruptedException {
        List<AgentResults> all = new ArrayList<>();
        for (Agent agent : agents) {
            all.add(new AgentResults(agent));
            Wait.until(agent + " answering", POLL_INTERVAL, () -> {
                try (var client = clientFactory.open(agent.port())) {
                    return client.captureGet(SYS_UP_TIME).length > 0;
                }
            });
            measureGets(clientFactory, agent, 1, WARM_UP);
            walk(clientFactory, agent);
        }
        for (int round = 0; round < context.rounds(); round++) {
            for (AgentResults results : all) {
                Agent agent = results.agent;
                results.add(
                        measureGets(clientFactory, agent, 1, GETS),
                        measureGets(clientFactory, agent, CLIENTS, GETS),
                        walk(clientFactory, agent));
            }
        }
        all.forEach(results -> results.report(context.report(), version));
    }

    private static LoadResult measureGets(ClientFactory clientFactory, Agent agent, int clientCount, int gets)
            throws IOException, InterruptedException {
        List<SnmpReplayClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < clientCount; i++) {
                try (var client = clientFactory.open(agent.port())) {
                    clients.add(new SnmpReplayClient(agent.port(), client.captureGet(SYS_UP_TIME)));
                }
            }
            Supplier<SnmpReplayClient> next = new Supplier<>() {
                private int nextIndex;

                @Override
                public synchronized SnmpReplayClient get() {
                    return clients.get(nextIndex++);
                }
            };
            ThreadLocal<SnmpReplayClient> threadClient = ThreadLocal.withInitial(next);
            return LoadResult.measure(clientCount, gets, n -> threadClient.get().send());
        } finally {
            clients.forEach(SnmpReplayClient::close);
        }
    }

    private static double walk(ClientFactory clientFactory, Agent agent) throws IOException {
        try (var client = clientFactory.open(agent.port())) {
            client.captureGet(SYS_UP_TIME);
            long begin = System.nanoTime();
            int rows = client.walk(agent.column());
            double millis = Wait.millis(begin, System.nanoTime());
            if (rows != ROWS) {
                throw new IllegalStateException(agent + " has " + rows + " rows");
            }
            return millis;
        }
    }

    /** The results of one agent, with one value per round. */
    private static final class AgentResults {

        private final Agent agent;
        private final List<Double> medians = new ArrayList<>();
        private final List<Double> percentiles99 = new ArrayList<>();
        private final List<Double> throughputs = new ArrayList<>();
        private final List<Double> walks = new ArrayList<>();

        AgentResults(Agent agent) {
            this.agent = agent;
        }

        void add(LoadResult one, LoadResult many, double walk) {
            medians.add(one.median() * 1_000);
            percentiles99.add(one.percentile99() * 1_000);
            throughputs.add(many.throughput());
            walks.add(walk);
        }

        void report(BenchmarkReport report, String version) {
            report(report, MeasurementNames.GET + version, "us", medians);
            report(report, MeasurementNames.GET_PERCENTILE_99 + version, "us", percentiles99);
            report(report, MeasurementNames.GET_THROUGHPUT + version, "a second", throughputs);
            report(report, MeasurementNames.WALK + version, "ms", walks);
        }

        private void report(BenchmarkReport report, String name, String unit, List<Double> values) {
            if (agent.name().isEmpty()) {
                report.addResult(name, unit, "default", values);
            } else {
                report.addPeerResult(name, unit, agent.name(), values);
            }
        }
    }
}
