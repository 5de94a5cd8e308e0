package io.arewealive.core.consensus.machine;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints what each node of a {@link LargeCluster} costs at rest, for the benchmarks. A line has a name, a unit and values, separated by tabs. */
public final class IdleCostReport {
    private static final Duration PHASE = Duration.ofSeconds(10);

    private IdleCostReport() {}

    /** Argument: the number of nodes. */
    public static void main(String... args) throws InterruptedException, ExecutionException {
        var cluster = new LargeCluster(Integer.parseInt(args[0]), 1);
        cluster.local.run(PHASE); // until the neighbours have settled
        Map<Integer, Double> rates = cluster.messagesPerSecond();
        List<Integer> nodes = cluster.all();
        print("messages a second of each", "messages", nodes.stream().map(rates::get));
        print("connections of each", "connections", nodes.stream().map(cluster.local.network::connectionCount));
        double millisPerMinute = stateMachineNanos(cluster) / 1e6 / cluster.size * 60 / PHASE.toSeconds();
        print("CPU time a minute of each state machine, mean", "ms", Stream.of(millisPerMinute));
    }

    /**
     * Runs for a phase, and returns the CPU time of all state machines. Their share is found by sampling the stack, because the simulator's own
     * work for each step grows with the number of nodes.
     */
    private static double stateMachineNanos(LargeCluster cluster) throws InterruptedException, ExecutionException {
        var cpuNanos = new FutureTask<>(() -> {
            cluster.local.run(PHASE);
            return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        });
        var simulator = new Thread(cpuNanos, "simulator");
        simulator.start();
        double samples = 0;
        double inside = 0;
        do {
            Thread.sleep(1);
            samples++;
            inside += Stream.of(simulator.getStackTrace()).anyMatch(IdleCostReport::isStateMachine) ? 1 : 0;
        } while (!cpuNanos.isDone());
        return cpuNanos.get() * inside / samples;
    }

    private static boolean isStateMachine(StackTraceElement frame) {
        return frame.getClassName().equals(NodeMachine.class.getName());
    }

    private static void print(String name, String unit, Stream<? extends Number> values) {
        System.out.println(
                name + "\t" + unit + "\t" + values.map(Number::toString).collect(Collectors.joining("\t")));
    }
}
