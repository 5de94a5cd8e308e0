package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuLimit;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Up to three instances of a service in separate JVMs, which embed AWA or a peer. Their names are their indexes. */
public final class ServiceCluster implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final BenchmarkContext context;
    private final int size;
    private final List<CommandProcess> instances = new ArrayList<>();
    private String maxRunning = "-";
    private List<CpuLimit> limits = List.of();

    public ServiceCluster(BenchmarkContext context) {
        this(context, 3);
    }

    public ServiceCluster(BenchmarkContext context, int size) {
        this.context = context;
        this.size = size;
    }

    /** Limits the simultaneous runs of the nodes that are started from now on. */
    public void limitRuns(int count) {
        maxRunning = Integer.toString(count);
    }

    /** Gives each of the nodes that are started from now on a CPU limit. */
    public void limitCpu(List<CpuLimit> forEachNode) {
        limits = forEachNode;
    }

    /** Starts nodes that have a list of addresses and a data directory. */
    public void startListed(String profile) throws IOException {
        List<Integer> ports = freePorts();
        startNodes(
                "bench",
                profile,
                ports,
                ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
    }

    /** Starts nodes that find each other through PostgreSQL, and have the default quorum. */
    public void startWithDatabase(String profile) throws IOException {
        List<Integer> ports = freePorts();
        startNodes("bench-" + ports.get(0), profile, ports, "database");
    }

    public void startPeer(String mainClass) throws IOException {
        startPeer(mainClass, Integer::toString);
    }

    public void startPeer(String mainClass, IntFunction<String> argument) throws IOException {
        for (int i = 0; i < size; i++) {
            instances.add(CommandProcess.startPeer(context, mainClass, argument.apply(i)));
        }
    }

    private static List<Integer> freePorts() throws IOException {
        return List.of(LoopbackPorts.free(), LoopbackPorts.free(), LoopbackPorts.free());
    }

    private void startNodes(String cluster, String profile, List<Integer> ports, String discovery) throws IOException {
        String keys = context.keys().directory().map(Path::toString).orElse("-");
        for (int i = 0; i < size; i++) {
            instances.add(CommandProcess.start(
                    context,
                    limits.isEmpty() ? List.of() : limits.get(i).commandPrefix(),
                    ServiceNode.class,
                    cluster,
                    Integer.toString(i),
                    profile,
                    ports.get(i).toString(),
                    keys,
                    discovery,
                    maxRunning));
        }
        Wait.until(
                "all instances vote",
                POLL_INTERVAL,
                () -> executeOnAll("voters").stream().allMatch(Integer.toString(size)::equals));
    }

    /** Executes a command on all instances at the same time, and returns their results. */
    public List<String> executeOnAll(String command) throws IOException {
        return executeOnEach(index -> command);
    }

    /** The same with a command for each index. */
    public List<String> executeOnEach(IntFunction<String> command) throws IOException {
        for (int i = 0; i < size; i++) {
            instances.get(i).send(command.apply(i));
        }
        List<String> results = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            results.add(instances.get(i).awaitResult(command.apply(i)));
        }
        return results;
    }

    /** Returns the current Raft leader. */
    public CommandProcess leader() {
        return Wait.forValue(
                "a Raft leader",
                POLL_INTERVAL,
                () -> Optional.of(instances.get(0).execute("leader"))
                        .filter(name -> !name.equals("-"))
                        .map(name -> instances.get(Integer.parseInt(name))));
    }

    public CommandProcess follower() {
        return instances.get((instances.indexOf(leader()) + 1) % size);
    }

    public List<Long> pids() {
        return instances.stream().map(CommandProcess::pid).toList();
    }

    @Override
    public void close() {
        instances.forEach(CommandProcess::close);
    }
}
