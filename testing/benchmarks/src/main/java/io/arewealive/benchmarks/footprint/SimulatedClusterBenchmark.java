package io.arewealive.benchmarks.footprint;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ChildProcesses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reports what each node of a large cluster costs at rest. The cluster runs in the simulator, which is among the test classes of awa-core. */
public final class SimulatedClusterBenchmark {

    private static final String MAIN_CLASS = "io.arewealive.core.consensus.machine.IdleCostReport";
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final BenchmarkContext context;

    public SimulatedClusterBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (int size : context.options().simulated()) {
            for (String line : simulate(size)) {
                String[] fields = line.split("\t", -1);
                List<Double> values =
                        Stream.of(fields).skip(2).map(Double::valueOf).toList();
                context.report().addResult(size + " simulated nodes, " + fields[0], fields[1], "default", values);
            }
        }
    }

    private List<String> simulate(int size) throws IOException, InterruptedException {
        Path target = context.options().sourceFile("awa-core/target");
        String classPath = String.join(
                File.pathSeparator,
                "test-classes",
                "classes",
                Files.readString(target.resolve("test-classpath")).strip());
        Path output = context.createDirectory("simulator").resolve("stdout");
        // The safepoints let the simulator take samples inside its loops.
        var builder = new ProcessBuilder(
                "java",
                "-XX:+UseSerialGC",
                "-XX:MaxRAMPercentage=70",
                "-XX:NewRatio=5",
                "-XX:+UseCountedLoopSafepoints",
                "-XX:LoopStripMiningIter=1",
                "-cp",
                classPath,
                MAIN_CLASS,
                Integer.toString(size));
        Process process = ChildProcesses.start(builder.directory(target.toFile())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT));
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IllegalStateException("the simulation of " + size + " nodes failed, or took more than "
                    + TIMEOUT.toMinutes() + " minutes");
        }
        return Files.readAllLines(output);
    }
}
