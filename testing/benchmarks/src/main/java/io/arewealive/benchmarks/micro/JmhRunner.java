package io.arewealive.benchmarks.micro;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs the JMH benchmarks of the code that a node executes on its main thread. The names of their methods are the names of the
 * measurements.
 */
public final class JmhRunner {

    private final BenchmarkContext context;

    public JmhRunner(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws RunnerException {
        var options = new OptionsBuilder()
                .include("\\.Jmh[A-Za-z]*\\.")
                .jvmArgsAppend("-XX:+UseSerialGC")
                .verbosity(VerboseMode.SILENT) // stdout is reserved for the results
                .build();
        System.setProperty("jmh.ignoreLock", "true");
        for (RunResult result : new Runner(options).run()) {
            var measured = result.getPrimaryResult();
            List<Double> values = new ArrayList<>();
            result.getAggregatedResult()
                    .getIterationResults()
                    .forEach(
                            iteration -> values.add(iteration.getPrimaryResult().getScore()));
            context.report().addResult(measured.getLabel(), measured.getScoreUnit(), "JMH", values);
        }
    }
}
