package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Serf agents on loopback, with their default settings. */
public final class SerfCluster implements AutoCloseable {
    public static final Path PROGRAM = Path.of("/usr/bin/serf");

    private static final int START_BATCH_SIZE = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Path directory;
    private final String firstAddress = "127.0.0.1:" + LoopbackPorts.free();
    private final String rpcAddress = "127.0.0.1:" + LoopbackPorts.free();
    private final List<RecordedProcess> agents = new ArrayList<>();

    public SerfCluster(Path directory) throws IOException {
        this.directory = directory;
    }

    /**
     * Starts the agents, named {@code n1}, {@code n2} and so on, and waits until the first one lists them all.
     *
     * @param options further options of each agent
     * @return the milliseconds from the last start until then
     */
    public double start(int size, String... options) throws IOException {
        long lastStart = 0;
        for (int i = 1; i <= size; i++) {
            List<String> command = new ArrayList<>(List.of(
                    PROGRAM.toString(),
                    "agent",
                    "-node=n" + i,
                    "-bind=" + (i == 1 ? firstAddress : "127.0.0.1:" + LoopbackPorts.free()),
                    "-rpc-addr=" + (i == 1 ? rpcAddress : "127.0.0.1:" + LoopbackPorts.free())));
            command.addAll(List.of(options));
            if (i > 1) {
                command.add("-join=" + firstAddress);
            }
            agents.add(RecordedProcess.start("n" + i, directory.resolve("n" + i), command));
            lastStart = System.nanoTime();
            int expected = i;
            if (i == 1 || i == size || i % START_BATCH_SIZE == 0) { // an agent that cannot join exits
                Wait.until(expected + " Serf agents", POLL_INTERVAL, () -> members() == expected);
            }
        }
        return Wait.millis(lastStart, System.nanoTime());
    }

    public List<RecordedProcess> agents() {
        return agents;
    }

    /** Returns the option that directs a command of Serf to the first agent. */
    public String rpcOption() {
        return "-rpc-addr=" + rpcAddress;
    }

    private long members() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(PROGRAM.toString(), "members", rpcOption()).start();
        try (var reader = process.inputReader()) {
            long alive = reader.lines().filter(line -> line.contains("alive")).count();
            process.waitFor();
            return alive;
        }
    }

    @Override
    public void close() {
        agents.forEach(RecordedProcess::kill);
        agents.forEach(RecordedProcess::close);
    }
}
