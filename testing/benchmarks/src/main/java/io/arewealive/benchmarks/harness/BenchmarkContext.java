package io.arewealive.benchmarks.harness;

import io.arewealive.benchmarks.options.BenchmarkOptions;
import io.arewealive.benchmarks.report.BenchmarkReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The options and shared resources of a benchmark run.
 *
 * @param options the command-line options
 * @param directory the parent of the working directories of all servers and peers
 * @param keys the TLS keys of all AWA clusters
 * @param report collects the measurements
 * @param measuresPeers false in the JVM that measures a baseline
 */
public record BenchmarkContext(
        BenchmarkOptions options, Path directory, BenchmarkKeys keys, BenchmarkReport report, boolean measuresPeers) {

    public int rounds() {
        return options.rounds();
    }

    public List<String> profiles() {
        return options.profiles();
    }

    /** Creates a directory whose name begins with this text. */
    public Path createDirectory(String purpose) throws IOException {
        return Files.createTempDirectory(directory, purpose);
    }

    /** Measures a peer, which is a comparable product. A failure is reported, and the benchmark continues. */
    public void measurePeer(String name, Task task) throws InterruptedException {
        if (measuresPeers) {
            attempt("the peer " + name, task);
        }
    }

    /** Runs a step whose failure is reported, and does not prevent the following steps. */
    public void attempt(String subject, Task task) throws InterruptedException {
        try {
            task.run();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            report.addFailure(subject, e);
        }
    }

    /** A step of a benchmark. */
    @FunctionalInterface
    public interface Task {
        void run() throws Exception;
    }
}
