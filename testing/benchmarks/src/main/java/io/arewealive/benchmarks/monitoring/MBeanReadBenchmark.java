package io.arewealive.benchmarks.monitoring;

import io.arewealive.Awa;
import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

/** Measures reads of MBean attributes inside the process, with 1,000 nodes in the table. */
public final class MBeanReadBenchmark {

    private static final int NODES = 1_000;
    private static final int WARM_UP_READS = 1_000;
    private static final int READS = 2_000;
    private static final int CHANGES = 9;

    private final BenchmarkContext context;
    private final MBeanServer beans = MBeanServerFactory.newMBeanServer();

    public MBeanReadBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws Exception {
        int port = LoopbackPorts.free();
        try (var cluster = AwaCluster.onLoopback(context, "default", 2);
                Awa awa = startViewer(cluster.first(), port)) {
            awa.awaitJoined(Duration.ofSeconds(10));
            for (int i = 1; i < NODES - 2; i++) {
                awa.nodes().add("node-" + i, "127.1.0.1", 7800);
            }
            for (AwaServerProcess server : cluster.servers()) {
                server.start("--join", "127.0.0.1:" + port);
            }
            Wait.until("all rows", Duration.ofMillis(20), () -> countRows() == NODES);
            Wait.until(
                    "three voters",
                    Duration.ofMillis(20),
                    () -> awa.status().voters().size() == 3);
            measureWithQuorum(awa);
            for (AwaServerProcess server : cluster.servers()) {
                server.kill();
            }
            Wait.until(
                    "the loss of the quorum",
                    Duration.ofMillis(20),
                    () -> !awa.status().quorum());
            measureWithoutQuorum();
        }
    }

    private Awa startViewer(AwaServerProcess server, int port) {
        var builder = Awa.builder()
                .name("viewer")
                .host("127.0.0.1")
                .port(port)
                .set("awa.data", "memory")
                .set("awa.store", "none")
                .set("awa.bind", "127.0.0.1")
                .resource(MBeanServer.class, beans)
                .first();
        if (context.options().tls()) {
            builder.config(server.directory().resolve("cluster.properties"));
        }
        return builder.start();
    }

    private void measureWithQuorum(Awa awa) throws JMException {
        List<Double> steadyPercentiles = new ArrayList<>();
        List<Double> percentilesAfterChange = new ArrayList<>();
        for (ObjectName bean : findOneBeanOfEachType()) {
            for (MBeanAttributeInfo attribute : beans.getMBeanInfo(bean).getAttributes()) {
                double[] reads = reads(bean, attribute.getName(), READS);
                double[] readsAfterChange = readsAfterChange(awa, bean, attribute.getName());
                steadyPercentiles.add(percentile(reads, 99));
                percentilesAfterChange.add(percentile(readsAfterChange, 50));
                System.err.printf(
                        "%-10s %-22s p50 %8.1f  p99 %8.1f  first after a change p50 %8.1f us%n",
                        bean.getKeyProperty("type"),
                        attribute.getName(),
                        percentile(reads, 50),
                        percentile(reads, 99),
                        percentile(readsAfterChange, 50));
            }
        }
        context.report()
                .addResult("read of an attribute, 1,000 nodes: p99 of each", "us", "default", steadyPercentiles);
        context.report()
                .addResult(
                        "first read of an attribute after a change, 1,000 nodes: median of each",
                        "us",
                        "default",
                        percentilesAfterChange);
    }

    /** Without a quorum, the node repeatedly tries to become the leader. */
    private void measureWithoutQuorum() throws JMException {
        List<Double> results = new ArrayList<>();
        for (ObjectName bean : findOneBeanOfEachType()) {
            for (MBeanAttributeInfo attribute : beans.getMBeanInfo(bean).getAttributes()) {
                double[] reads = reads(bean, attribute.getName(), READS);
                results.add(percentile(reads, 99));
                System.err.printf(
                        "%-10s %-22s without a quorum p50 %8.1f  p99 %8.1f us%n",
                        bean.getKeyProperty("type"), attribute.getName(), percentile(reads, 50), percentile(reads, 99));
            }
        }
        context.report()
                .addResult(
                        "read of an attribute, 1,000 nodes, without a majority: p99 of each", "us", "default", results);
    }

    private int countRows() {
        try {
            return ((Object[]) beans.getAttribute(findBean("Cluster"), "Nodes")).length;
        } catch (JMException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<ObjectName> findOneBeanOfEachType() throws JMException {
        List<ObjectName> results = new ArrayList<>();
        for (String type : List.of("Cluster", "Node", "NodeTable", "KeyValue", "Log", "Events", "Config")) {
            results.add(findBean(type));
        }
        return results;
    }

    private ObjectName findBean(String type) throws JMException {
        return beans.queryNames(new ObjectName("io.arewealive:type=" + type + ",*"), null)
                .iterator()
                .next();
    }

    private double[] reads(ObjectName bean, String attribute, int times) throws JMException {
        for (int i = 0; i < WARM_UP_READS; i++) {
            beans.getAttribute(bean, attribute);
        }
        double[] micros = new double[times];
        for (int i = 0; i < times; i++) {
            micros[i] = read(bean, attribute);
        }
        return micros;
    }

    /** Measures the first read after each of several table changes, which create a new snapshot. */
    private double[] readsAfterChange(Awa awa, ObjectName bean, String attribute) throws JMException {
        Node row = awa.nodes().find("node-1").orElseThrow();
        double[] micros = new double[CHANGES];
        for (int i = 0; i < CHANGES; i++) {
            awa.nodes().update(row.id(), NodeEdit.none().withPort(1_000 + i)).orElseThrow();
            micros[i] = read(bean, attribute);
        }
        return micros;
    }

    private double read(ObjectName bean, String attribute) throws JMException {
        long begin = System.nanoTime();
        Object value = beans.getAttribute(bean, attribute);
        long end = System.nanoTime();
        if (value == null) {
            throw new IllegalStateException(attribute + " is null");
        }
        return (end - begin) / 1_000.0;
    }

    private static double percentile(double[] values, int percent) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        return sorted[Math.min(sorted.length - 1, sorted.length * percent / 100)];
    }
}
