package io.arewealive.benchmarks.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of a run so far: of AWA, of its peers, and of the baseline. */
final class RunResults {

    final List<BenchmarkResult> awa = new ArrayList<>();
    final List<BenchmarkResult> peers = new ArrayList<>();
    final List<BenchmarkResult> baseline = new ArrayList<>();

    static Stream<BenchmarkResult> named(String name, List<BenchmarkResult> results) {
        return results.stream().filter(result -> result.name().equals(name));
    }

    static Optional<BenchmarkResult> find(String name, String profile, List<BenchmarkResult> results) {
        return named(name, results)
                .filter(result -> result.profile().equals(profile))
                .findFirst();
    }
}
