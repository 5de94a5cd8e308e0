package io.arewealive.benchmarks.store;

import io.arewealive.benchmarks.cluster.CommandProcess;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Measures three services with and without PostgreSQL in their quorum, and plain JDBC commits, in alternating rounds. */
public final class DatabaseBenchmark {
    private static final int CLIENTS = 64;
    private static final int OPERATIONS = 30_000;
    private static final int SINGLE_CLIENT_OPERATIONS = 2_000;
    private static final int WARM_UP = 300_000;

    private final BenchmarkContext context;
    private final List<CommandProcess> nodes = new ArrayList<>();
    private final Map<Figure, List<Double>> values = new LinkedHashMap<>();

    private record Figure(String name, String unit, String label) {}

    public DatabaseBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException {
        try {
            CommandProcess mixed = form("mixed");
            CommandProcess instances = form("instances");
            mixed.runLoad("write", CLIENTS, WARM_UP);
            instances.runLoad("write", CLIENTS, WARM_UP);
            for (int round = -1; round < context.rounds(); round++) {
                if (round == 0) {
                    values.clear();
                }
                measure("mixed", mixed, "write");
                measure("instances", instances, "write");
                measure("JDBC", instances, "commit");
            }
            mixed.execute("fill");
            for (int round = 0; round < context.rounds(); round++) {
                stopCleanly();
                add(
                        new Figure("database: start with 16 MiB", "ms", "mixed"),
                        Double.parseDouble(start("mixed", "new" + round).execute("loaded")));
            }
            values.forEach(
                    (figure, all) -> context.report().addResult(figure.name(), figure.unit(), figure.label(), all));
        } finally {
            nodes.forEach(CommandProcess::close);
        }
    }

    private void measure(String label, CommandProcess node, String operation) throws IOException {
        add(
                new Figure("database: write of one client", "ms", label),
                node.runLoad(operation, 1, SINGLE_CLIENT_OPERATIONS).median());
        add(
                new Figure("database: writes of 64 clients", "a second", label),
                node.runLoad(operation, CLIENTS, OPERATIONS).throughput());
    }

    private void add(Figure figure, double value) {
        values.computeIfAbsent(figure, first -> new ArrayList<>()).add(value);
    }

    /** Starts a cluster and returns its Raft leader. */
    private CommandProcess form(String quorum) throws IOException {
        List<CommandProcess> cluster = List.of(start(quorum, "0"), start(quorum, "1"), start(quorum, "2"));
        Wait.until(
                "three voters",
                Duration.ofMillis(50),
                () -> cluster.get(0).execute("voters").equals("3"));
        return cluster.get(Integer.parseInt(cluster.get(0).execute("leader")));
    }

    private CommandProcess start(String quorum, String name) throws IOException {
        CommandProcess node = CommandProcess.start(
                context,
                DatabaseNode.class,
                name,
                quorum,
                quorum + "-" + ProcessHandle.current().pid());
        nodes.add(node);
        return node;
    }

    private void stopCleanly() {
        nodes.forEach(node -> node.process().destroy());
        Wait.until(
                "the stop",
                Duration.ofMillis(50),
                () -> nodes.stream().noneMatch(node -> node.process().isAlive()));
    }
}
